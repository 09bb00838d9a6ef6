package io.splashdam.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.FileSink.Format;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.ParquetRows;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes records of a known class as Parquet, and reads the files again. */
class RecordFilesIT {
    record Reading(String sensor, Double level) {}

    @TempDir
    Path temp;

    @Test
    void aDoubleThatIsNullAtFirstIsADouble() throws Exception {
        Path input = Files.writeString(temp.resolve("in.jsonl"), "{\"sensor\":\"a\",\"level\":null}\n");
        PipelineBuilder pipeline = Pipeline.builder("levels")
                .set("state.dir", temp.resolve("state"))
                .source("in", LogFiles.of(input).as(new JsonLines("sensor")))
                .application(
                        "copy",
                        builder -> builder.withTypes(Reading.class).stream("in", Consumed.of(Reading.class))
                                .mapValues(reading -> reading)
                                .to("out"))
                .sink("out", FileSink.into(temp.resolve("out")).as(Format.PARQUET));
        try (Splashdam splashdam = Splashdam.inMemory()) {
            run(pipeline, splashdam);
            Files.writeString(
                    input,
                    "{\"sensor\":\"b\",\"level\":9.5}\n{\"sensor\":\"c\",\"level\":10.5}\n",
                    StandardOpenOption.APPEND);
            run(pipeline, splashdam);
        }

        assertThat(DuckDb.rows("SELECT max(level) FROM '" + temp + "/out/*.parquet'"))
                .containsExactly("10.5");
    }

    @Test
    void dataFilesContinueAtTheirRowAndNoticeAReplacedFile() throws Exception {
        Path in = Files.createDirectory(temp.resolve("in"));
        Files.createFile(in.resolve("_SUCCESS"));
        DuckDb.execute("COPY (FROM range(3) t(id)) TO '" + in.resolve("a.parquet") + "'");
        TestSource events =
                TestSource.of(DataFiles.mirror(in).as(ParquetRows.of("id"))).once();
        CollectingOutput rows = new CollectingOutput();
        CollectingOutput table = new CollectingOutput();
        poll(events, rows, 1, 2);
        Files.move(in.resolve("a.parquet"), in.resolve("b.parquet"));
        poll(events, rows, 1, 5);
        poll(TestSource.of(events).asTable(), table, 1 << 20, 1);
        assertThat(rows.keys).containsExactly("0", "1", "2");

        DuckDb.execute("COPY (FROM range(1, 4) t(id)) TO '" + in.resolve("b.parquet") + "'");

        assertThatThrownBy(() -> TestSource.of(events).open(rows).close()).hasMessageContaining("b.parquet was edited");
        assertThat(TestSource.of(events)
                        .review(TestSource.of(events).accept(rows.offsets))
                        .edits())
                .isEmpty();
        poll(TestSource.of(events).asTable(), table, 1 << 20, 1);
        assertThat(table.keys).containsExactly("0", "1", "2", "0", "3");
        assertThat(table.values.get(3)).isNull();
        assertThat(rows.rejected).isEmpty();
    }

    private static void poll(SourceConnector files, CollectingOutput output, long maxBytes, int starts)
            throws IOException {
        for (int i = 0; i < starts; i++) {
            try (Polled source = TestSource.of(files).open(output)) {
                source.poll(output, maxBytes);
            }
        }
    }

