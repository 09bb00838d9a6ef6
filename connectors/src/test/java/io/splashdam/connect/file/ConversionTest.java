package io.splashdam.connect.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.file.FileSink.Folders;
import io.splashdam.connect.file.FileSink.Format;
import io.splashdam.pipeline.connector.BufferingSink;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector.Context;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConversionTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final long DAY_MS = Duration.ofDays(1).toMillis();
    private static final String OPEN = ".orders-0-00000000000000000000.tmp";

    @TempDir
    Path directory;

    private static Sink open(FileSink sink) throws IOException {
        return sink.open(new Context("app-out", List.of(ORDERS), Map.of(), Map.of()));
    }

    private FileSink csv() {
        return FileSink.into(directory).as(Format.CSV).withFolders(Folders.DATE);
    }

    private static SinkRecord record(long offset, long timestampMs, String value) {
        return new SinkRecord(ORDERS, offset, timestampMs, null, value.getBytes(UTF_8), List.of());
    }

    /** Returns the content of all files whose names are not hidden, by their paths without the padding of offsets. */
    private Map<String, String> files() throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = directory.relativize(file).toString();
                if (!name.startsWith(".")) {
                    contents.put(name.replaceAll("-0{10,}(\\d)", "-$1"), Files.readString(file));
                }
            }
        }
        return contents;
    }

    @Test
    void recordsOutOfOrderShareOneFileForEachDay() throws Exception {
        List<SinkRecord> records = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            records.add(record(i, i % 100 * DAY_MS, "{\"n\":" + i + "}"));
        }
        try (Sink sink = open(csv())) {
            sink.write(records, Map.of(ORDERS, 300L));
            assertThat(files()).isEmpty();
        }

        assertThat(files()).hasSize(100).containsEntry("record_date=1970-01-02/orders-0-0-299.csv", "n\n1\n101\n201\n");
        try (Sink renamed = csv().open(new Context("app-other", List.of(ORDERS), Map.of(), Map.of()))) {
            assertThat(renamed.positions().orElseThrow()).isEqualTo(Map.of(ORDERS, 300L));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "MONTH, record_month=1969-12",
        "DATE, record_date=1969-12-31",
        "HOUR, record_date=1969-12-31/record_hour=19"
    })
    void foldersFollowTheTimeZone(Folders folders, String folder) throws Exception {
        try (Sink sink =
                open(FileSink.into(directory).as(Format.JSON).withFolders(folders, ZoneId.of("America/New_York")))) {
            sink.write(List.of(record(0, 0, "{\n\"n\":1}")), Map.of(ORDERS, 1L));
        }

        assertThat(files()).isEqualTo(Map.of(folder + "/orders-0-0-0.jsonl", "{ \"n\":1}\n"));
    }

    /** Each obstacle fails another step for the second folder: its conversion, its creation, and the move into it. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                OPEN + ".staged/record_date=1970-01-02.tmp/x",
                "record_date=1970-01-02",
                "record_date=1970-01-02/orders-0-00000000000000000000-00000000000000000001.csv/x"
            })
    void anInterruptedConversionPublishesEachFileOnce(String obstacle) throws Exception {
        Sink sink = open(csv());
        sink.write(List.of(record(0, 0, "{\"n\":0}"), record(1, DAY_MS, "{\"n\":1}")), Map.of(ORDERS, 2L));
        Files.writeString(directory.resolve(OPEN), "half a reco", StandardOpenOption.APPEND);
        Path file = directory.resolve(obstacle);
        Files.createDirectories(file.getParent());
        Files.createFile(file);
        assertThatThrownBy(() -> ((BufferingSink) sink).complete(0, true)).isInstanceOf(RetriableFailure.class);
        assertThatThrownBy(sink::close).isInstanceOf(RetriableFailure.class);
        Files.delete(file);
        if (obstacle.endsWith("/x")) {
            Files.delete(file.getParent());
        }
        List<String> taken = new ArrayList<>(files().values());
        Files.deleteIfExists(
                directory.resolve("record_date=1970-01-01/orders-0-00000000000000000000-00000000000000000001.csv"));

        // The stored format counts, not the present one.
        try (Sink again = open(FileSink.into(directory))) {
            assertThat(again.positions().orElseThrow()).isEqualTo(Map.of(ORDERS, 2L));
        }

        taken.addAll(files().values());
        assertThat(taken).containsExactly("n\n0\n", "n\n1\n");
        assertThat(directory.toFile().list()).noneMatch(name -> name.contains(".tmp"));
    }

    @Test
    void anOpenFileWithoutACommitIsRemoved() throws Exception {
        Files.writeString(directory.resolve(OPEN), "half a reco");

        open(csv()).close();

        assertThat(directory.resolve(OPEN)).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            [1]; not a JSON object
            {"x":1; not JSON
            {"x":1} 2; text after the end
            {"x":1,"x":2}; Duplicate Object property
            {"x":"\\ud800"}; surrogate
            {"x":1,"n":1.5}; types=n:double
            {"record_date":1}; rename the field
            """)
    void aRejectedRecordAddsNoColumn(String value, String reason) throws Exception {
        try (Sink sink = open(csv().withType("n", "long"))) {
            SinkRecord bad = record(0, 0, value);
            SinkRecord good = record(1, 0, "{\"a b\":\"\",\"c\":null}");

            var failure = catchThrowableOfType(
                    RejectedRecords.class, () -> sink.write(List.of(bad, good), Map.of(ORDERS, 2L)));
            sink.write(List.of(good), Map.of(ORDERS, 2L));

            assertThat(failure.reasons()).hasSize(1);
            assertThat(failure.reasons().get(bad)).contains(reason);
        }
        assertThat(files().values()).containsExactly("n,a b,c\n,\"\",\n");
    }

    @Test
    void parquetNamesItsModule() {
        assertThatThrownBy(() -> open(FileSink.into(directory).as(Format.PARQUET)))
                .hasMessageContaining("io.splashdam:splashdam-parquet");
    }
}
