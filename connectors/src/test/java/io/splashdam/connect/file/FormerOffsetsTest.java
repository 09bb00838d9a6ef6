package io.splashdam.connect.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.internal.migration.FormerOffsets;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.migration.SourceMigration.Migrated;
import io.splashdam.pipeline.internal.task.AdoptedRecords;
import io.splashdam.streams.engine.source.LineHeader;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

/** Continues offsets of format 2 that the archives of {@code ReleasedPipelinesIT} do not have. */
class FormerOffsetsTest extends DataFilesFixture {
    @Test
    void inboxContinuesItsUnmovedFilesAndReadsAReplacedOne() throws IOException {
        write("in/1.txt", "a\nb\n");
        write("in/2.txt", "c\nd\n");
        write("in/3.txt", "x\ny\n");
        out.offsets.put("1.txt", inboxPosition("a\nb\n", 3, "DONE"));
        out.offsets.put("2.txt", inboxPosition("c\n", 2, "READING"));
        out.offsets.put("3.txt", inboxPosition("e\nf\n", 3, "DONE"));
        DataFiles inbox = feed("in").movingTo(path("done"));

        migrate(inbox, true);

        assertThat(run(inbox)).containsExactly("d", "x", "y");
    }

    @Test
    void overwrittenFileOfAFeedDeliversOnlyItsNewRecords() throws IOException {
        readInFormat2("in/a.txt", "1\n2\n3\n");
        migrate(feed("in"), true);

        write("in/a.txt", "2\n3\n4\n");

        assertThat(run(feed("in").identifiedBy("*"))).containsExactly("4");
    }

    @Test
    void feedAsksIfTheRecordsOfAnOverwrittenFileHaveExpired() throws IOException {
        readInFormat2("in/a.txt", "1\n2\n3\n");
        out.records.clear();
        migrate(feed("in"), false);

        write("in/a.txt", "2\n3\n4\n");

        assertThatThrownBy(() -> run(feed("in").identifiedBy("*"))).hasMessageContaining("no longer has");
    }

    @Test
    void feedAsksIfAnOverwrittenFileHasTheNameOfAnotherOne() throws IOException {
        readInFormat2("in/north/a.txt", "1\n2\n3\n");
        readInFormat2("in/south/a.txt", "7\n8\n9\n");
        migrate(feed("in/*/a.txt"), true);

        write("in/south/a.txt", "8\n9\n10\n");

        assertThatThrownBy(() -> run(feed("in/*/a.txt").identifiedBy("*"))).hasMessageContaining("no longer has");
    }

    /** Gives the topic records without marks, and the source a position without a reading. */
    private void readInFormat2(String name, String text) throws IOException {
        write(name, text);
        var present = new FormerOffsetsTest();
        present.run(feed(name));
        present.out.offsets.forEach((key, offset) -> {
            if (key.startsWith("event-file:")) {
                out.offsets.put(key, offset.replace(" reading 1", ""));
            }
        });
        List<String> lines = text.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            var header = LineHeader.of(path(name).getFileName().toString(), i + 1);
            out.records.add(new SourceRecord(0, 0, null, lines.get(i).getBytes(UTF_8), List.of(header)));
        }
    }

    private void migrate(DataFiles files, boolean hasWholeHistory) throws IOException {
        var former = new SourceConnector.Context(
                "NAME", Map.copyOf(out.offsets), true, false, SourceConnector.Repeats.COUNT, out, () -> {});
        Migrated migrated =
                new FormerOffsets().migrate(files, former, hasWholeHistory).orElseThrow();
        out.offsets.clear();
        out.offsets.putAll(migrated.offsets());
        var adopted = new AdoptedRecords("", List.of(1L), Map.of(), migrated.writer(), "", Set.of());
        out.records.replaceAll(record -> adopted.marked(record, 0));
    }

    private static String inboxPosition(String read, int line, String state) {
        CRC32 crc = new CRC32();
        crc.update(read.getBytes(UTF_8));
        return "inode 1 size 4 written 1 byte %d line %d pieces %d:%x %s crc -1"
                .formatted(read.length(), line, read.length(), crc.getValue(), state);
    }
}