    @Test
    void aValueThatDoesNotFitItsClassNamesTheFileAndTheRow() throws Exception {
        Path file = Files.createDirectory(temp.resolve("in")).resolve("a.parquet");
        DuckDb.execute("COPY (FROM (VALUES (1, 'a', '1.5'), (2, 'b', 'high')) t(id, sensor, level)) TO '" + file + "'");
        PipelineBuilder pipeline = Pipeline.builder("levels")
                .set("state.dir", temp.resolve("state"))
                .source("in", watch("in"))
                .application(
                        "copy",
                        builder ->
                                builder.stream("in", Consumed.of(Reading.class)).foreach((id, reading) -> {}));

        try (Splashdam splashdam = Splashdam.inMemory()) {
            assertThatThrownBy(() -> run(pipeline, splashdam))
                    .hasMessageContainingAll("a.parquet row 2", "level", "high");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"snappy", "zstd, PARQUET_VERSION V2", "gzip", "lz4", "uncompressed"})
    void theTypesOfAnotherWriterBecomeJson(String compression) throws Exception {
        Path file = Files.createDirectory(temp.resolve("in")).resolve("a.parquet");
        DuckDb.execute("""
                COPY (SELECT 7 AS id, 18446744073709551615::UBIGINT AS large, 3.50 AS price, 'nan'::DOUBLE AS level,
                    '2027-01-02 10:00:00.5'::TIMESTAMP_NS AS "local", '2027-01-02 10:00+02'::TIMESTAMPTZ AS "at",
                    '00000000-0000-0001-8000-000000000002'::UUID AS uuid, INTERVAL '1 day 90 minutes' AS took,
                    [1, NULL] AS numbers, [{'a': []::TEXT[]}] AS parts, MAP {1: 'x'} AS names, NULL::TEXT AS absent)
                TO '%s' (COMPRESSION %s)""".formatted(file, compression));

        CollectingOutput output = read(watch("in"));

        assertThat(output.keys).containsExactly("7");
        assertThat(output.values).containsExactly("""
                {"id":7,"large":18446744073709551615,"price":3.50,"level":"NaN","local":"2027-01-02T10:00:00.5",\
                "at":"2027-01-02T08:00:00Z","uuid":"00000000-0000-0001-8000-000000000002","took":"P1DT1H30M",\
                "numbers":[1,null],"parts":[{"a":[]}],"names":{"1":"x"},"absent":null}""");
    }

    @Test
    void eachRowArrivesOnceAcrossRestartsAndRowGroups() throws Exception {
        Path file = Files.createDirectory(temp.resolve("in")).resolve("a.parquet");
        DuckDb.execute("COPY (SELECT range AS id FROM range(5000)) TO '" + file + "' (ROW_GROUP_SIZE 2048)");
        CollectingOutput output = new CollectingOutput();

        while (Files.exists(file)) {
            try (Polled source = TestSource.of(watch("in")).once().open(output)) {
                source.poll(output, 10_000);
                source.onCommitted();
            }
        }

        assertThat(output.keys)
                .isEqualTo(IntStream.range(0, 5000).mapToObj(String::valueOf).toList());
    }

    @Test
    void aRejectionNamesTheFileAndTheRowAndAServiceWaitsForAnIncompleteFile() throws Exception {
        Path file = Files.createDirectory(temp.resolve("in")).resolve("a.parquet");
        DuckDb.execute("COPY (SELECT unnest([1, NULL, 3]) AS id) TO '" + file + "'");
        byte[] content = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(content, content.length / 2));
        Path other = Files.writeString(temp.resolve("in/b.parquet"), "id\n1\n");
        CollectingOutput output = new CollectingOutput();

        try (Polled source = TestSource.of(watch("in")).open(Map.of())) {
            while (Files.exists(other)) {
                source.poll(output, 1 << 20);
                source.onCommitted();
            }
            Files.write(file, content);
            while (Files.exists(file)) {
                source.poll(output, 1 << 20);
                source.onCommitted();
            }
        }

