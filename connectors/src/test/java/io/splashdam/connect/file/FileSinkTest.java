package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.BufferingSink;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector.Context;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileSinkTest {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);
    private static final String FIRST_FILE = "orders-0-00000000000000000007-00000000000000000009.txt";
    private static final String SECOND_FILE = "orders-1-00000000000000000003-00000000000000000003.txt";

    private static final String FIRST_OPEN = "orders-0-00000000000000000007.tmp";
    private static final String SECOND_OPEN = "orders-1-00000000000000000003.tmp";

    @TempDir
    Path directory;

    private Sink open() throws IOException {
        return open(FileSink.into(directory));
    }

    private static Sink open(FileSink sink) throws IOException {
        return sink.open(new Context("app-out", List.of(FIRST, SECOND), Map.of(), Map.of()));
    }

    private static void write(Sink sink) throws Exception {
        sink.write(
                List.of(record(FIRST, 7, "a"), record(FIRST, 8, "b"), record(SECOND, 3, "c")),
                Map.of(FIRST, 10L, SECOND, 4L));
    }

    private static SinkRecord record(TopicPartition partition, long offset, String value) {
        return new SinkRecord(partition, offset, 0, null, value.getBytes(StandardCharsets.UTF_8), List.of());
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> !name.startsWith("."))
                    .sorted()
                    .toList();
        }
    }

    private void assertThatBothAreWritten() throws IOException {
        assertThat(files()).containsExactly(FIRST_FILE, SECOND_FILE);
        assertThat(directory.resolve(FIRST_FILE)).hasContent("a\nb\n");
        assertThat(directory.resolve(SECOND_FILE)).hasContent("c\n");
    }

    @Test
    void aWriteMakesAFilePerPartition() throws Exception {
        try (Sink sink = open()) {
            write(sink);
            assertThat(((BufferingSink) sink).complete(0, true)).isTrue();
            assertThatBothAreWritten();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "@format 8, 'format version 8, but this version of Splashdam reads up to 7: use the newer version'",
        "orders-0 7 10, unknown line",
        "orders-0 7 10 2 txt more, unknown line"
    })
    void unknownPositionsAreRefusedAndNoFileIsChanged(String line, String refusal) throws IOException {
        Path written = Files.writeString(directory.resolve(".written-app-out"), line);
        Path open = Files.writeString(directory.resolve(FIRST_OPEN), "a\nb\n");

        assertThatThrownBy(this::open).hasMessageContaining(refusal);

        assertThat(written).hasContent(line);
        assertThat(open).hasContent("a\nb\n");
    }

    @Test
    void anotherDirectoryContinuesAtTheCommittedOffsets(@TempDir Path other) throws Exception {
        try (Sink sink = open()) {
            write(sink);
        }
        Files.writeString(directory.resolve(".written-app-out"), "unknown");
        assertThatThrownBy(this::open).hasMessageContainingAll("unknown line", "another directory");

        var context = new Context("app-out", List.of(FIRST, SECOND), Map.of(FIRST, 10L, SECOND, 4L), Map.of());
        try (Sink sink = FileSink.into(other).open(context)) {
            assertThat(sink.positions().orElseThrow()).isEqualTo(context.committed());
            sink.write(List.of(record(FIRST, 10, "d")), Map.of(FIRST, 11L));
        }

        assertThatBothAreWritten();
        assertThat(other.resolve("orders-0-00000000000000000010-00000000000000000010.txt"))
                .hasContent("d\n");
    }

    @Test
    void writesShareAFileUntilItIsOldEnough() throws Exception {
        try (Sink sink = open()) {
            sink.write(List.of(record(FIRST, 7, "a")), Map.of(FIRST, 8L));
            ((BufferingSink) sink).complete(1_000, false);
            sink.write(List.of(record(FIRST, 8, "b"), record(SECOND, 3, "c")), Map.of(FIRST, 10L, SECOND, 4L));
            ((BufferingSink) sink).complete(60_999, false);
            assertThat(files()).containsExactly(FIRST_OPEN, SECOND_OPEN);

            assertThat(((BufferingSink) sink).complete(61_000, false)).isFalse();
            assertThat(files()).containsExactly(FIRST_FILE, SECOND_OPEN);
        }
        assertThatBothAreWritten();
    }

    @Test
    void aFileEndsWithTheWriteThatFillsIt() throws Exception {
        try (Sink sink = open(FileSink.into(directory).withRollBytes(3))) {
            write(sink);
            sink.write(List.of(record(FIRST, 10, "d")), Map.of(FIRST, 11L));

            assertThat(files()).containsExactly(FIRST_FILE, "orders-0-00000000000000000010.tmp", SECOND_OPEN);
        }
    }

    @Test
    void aFailedWriteIsRemovedFromTheOpenFile() throws Exception {
        try (Sink sink = open()) {
            sink.write(List.of(record(FIRST, 7, "a"), record(FIRST, 8, "b")), Map.of(FIRST, 10L));
            Files.createDirectory(directory.resolve(SECOND_OPEN));
            assertThatThrownBy(() -> sink.write(
                            List.of(record(FIRST, 10, "d"), record(SECOND, 3, "c")), Map.of(FIRST, 11L, SECOND, 4L)))
                    .isInstanceOf(RetriableFailure.class);
        }
        try (Sink sink = open()) {
            assertThat(sink.positions().orElseThrow()).isEqualTo(Map.of(FIRST, 10L));
            assertThat(directory.resolve(FIRST_FILE)).hasContent("a\nb\n");
        }
    }

    @Test
    void aFailedWriteLeavesNoFileAndIsTriedAgain() throws Exception {
        // This simulates a full disk: the file of the second partition cannot be created.
        Path obstacle = Files.createDirectory(directory.resolve(SECOND_OPEN));
        try (Sink sink = open()) {
            Files.createDirectories(obstacle);
            assertThatThrownBy(() -> write(sink))
                    .isInstanceOf(RetriableFailure.class)
                    .hasMessageStartingWith("cannot write to " + directory + ": ");
            assertThat(files()).noneMatch(name -> name.endsWith(".txt"));
        }
        try (Sink sink = open()) {
            assertThat(sink.positions().orElseThrow()).isEmpty();
            write(sink);
        }
        assertThatBothAreWritten();
    }

    @Test
    void filesThatAKillLeftWithoutTheirNamesAreFinished() throws Exception {
        try (Sink sink = open()) {
            write(sink);
        }
        Files.move(directory.resolve(SECOND_FILE), directory.resolve(SECOND_OPEN));
        Files.writeString(directory.resolve(SECOND_OPEN), "half a li", StandardOpenOption.APPEND);
        for (int i = 0; i < 2; i++) {
            try (Sink sink = open()) {
                assertThat(sink.positions().orElseThrow()).isEqualTo(Map.of(FIRST, 10L, SECOND, 4L));
            }
            assertThatBothAreWritten();
        }
    }

    @Test
    void filesThatWereTakenAwayBeforeTheCommitAreNotWrittenAgain() throws Exception {
        try (Sink sink = open()) {
            write(sink);
        }
        Files.delete(directory.resolve(FIRST_FILE));
        Files.delete(directory.resolve(SECOND_FILE));
        try (Sink sink = open()) {
            assertThat(sink.positions().orElseThrow()).isEqualTo(Map.of(FIRST, 10L, SECOND, 4L));
        }
    }

    @Test
    void whatWasTakenAwayIsRememberedUntilTheCommitAfterTheNextWrite() throws Exception {
        try (Sink sink = open()) {
            write(sink);
        }
        Files.delete(directory.resolve(FIRST_FILE));
        Files.delete(directory.resolve(SECOND_FILE));
        try (Sink sink = open()) {
            sink.write(List.of(record(FIRST, 10, "d")), Map.of(FIRST, 11L, SECOND, 4L));
        }
        try (Sink sink = open()) {
            assertThat(sink.positions().orElseThrow()).isEqualTo(Map.of(FIRST, 11L, SECOND, 4L));
        }
    }

    @Test
    void halfWrittenFilesAreRemoved() throws Exception {
        Files.writeString(directory.resolve(FIRST_OPEN), "a");
        try (Sink sink = open()) {
            assertThat(sink.positions().orElseThrow()).isEmpty();
            assertThat(files()).isEmpty();
        }
    }
}
