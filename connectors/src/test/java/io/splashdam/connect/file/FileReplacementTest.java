package io.splashdam.connect.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.FolderContent;
import io.splashdam.connect.InterceptedFileSystem;
import io.splashdam.connect.InterceptedFileSystem.Call;
import io.splashdam.connect.file.FileSink.Folders;
import io.splashdam.connect.file.FileSink.Format;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.connector.Replacement.Kind;
import io.splashdam.pipeline.connector.ReplacingSinkConnector.ReplacingSink;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector.Context;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileReplacementTest {
    private static final String RESULTS = ".*\\.(csv|jsonl|txt)";
    private static final long DAY_MS = 86_400_000;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Replacement.Request REQUEST =
            new Replacement.Request("p-out", List.of("p-former"), List.of("orders"), Map.of());

    @TempDir
    Path temp;

    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** The directory is intercepted, which saves the time to force its files. */
    private static FileSink sink(Path directory, Format format) {
        return FileSink.into(InterceptedFileSystem.intercept(directory, (call, path) -> {}))
                .as(format)
                .withFolders(Folders.DATE);
    }

    /** Writes a record on each of two days. */
    private static void write(Sink sink, TopicPartition partition, int firstDay, String field) throws Exception {
        long start = sink.positions().orElse(Map.of()).getOrDefault(partition, 0L);
        List<SinkRecord> records = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            byte[] value = ("{\"" + field + "\":" + i + "}").getBytes(UTF_8);
            records.add(new SinkRecord(partition, start + i, (firstDay + i) * DAY_MS, null, value, List.of()));
        }
        sink.write(records, Map.of(partition, start + 2));
    }

    private static void run(FileSink connector, String id, String topic, int firstDay, String field) throws Exception {
        var partition = new TopicPartition(topic, 0);
        try (Sink sink = connector.open(new Context(id, List.of(partition), Map.of(), Map.of(topic, "old")))) {
            write(sink, partition, firstDay, field);
        }
    }

    private static ReplacingSink openReplacement(FileSink connector) throws IOException {
        return connector.openReplacement(
                new Context("p-out", List.of(ORDERS), Map.of(), Map.of("orders", "new")), REQUEST, Map.of());
    }

    private static void replace(FileSink connector, String field) throws Exception {
        try (ReplacingSink sink = openReplacement(connector)) {
            write(sink, ORDERS, 1, field);
            sink.publish(Map.of(ORDERS, 2L));
        }
    }

    private static Map<TopicPartition, Long> positions(FileSink connector) throws IOException {
        try (Sink sink = connector.open(new Context("p-out", List.of(ORDERS), Map.of(), Map.of("orders", "new")))) {
            return sink.positions().orElseThrow();
        }
    }

    private static void writeOldResults(Path directory) throws Exception {
        run(sink(directory, Format.CSV), "p-out", "orders", 0, "old");
        run(sink(directory, Format.JSON), "p-out", "dropped", 5, "old");
        run(FileSink.into(sink(directory, Format.TEXT).directory()), "p-former", "renamed", 0, "old");
    }

    private Map<String, String> freshRun(String field) throws Exception {
        Path fresh = Files.createTempDirectory(temp, "fresh");
        run(sink(fresh, Format.CSV), "p-out", "orders", 1, field);
        return FolderContent.files(fresh, RESULTS);
    }

    @Test
    void onlyOwnFilesAreReplacedAndOnlyTheLastOnesAreKept() throws Exception {
        Path out = temp.resolve("out");
        FileSink connector = sink(out, Format.CSV);
        run(connector, "p-other", "orders-eu", 0, "other");
        Files.writeString(out.resolve("record_date=1970-01-01/notes.txt"), "mine");
        Path copies = Files.createDirectory(out.resolve("copies"));
        Files.writeString(copies.resolve("orders-0-%020d-%020d.csv".formatted(0, 1)), "mine");
        Map<String, String> foreign = FolderContent.files(out, RESULTS);
        writeOldResults(out);
        assertThat(connector.replacement(REQUEST).text()).startsWith("replaces 5 files in " + out);

        for (String field : List.of("first", "second", "third")) {
            replace(connector, field);
            assertThat(positions(connector)).isEqualTo(Map.of(ORDERS, 2L));
        }

        Map<String, String> expected = freshRun("third");
        expected.putAll(foreign);
        assertThat(FolderContent.files(out, RESULTS)).isEqualTo(expected);
        assertThat(FolderContent.lines(out, "old")).containsExactly("0", "1", "second", "second");
        assertThat(out.resolve("record_date=1970-01-06")).doesNotExist();
        assertThat(out.toFile().list()).noneMatch(name -> name.matches(".*(former|replacement|dropped|renamed).*"));
    }

    @Test
    void readersSeeTheOldFilesUntilTheNewOnesArePublished() throws Exception {
        writeOldResults(temp);
        Map<String, String> old = FolderContent.files(temp, RESULTS);

        try (ReplacingSink sink = openReplacement(sink(temp, Format.CSV).withRollBytes(1))) {
            write(sink, ORDERS, 1, "new");
            assertThat(FolderContent.lines(temp, "new")).isNotEmpty();
            assertThat(FolderContent.files(temp, RESULTS)).isEqualTo(old);
        }

        assertThat(FolderContent.files(temp, RESULTS)).isEqualTo(old);
        assertThat(FolderContent.lines(temp, "new")).isEmpty();
    }

    @Test
    void aReplacementWithoutResultsLeavesNoFiles() throws Exception {
        writeOldResults(temp);

        try (ReplacingSink sink = openReplacement(sink(temp, Format.CSV))) {
            sink.publish(Map.of(ORDERS, 0L));
        }

        assertThat(positions(sink(temp, Format.CSV))).isEmpty();
        assertThat(temp.toFile().list()).allMatch(name -> name.startsWith("."));
    }

    @Test
    void aReplacementIsRepeatedAfterAKillAtEachStep() throws Exception {
        Map<String, String> expected = freshRun("new");
        int steps = 0;
        for (boolean isKilled = true; isKilled; steps++) {
            Path out = temp.resolve("out" + steps);
            FileSink connector = sink(out, Format.CSV);
            writeOldResults(out);
            Map<String, String> old = FolderContent.files(out, RESULTS);

            isKilled = isKilledAfter(steps, out);

            assertThat(connector.replacement(REQUEST).kind()).isEqualTo(Kind.OWN);
            openReplacement(connector).close();
            assertThat(FolderContent.files(out, RESULTS)).as("step %d", steps).isIn(old, expected);
            replace(connector, "new");
            assertThat(positions(connector)).isEqualTo(Map.of(ORDERS, 2L));
            assertThat(FolderContent.files(out, RESULTS)).as("step %d", steps).isEqualTo(expected);
            assertThat(FolderContent.files(out, ".*\\.old").values())
                    .as("step %d", steps)
                    .containsExactlyInAnyOrderElementsOf(old.values());
        }
        assertThat(steps).isGreaterThan(40);
    }

    private static boolean isKilledAfter(int steps, Path directory) throws Exception {
        AtomicInteger left = new AtomicInteger(steps);
        Path mortal = InterceptedFileSystem.intercept(directory, (call, path) -> {
            if ((call == Call.WRITE ? left.decrementAndGet() : left.get()) < 0) {
                throw new Killed();
            }
        });
        try {
            replace(FileSink.into(mortal).as(Format.CSV).withFolders(Folders.DATE), "new");
            return false;
        } catch (Killed e) {
            return true;
        }
    }

    @Test
    void filesOfTheSameTopicFromSomeoneElseAreNotReplaced() throws Exception {
        FileSink connector = sink(temp, Format.CSV);
        run(connector, "q-out", "orders", 0, "other");

        assertThat(connector.replacement(REQUEST).kind()).isEqualTo(Kind.IMPOSSIBLE);
        assertThatThrownBy(() -> openReplacement(connector)).hasMessageContaining("sink q-out has also written");
        Files.delete(temp.resolve(".written-q-out"));
        assertThat(connector.replacement(REQUEST).text()).contains("that this sink has not written");
    }

    @Test
    void aMissingDirectoryIsOwnAndIsNotCreatedByTheQuestion() throws IOException {
        assertThat(FileSink.into(temp.resolve("out")).replacement(REQUEST).kind())
                .isEqualTo(Kind.OWN);
        assertThat(temp).isEmptyDirectory();
    }

    @Test
    void theFingerprintHasTheSettingsOfTheContent() {
        FileSink sink = FileSink.into(Path.of("out"));

        assertThat(sink.withRollBytes(1).withRollMs(1).fingerprint()).isEqualTo(sink.fingerprint());
        assertThat(Stream.of(
                                sink,
                                FileSink.into(Path.of("other")),
                                sink.as(Format.CSV).withExtension("txt"),
                                sink.withExtension("log"),
                                sink.withType("price", "decimal(10,2)"),
                                sink.withFolders(Folders.DATE),
                                sink.withFolders(Folders.DATE, ZoneId.of("Europe/Oslo")))
                        .map(FileSink::fingerprint))
                .doesNotHaveDuplicates();
    }
}
