package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.internal.file.log.TailSource;
import io.splashdam.pipeline.connector.Source;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class TailSourceTest {
    @TempDir
    Path directory;

    private long nowMs = 1_000_000;
    private final InstantSource clock = () -> Instant.ofEpochMilli(nowMs);
    private final CollectingOutput out = new CollectingOutput();

    private LogFiles tail() {
        return LogFiles.of(file()).withMaxRecordBytes(1000).withClock(clock);
    }

    private Path file() {
        return directory.resolve("log");
    }

    private void append(String text) throws IOException {
        Files.writeString(file(), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Polls often enough for the source to notice a rotation, wait, and continue with the next file. */
    private void read(Source source) throws IOException {
        for (int i = 0; i < 8; i++) {
            source.poll(out, 1 << 20);
            nowMs += 600;
        }
    }

    private void reopenAndRead() throws IOException {
        try (Polled source = TestSource.of(tail()).open(out)) {
            read(source);
        }
    }

    @Test
    void aRewrittenFileIsReadAgainWithAWarningThatNamesDataFiles() throws IOException {
        Logger logger = (Logger) LoggerFactory.getLogger(TailSource.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            append("one\n");
            readOnce();
            Files.move(file(), directory.resolve("log.1"));
            append("500\n");
            readOnce();
            assertThat(log.list).noneMatch(event -> event.getLevel() == Level.WARN);
            Files.writeString(file(), "550\n");
            readOnce();
            // An editor keeps the old file as a backup.
            Files.move(file(), directory.resolve("log~"));
            append("600\n");
            readOnce();
        } finally {
            logger.detachAppender(log);
        }

        assertThat(out.values).containsExactly("one", "500", "550", "600");
        assertThat(log.list)
                .filteredOn(event -> event.getLevel() == Level.WARN)
                .extracting(ILoggingEvent::getFormattedMessage)
                .hasSize(2)
                .allMatch(text -> text.contains("was rewritten") && text.contains("DataFiles"));
    }

    @Test
    void aLastLineWithoutLineFeedWaitsForTheRest() throws IOException {
        append("one\ntw");
        reopenAndRead();
        assertThat(out.values).containsExactly("one");
        append("o\r\nthree\n");
        reopenAndRead();
        assertThat(out.values).containsExactly("one", "two", "three");
    }

    @Test
    void aFileThatIsReadOnceEndsWithItsLastLine() throws IOException {
        append("one\ntwo");
        try (Polled source = TestSource.of(tail()).once().open(out)) {
            source.poll(out, 1 << 20);
            assertThat(source.isExhausted()).isTrue();
        }
        assertThat(out.values).containsExactly("one", "two");
    }

    @Test
    void aFileThatIsReadOnceGoesOnBehindARotation() throws IOException {
        append("one\n");
        readOnce();
        append("two\n");
        Files.move(file(), directory.resolve("log.1"));
        // The next file does not exist yet.
        readOnce();
        append("three\n");
        readOnce();
        assertThat(out.values).containsExactly("one", "two", "three");
    }

    private void readOnce() throws IOException {
        try (Polled source = TestSource.of(tail()).once().open(out)) {
            for (int i = 0; i < 10 && !source.isExhausted(); i++) {
                source.poll(out, 1 << 20);
                nowMs += 600;
            }
            assertThat(source.isExhausted()).isTrue();
        }
    }

    @Test
    void aMissingFileIsNamedWhenItIsToBeReadOnce() {
        assertThatThrownBy(() -> TestSource.of(tail()).once().open(out))
                .isInstanceOf(IOException.class)
                .hasMessage("there is no file " + file() + "; name one that can be read");
    }

    @Test
    void aFileThatIsNotThereYetIsWaitedFor() throws IOException {
        try (Polled source = TestSource.of(tail()).open(out)) {
            read(source);
            append("one\n");
            read(source);
        }
        assertThat(out.values).containsExactly("one");
    }

    @Test
    void aRenamedFileIsReadToItsEndWithItsLastLine() throws IOException {
        append("one\n");
        try (Polled source = TestSource.of(tail()).open(out)) {
            read(source);
            append("two\nlast");
            Files.move(file(), directory.resolve("log.1"));
            append("new\n");
            read(source);
        }
        assertThat(out.values).containsExactly("one", "two", "last", "new");
    }

    @Test
    void rotationsWhileNobodyReadsLoseNothing() throws IOException {
        append("one\n");
        reopenAndRead();
        append("two\n");
        Files.move(file(), directory.resolve("log.2"));
        Files.setLastModifiedTime(directory.resolve("log.2"), java.nio.file.attribute.FileTime.fromMillis(1000));
        append("three\n");
        Files.move(file(), directory.resolve("log.1"));
        append("four\n");
        reopenAndRead();
        reopenAndRead();
        assertThat(out.values).containsExactly("one", "two", "three", "four");
    }

    @Test
    void aFileThatIsCopiedAndCutIsReadFromTheCopy() throws IOException {
        append("a line that is long enough\n");
        reopenAndRead();
        append("two\n");
        Files.copy(file(), directory.resolve("log.1"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.writeString(file(), "");
        append("new\n");
        reopenAndRead();
        assertThat(out.values).containsExactly("a line that is long enough", "two", "new");
    }

    @Test
    void aFileThatIsCutIsReadFromItsBeginning() throws IOException {
        append("a line that is long enough\n");
        try (Polled source = TestSource.of(tail()).open(out)) {
            read(source);
            Files.writeString(file(), "");
            read(source);
            append("new\n");
            read(source);
        }
        assertThat(out.values).containsExactly("a line that is long enough", "new");
    }

    @Test
    void aLineThatIsTooLongIsRejectedAndTheNextIsRead() throws IOException {
        append("one\n" + "x".repeat(300_000) + "\ntwo\n");
        reopenAndRead();
        assertThat(out.values).containsExactly("one", "two");
        assertThat(out.rejected)
                .singleElement()
                .asString()
                .startsWith(file() + " line 2: has more than max.record.bytes=1000 [xxx");
    }

    @Test
    void aQuoteThatIsNeverClosedCostsOneLine() throws IOException {
        append("id,name\n1,\"Ann\n" + "2,Bob\n".repeat(400));
        try (Polled source = TestSource.of(tail().as(CsvLines.of("id"))).once().open(out)) {
            read(source);
        }
        assertThat(out.values).hasSize(400);
        assertThat(out.rejected).singleElement().asString().contains("line 2: begins a record");
    }

    @Test
    void aTableGoesOnWithItsHeader() throws IOException {
        append("id,name\n1,Ann\n");
        try (Polled source = TestSource.of(tail().as(CsvLines.of("id"))).open(out)) {
            read(source);
        }
        append("2,Bob\nbroken\n");
        try (Polled source = TestSource.of(tail().as(CsvLines.of("id"))).open(out)) {
            read(source);
        }
        assertThat(out.values).containsExactly("{\"id\":\"1\",\"name\":\"Ann\"}", "{\"id\":\"2\",\"name\":\"Bob\"}");
        assertThat(out.rejected)
                .singleElement()
                .asString()
                .startsWith(file() + " line 4: has 1 fields, but the header names 2;")
                .endsWith("[broken]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"id,größe", "id,\"name\"x", "sep=\""})
    void theLinesAfterAnUnreadableHeaderAreRejectedUntilTheNextFile(String header) throws IOException {
        Files.writeString(file(), header + "\n1,Ann\n\n", StandardCharsets.ISO_8859_1);
        readTable();
        append("2,Bob\n");
        readTable();
        Files.move(file(), directory.resolve("log.1"));
        append("id,name\n3,Eve\n");
        readTable();

        assertThat(out.values).containsExactly("{\"id\":\"3\",\"name\":\"Eve\"}");
        assertThat(out.rejected).hasSize(3).allMatch(reason -> reason.contains("line 1, the header: "));
        assertThat(out.rejected.get(1)).startsWith(file() + " line 2: ").endsWith("[1,Ann]");
        assertThat(out.rejected.get(2)).startsWith(file() + " line 4: ").endsWith("[2,Bob]");
    }

    @Test
    void aHeaderThatNeverEndsIsRejectedToo() throws IOException {
        append("id,\"name\n" + "1,Ann\n".repeat(200));
        readTable();

        assertThat(out.values).isEmpty();
        assertThat(out.rejected).hasSize(201).allMatch(reason -> reason.contains("no header within max.record.bytes"));
    }

    private void readTable() throws IOException {
        try (Polled source = TestSource.of(tail().as(CsvLines.of("id"))).open(out)) {
            read(source);
        }
    }

    @Test
    void whateverHappensToTheFileEveryLineComesOnce() throws IOException {
        for (long seed = 1; seed <= 60; seed++) {
            check(seed);
        }
    }

    private void check(long seed) throws IOException {
        Random random = new Random(seed);
        Path own = Files.createDirectory(directory.resolve("seed-" + seed));
        LogFiles tail = LogFiles.of(own.resolve("log")).withMaxRecordBytes(1000).withClock(clock);
        CollectingOutput got = new CollectingOutput();
        List<String> wrote = new ArrayList<>(List.of("begin"));
        Files.writeString(tail.path(), "begin\n");
        Polled source = TestSource.of(tail).open(got);
        // The source skips files that were rotated before its first poll.
        source.poll(got, 1);
        int rotations = 0;
        for (int step = 0; step < 60; step++) {
            switch (random.nextInt(5)) {
                case 0, 1 -> {
                    String line = "line " + wrote.size() + " of seed " + seed;
                    wrote.add(line);
                    Files.writeString(tail.path(), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                }
                case 2 -> {
                    source.poll(got, 1 + random.nextInt(60));
                    nowMs += random.nextInt(1500);
                }
                case 3 -> {
                    source.close();
                    source = TestSource.of(tail).open(got);
                }
                default -> {
                    if (Files.exists(tail.path()) && random.nextInt(3) == 0) {
                        Files.move(tail.path(), own.resolve("log." + (1000 - ++rotations)));
                        Files.setLastModifiedTime(
                                own.resolve("log." + (1000 - rotations)),
                                java.nio.file.attribute.FileTime.fromMillis(rotations * 1000L));
                    }
                }
            }
        }
        Files.writeString(tail.path(), "end\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        wrote.add("end");
        for (int i = 0; i < 200 && got.values.size() < wrote.size(); i++) {
            source.poll(got, 1 << 20);
            nowMs += 600;
        }
        source.close();
        assertThat(got.values).as("seed %d", seed).isEqualTo(wrote);
    }
}
