package io.splashdam.connect.file;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.storage.FileStamp;
import io.splashdam.connect.InterceptedFileSystem;
import io.splashdam.connect.InterceptedFileSystem.Call;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceRecord;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventFilesTest extends DataFilesFixture {
    private void assertStops(DataFiles files, String edit) throws IOException {
        assertThat(review(files).edits()).singleElement().asString().contains(edit);
        assertThatThrownBy(() -> run(files)).hasMessageContainingAll(edit, "recalculate", "accept");
        assertThat(out.values).isEmpty();
    }

    @Test
    void aGlobSelectsVisibleFilesInTheOrderOfTheirPaths() throws IOException {
        for (String name :
                List.of("b.txt", "a.txt", "c.csv", ".d.txt", "e.txt.part", "x/y/f.txt", "x/g.txt", ".git/h.txt")) {
            write(name, name + "\n");
        }
        Map<DataFiles, List<String>> expected = Map.of(
                files("*.txt"), List.of("a.txt", "b.txt"),
                files("**/*.txt"), List.of("a.txt", "b.txt", "x/g.txt", "x/y/f.txt"),
                files("*/*.txt"), List.of("x/g.txt"),
                files(".d.txt"), List.of(".d.txt"),
                DataFiles.mirror(directory), List.of("a.txt", "b.txt", "c.csv"));

        for (var selection : expected.entrySet()) {
            out.offsets.clear();
            assertThat(run(selection.getKey())).isEqualTo(selection.getValue());
        }
        assertThat(review(files("*.txt")).input()).isEqualTo("2 files with 12 bytes");
    }

    @Test
    void onlyAServiceWaitsForTheFirstFileOfAGlob() throws IOException {
        assertThatThrownBy(() -> run(files("*.txt"))).hasMessageContainingAll("no file matches", "*.txt");
        assertThatThrownBy(() -> TestSource.of(files("a.txt")).open(Map.of()))
                .hasMessageContainingAll("there is no file", "a.txt");
        try (Polled source = TestSource.of(files("*.txt")).open(Map.of())) {
            assertThat(source.poll(out, 1)).isFalse();
            write("a.txt", "one\n".repeat(3));
            skippedMs += 2000;
            source.poll(out, 1);
            assertThat(out.values).isEmpty();
            skippedMs += 2000;
            source.poll(out, 1);
            assertThat(out.values).containsExactly("one");
            assertThat(source.hasBacklog()).isTrue();
            assertThat(follow(source, 0)).containsExactly("one", "one");
            assertThat(source.hasBacklog()).isFalse();
        }
    }

    @Test
    void anEditOfTheSameLengthInTheMiddleStopsTheSourceUntilItIsAccepted() throws IOException {
        String filler = "filler\n".repeat(3000);
        write("b.txt", filler + "500\n" + filler);
        skippedMs = 600_000;
        run(files("*"));
        FileStamp before = FileStamp.at(path("b.txt"));
        FileTime written = Files.getLastModifiedTime(path("b.txt"));
        write("b.txt", filler + "550\n" + filler);
        do {
            Files.setLastModifiedTime(path("b.txt"), written);
        } while (before.equals(FileStamp.at(path("b.txt"))));
        write("a.txt", "new\n");

        assertStops(files("*"), "b.txt was edited");

        accept(files("*"));
        append("b.txt", "later\n");
        assertNoFindings(files("*"));
        assertThat(run(files("*"))).containsExactly("new", "later");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16"})
    void aLastLineMayGetItsLineEndButNoMoreText(String charset) throws IOException {
        var encoding = Charset.forName(charset);
        Files.writeString(path("a"), "one\ntwo", encoding);
        assertThat(run(files("a"))).containsExactly("one", "two");
        Files.writeString(path("a"), "one\ntwo\r\n30", encoding);
        assertThat(run(files("a"))).containsExactly("30");
        Files.writeString(path("a"), "one\ntwo\r\n300\n", encoding);

        assertStops(files("a"), "was edited");
    }

    @Test
    void csvContinuesWithItsHeaderAndItsByteOrderMark() throws IOException {
        DataFiles files = files("a.csv").as(CsvLines.of("id"));
        Files.writeString(path("a.csv"), "idd,city\n", UTF_16);
        assertThat(run(files)).isEmpty();
        Files.writeString(path("a.csv"), "id,city\n1,Tromsø\n", UTF_16);
        assertThat(run(files)).containsExactly("{\"id\":\"1\",\"city\":\"Tromsø\"}");
        Files.writeString(path("a.csv"), "id,city\n1,Tromsø\n2,Oslo\nbad\n", UTF_16);

        assertThat(run(files)).containsExactly("{\"id\":\"2\",\"city\":\"Oslo\"}");
        assertThat(out.rejected).singleElement().asString().contains("a.csv line 4");
    }

    @Test
    void anEditBehindThePositionContinues() throws IOException {
        write("a", "one\nbad\n");
        try (Polled source = TestSource.of(files("a")).once().open(Map.of())) {
            source.poll(out, 1);
        }
        write("a", "one\ncorrected\n");

        assertNoFindings(files("a"));
        assertThat(run(files("a"))).containsExactly("corrected");
    }

    @Test
    void aLineThatIsTooLongIsRejectedOnce() throws IOException {
        DataFiles files = files("a").withMaxRecordBytes(10);
        write("a", "one\n" + "x".repeat(600_000) + "\ntwo\n");
        assertThat(run(files)).containsExactly("one", "two");
        append("a", "three\n");

        assertThat(run(files)).containsExactly("three");
        assertThat(out.rejected).hasSize(1);
    }

    @Test
    void aFileKeepsItsPositionIfItIsRenamedOrCompressed() throws IOException {
        write("a", "one\n");
        run(files("*"));
        Files.move(path("a"), path("b"));
        append("b", "two\n");
        write("a", "three\n");
        assertThat(run(files("*"))).containsExactly("three", "two");
        Files.delete(path("b"));
        writeGzip("b.gz", "one\ntwo\n");
        assertThat(run(files("*"))).isEmpty();
        assertNoFindings(files("*"));
        writeGzip("b.gz", "one\n2\nthree\n");

        assertStops(files("*"), "b.gz was edited");
    }

    @Test
    void aDeletedFileIsAnEditUntilItIsAccepted() throws IOException {
        write("a", "one\n");
        run(files("*"));
        Files.delete(path("a"));
        assertStops(files("*"), "a was deleted");
        accept(files("*"));
        assertNoFindings(files("*"));
        write("a", "one\ntwo\n");

        assertNoFindings(files("*"));
        assertThat(run(files("*"))).containsExactly("two");
    }

    @Test
    void aFileThatIsNoLongerSelectedIsAnEdit() throws IOException {
        write("a", "one\n");
        write("b", "two\n");
        run(files("*"));

        assertStops(files("a"), "b is no longer selected");

        accept(files("a"));
        assertNoFindings(files("a"));
        assertThat(run(files("a"))).isEmpty();
        assertThat(run(files("*"))).isEmpty();
    }

    @Test
    void aServiceWaitsForHalfALineAndForAFileThatIsBeingRewritten() throws IOException {
        write("a", "one\ntw");
        try (Polled source = TestSource.of(files("a")).open(Map.of())) {
            assertThat(follow(source, 8000)).containsExactly("one");
            append("a", "o\n");
            assertThat(follow(source, 400)).containsExactly("two");
            write("a", "");
            assertThat(follow(source, 600_000)).isEmpty();
            append("a", "one\n");
            assertThat(follow(source, 4000)).isEmpty();
            append("a", "two\nthree\n");
            assertThat(follow(source, 400)).containsExactly("three");
            write("a", "one\n");

            assertThatThrownBy(() -> follow(source, 60_000)).hasMessageContaining("was edited");
        }
    }

    @Test
    void aServiceReportsAnEditedFileThatKeepsGrowing() throws IOException {
        write("a", "one\n");
        try (Polled source = TestSource.of(files("a")).open(Map.of())) {
            follow(source, 400);
            write("a", "uno\n");

            assertThatThrownBy(() -> {
                        for (int i = 0; i < 20; i++) {
                            append("a", "more\n");
                            assertThat(follow(source, 1000)).isEmpty();
                        }
                    })
                    .hasMessageContaining("was edited");
        }
    }

    /** Returns a service that has read a file of 20 MB with the line {@code 500} at its beginning. */
    private Polled followLargeFile() throws IOException {
        write("a", "500\n" + ("x".repeat(99_999) + "\n").repeat(200));
        Polled source = TestSource.of(files("a")).open(Map.of());
        while (source.hasBacklog()) {
            source.poll(out, 1 << 20);
        }
        follow(source, 60_000);
        return source;
    }

    private void overwrite(String name, long position, String text) throws IOException {
        try (FileChannel file = FileChannel.open(path(name), StandardOpenOption.WRITE)) {
            file.write(UTF_8.encode(text), position);
        }
    }

    @Test
    void aLargeFileIsCheckedAfterItsAppendedLinesHaveBeenRead() throws IOException {
        try (Polled source = followLargeFile()) {
            append("a", "one\ntw");
            assertThat(follow(source, 4)).containsExactly("one");
            append("a", "o\n");
            assertThat(follow(source, 4)).containsExactly("two");
            assertThat(out.offsets.get("event-file:" + path("a"))).endsWith("racy true");
            assertNoFindings(files("a"));

            assertThat(follow(source, 60_000)).isEmpty();
            assertThat(out.offsets.get("event-file:" + path("a"))).endsWith("racy false");
        }
    }

    @Test
    void anEditOfALargeFileIsNoticedAlthoughTheFileKeepsGrowing() throws IOException {
        try (Polled source = followLargeFile()) {
            append("a", "one\n");
            follow(source, 120);
            // The running check has passed this position.
            overwrite("a", 0, "550");
            append("a", "two\n");
            assertThat(follow(source, 4)).containsExactly("two");
            assertThat(review(files("a")).edits()).hasSize(1);

            assertThatThrownBy(() -> {
                        for (int i = 0; i < 20; i++) {
                            append("a", "more\n");
                            follow(source, 2000);
                        }
                    })
                    .hasMessageContaining("was edited");
        }
    }

    @Test
    void anEditDuringTheCheckOfALargeFileIsNoticedByTheNextCheck() throws IOException {
        try (Polled source = followLargeFile()) {
            append("a", "one\n");
            follow(source, 120);
            overwrite("a", 0, "550");
            append("a", "two\n");

            assertThatThrownBy(() -> {
                        follow(source, 60_000);
                        follow(source, 60_000);
                    })
                    .hasMessageContaining("was edited");
        }
    }

    @Test
    void anEditAtTheEndOfALargeFileStopsTheSourceAtOnce() throws IOException {
        try (Polled source = followLargeFile()) {
            overwrite("a", Files.size(path("a")) - 2, "y\none\n");

            assertThat(follow(source, 4)).isEmpty();
            assertThatThrownBy(() -> follow(source, 60_000)).hasMessageContaining("was edited");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @EnabledOnOs(OS.LINUX)
    void anAppendedLineWakesTheSourceUp(boolean isLog) throws IOException {
        write("real/a", "one\n");
        Files.createSymbolicLink(path("a"), path("real/a"));
        AtomicInteger wakeUps = new AtomicInteger();
        try (Polled source = TestSource.of((isLog ? LogFiles.of(path("a")) : files("a")))
                .withWakeUp(wakeUps::incrementAndGet)
                .open(Map.of())) {
            follow(source, 400);

            append("a", "two\n");

            await().until(() -> wakeUps.get() > 0);
            assertThat(follow(source, 4)).containsExactly("two");
        }
    }

    @Test
    void aServiceWaitsForTheRestOfAGzipFile() throws IOException {
        writeGzip("a.gz", "one\ntwo");
        byte[] whole = Files.readAllBytes(path("a.gz"));
        Files.write(path("a.gz"), Arrays.copyOf(whole, whole.length - 11));
        try (Polled source = TestSource.of(files("a.gz")).open(Map.of())) {
            List<String> values = new ArrayList<>(follow(source, 60_000));
            Files.write(path("a.gz"), whole);
            values.addAll(follow(source, 400));

            assertThat(values).containsExactly("one", "two");
            assertThat(out.rejected).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStartOpensOnlyTheFilesThatMayHaveChanged(boolean isTable) throws IOException {
        for (int i = 0; i < 50; i++) {
            write(i + ".csv", "id\n" + i + "\n");
        }
        List<Path> opened = new ArrayList<>();
        DataFiles events = DataFiles.mirror(InterceptedFileSystem.intercept(directory, (call, path) -> {
                    if (call == Call.OPEN) {
                        opened.add(path);
                    }
                }))
                .as(CsvLines.of("id"))
                .withClock(clock);
        SourceConnector files = isTable ? TestSource.of(events).asTable() : events;
        // The files are so new that their stamps prove nothing.
        skippedMs = -60_000;
        assertThat(run(files)).hasSize(50);
        opened.clear();
        skippedMs = 600_000;
        assertThat(run(files)).isEmpty();
        assertThat(opened).hasSize(50);

        opened.clear();
        Files.setLastModifiedTime(path("7.csv"), FileTime.fromMillis(0));
        assertThat(run(files)).isEmpty();
        assertThat(opened).containsExactly(path("7.csv"));

        opened.clear();
        assertNoFindings(files);
        assertThat(run(files)).isEmpty();
        assertThat(opened).isEmpty();
    }

    @Test
    void aServicePausesAfterAFileWasDeletedButWaitsForItsReturn() throws IOException {
        write("a", "one\n");
        write("b", "two\n");
        try (Polled source = TestSource.of(files("*")).open(Map.of())) {
            follow(source, 400);
            Files.delete(path("a"));
            follow(source, 4000);
            write("a", "one\nthree\n");
            assertThat(follow(source, 60_000)).containsExactly("three");
            Files.delete(path("a"));

            assertThatThrownBy(() -> follow(source, 60_000)).hasMessageContainingAll("a was deleted", "recalculate");
        }
    }

    @Test
    void anExportWithOtherFileNamesReplacesTheRecordsOfTheSourceOnly() throws IOException {
        write("part-a", "one\ntwo\n");
        write("other", "of another source\n");
        run(files("other"));
        out.offsets.clear();
        out.add("", SourceRecord.of(null, "of a producer".getBytes(UTF_8)));
        run(files("part-*"));
        Files.delete(path("part-a"));
        write("part-b", "one\n2\n");

        assertStops(files("part-*"), "part-a was deleted");
        reread(files("part-*"));

        assertThat(topic()).containsExactly("of another source", "of a producer", "one", "2");
        assertThat(out.records)
                .filteredOn(review(files("elsewhere")).isReplaced())
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFolderThatSparkIsOverwritingIsAnObstacle(boolean isTable) throws IOException {
        DataFiles events = files("**/*.csv").as(CsvLines.of("id"));
        SourceConnector files = isTable ? TestSource.of(events).asTable() : events;
        write("old.csv", "id\n0\n");
        run(files);
        Files.delete(path("old.csv"));
        write("part-0.csv", "id\n1\n");
        write("_temporary/0/part-1.csv", "id\n2\n");

        assertThat(review(files).obstacles()).singleElement().asString().contains("still writing", "_temporary");
        assertThatThrownBy(() -> run(files)).hasMessageContaining("still writing");
        out.offsets.clear();
        assertThat(run(feed("**/*.csv").as(CsvLines.of("id")))).hasSize(1);
    }

    @Test
    void theRecordsOfAnotherTypeOfSourceCannotBeReplaced() throws IOException {
        write("a", "one\n");
        run(LogFiles.of(path("a")));

        assertStops(files("a"), "another type of source");
        assertThat(review(files("a")).obstacles()).hasSize(1);

        accept(files("a"));
        append("a", "two\n");
        assertThat(run(files("a"))).containsExactly("two");
    }
}