        assertThat(output.keys).containsExactly("1", "3");
        assertThat(output.rejected).hasSize(2);
        assertThat(output.rejected.get(0)).contains("b.parquet row 1", "is not a Parquet file");
        assertThat(output.rejected.get(1)).contains("a.parquet row 2", "has no field id");
        assertThat(temp.resolve("in/done/b.parquet")).exists();
    }

    @Test
    void aRollingExportDeliversItsNewRows() throws Exception {
        Path file = temp.resolve("a.parquet");
        CollectingOutput output = new CollectingOutput();
        TestSource feed =
                TestSource.of(DataFiles.feed(file).as(ParquetRows.of("id"))).once();

        for (String range : List.of("1, 4", "2, 5", "3, 6")) {
            DuckDb.execute("COPY (SELECT range AS id FROM range(" + range + ")) TO '" + file + "'");
            try (Polled source = TestSource.of(feed).open(output)) {
                while (!source.isExhausted()) {
                    source.poll(output, 1 << 20);
                }
            }
        }

        assertThat(output.keys).containsExactly("1", "2", "3", "4", "5");
    }

    private DataFiles watch(String directory) {
        return DataFiles.feed(temp.resolve(directory))
                .movingTo(temp.resolve(directory).resolve("done"))
                .as(ParquetRows.of("id"))
                .withSettleMs(0);
    }

    private static CollectingOutput read(DataFiles watch) throws IOException {
        CollectingOutput output = new CollectingOutput();
        try (Polled source = TestSource.of(watch).once().open(Map.of())) {
            while (!source.isExhausted()) {
                source.poll(output, 1 << 20);
                source.onCommitted();
            }
        }
        assertThat(output.rejected).isEmpty();
        return output;
    }

    record Shop(byte[] digest) {}

    @Test
    void bytesThatHappenToBeUtf8KeepTheirDigits() throws Exception {
        Path file = temp.resolve("shops.parquet");
        DuckDb.execute("COPY (SELECT id, id AS digest FROM (VALUES (unhex('007f')), (unhex('0080'))) t(id)) TO '" + file
                + "'");
        List<String> read = new CopyOnWriteArrayList<>();

        try (Splashdam splashdam = Splashdam.inMemory()) {
            run(
                    Pipeline.builder("shops")
                            .set("state.dir", temp.resolve("state"))
                            .source("in", DataFiles.mirror(file).as(ParquetRows.of("id")))
                            .application(
                                    "read",
                                    builder -> builder.stream("in", Consumed.of(Shop.class))
                                            .foreach(
                                                    (id, shop) -> read.add(id + " " + Arrays.toString(shop.digest())))),
                    splashdam);
        }

        assertThat(read).containsExactlyInAnyOrder("\\x007f [0, 127]", "\\x0080 [0, -128]");
    }

    @Test
    void rowsInRunsKeepTheirOrderAndTheirNumbers() throws Exception {
        Path file = temp.resolve("levels.parquet");
        // A key with an escape interrupts a run.
        DuckDb.execute(
                "COPY (SELECT if(i % 300 = 7, '\"', '') || i AS sensor, if(i = 777, 'high', '1') AS level FROM range(1, 1000) t(i)) TO '"
                        + file + "'");
        List<String> keys = new CopyOnWriteArrayList<>();
        PipelineBuilder pipeline = Pipeline.builder("levels")
                .set("state.dir", temp.resolve("state"))
                .source("in", DataFiles.mirror(file).as(ParquetRows.of("sensor")))
                .application(
                        "read",
                        builder -> builder.stream("in", Consumed.of(Reading.class))
                                .foreach((key, reading) -> keys.add(key.equals(reading.sensor()) ? key : "")));

        try (Splashdam splashdam = Splashdam.inMemory()) {
            assertThatThrownBy(() -> run(pipeline, splashdam)).hasMessageContaining("levels.parquet row 777");
        }

        assertThat(keys)
                .isEqualTo(IntStream.range(1, 777)
                        .mapToObj(i -> (i % 300 == 7 ? "\"" : "") + i)
                        .toList());
    }

    private static void run(PipelineBuilder pipeline, Splashdam splashdam) throws InterruptedException {
        try (Pipeline run = pipeline.build(Embedded.on(splashdam))) {
            run.run(new RunOptions().closeWindows());
        }
    }
}
