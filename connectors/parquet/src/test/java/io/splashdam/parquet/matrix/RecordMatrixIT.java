package io.splashdam.parquet.matrix;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.Soak;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.jdbc.Postgres;
import io.splashdam.connect.jdbc.Tables;
import io.splashdam.parquet.DuckDb;
import io.splashdam.parquet.matrix.EveryType.Entry;
import io.splashdam.parquet.matrix.EveryType.Key;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.serde.JsonSerde;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Passes generated records through stores, topics, sinks and sources (docs/internals/design/serialization.md). Each
 * comes back equal, unless {@code exceptions.txt} lists it. From the second seed on, each source also copies to another
 * sink, so five seeds cover all pairs.
 */
@Tag("scaled")
class RecordMatrixIT {
    private static final int ENTRIES = 20;

    @TempDir
    Path temp;

    private Path directory;
    private List<Sample> samples;
    private List<Entry> entries;
    private List<Key> keys;

    private final SoftAssertions softly = new SoftAssertions();
    private final CollectingSink collected = new CollectingSink();

    /** Holds the rows that applications have read, by the name of their path and by id. */
    private final Map<String, Map<Integer, EveryType>> seen = new ConcurrentHashMap<>();

    record Id(int id) {}

    record Line(int id, boolean isRepeated) {}

    static LongStream seeds() {
        Long given = Long.getLong("seed");
        return given != null ? LongStream.of(given) : LongStream.rangeClosed(1, Soak.size(50));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachRecordComesBackEqualOrIsRefusedByName(long seed) throws Exception {
        Postgres postgres = Postgres.shared();
        generate(seed);
        int shift = Math.floorMod(seed - 1, Target.values().length);
        try (Splashdam splashdam = Splashdam.inMemory()) {
            run(writing(), splashdam);
            checkColumns(postgres);
            run(reading(), splashdam);

            checkApplications();
            for (Target target : Target.values()) {
                checkTarget(target);
            }
            if (shift > 0) {
                run(copying(shift), splashdam);
                run(readingCopies(), splashdam);
                for (Target target : Target.values()) {
                    checkCopies(target, next(target, shift));
                }
            }
            softly.assertAll();
        } catch (Exception | AssertionError e) {
            throw new AssertionError(
                    "seed " + seed + "; repeat: ./mvnw -pl connectors/parquet -am verify -Dfast"
                            + " -Dtest=RecordMatrixIT -Dseed=" + seed,
                    e);
        }
    }

    private void generate(long seed) throws Exception {
        directory = Files.createDirectory(temp.resolve("seed" + Long.toUnsignedString(seed)));
        samples = Sample.all(seed);
        RandomValues random = new RandomValues(seed);
        entries = IntStream.range(0, ENTRIES)
                .mapToObj(id -> random.row(Entry.class, id))
                .toList();
        keys = IntStream.range(0, ENTRIES).mapToObj(id -> random.key(Key.class)).toList();
    }

    private static Target next(Target target, int shift) {
        return Target.values()[(target.ordinal() + shift) % Target.values().length];
    }

    /** Stores each row under itself as the key. The repeated run looks the rows up, after a restart has emptied all caches. */
    private PipelineBuilder storing(boolean isRepeated) throws Exception {
        List<String> lines = IntStream.range(0, samples.size())
                .mapToObj(id -> "{\"id\":" + id + ",\"isRepeated\":" + isRepeated + "}")
                .toList();
        Path input = Files.write(
                directory.resolve("ids.jsonl"), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        JsonSerde<EveryType> json = JsonSerde.of(EveryType.class);
        return pipeline("write")
                .topic("ids", 1)
                .source("ids", LogFiles.of(input).as(new JsonLines("id")))
                .application("stores", builder -> {
                    KStream<EveryType, EveryType> rows = lines(builder.withTypes(EveryType.class))
                            .map((key, line) -> KeyValue.pair(row(line.id()), row(line.isRepeated() ? 0 : line.id())));
                    observe(
                            "withTypes",
                            rows.groupByKey().reduce((stored, next) -> stored).toStream());
                    observe(
                            "JsonSerde",
                            rows.groupByKey(Grouped.with("json", json, json))
                                    .reduce((stored, next) -> stored)
                                    .toStream());
                });
    }

    private PipelineBuilder writing() throws Exception {
        PipelineBuilder pipeline = storing(false)
                .topic("rows", 1)
                .application("rows", this::writeTopics)
                .application(
                        "topic",
                        builder -> observe(
                                "topic", builder.stream("rows", Consumed.of(EveryType.class, EveryType.class))));
        String[] keyColumns = Arrays.stream(Key.class.getRecordComponents())
                .map(RecordComponent::getName)
                .toArray(String[]::new);
        for (Target target : Target.values()) {
            pipeline.sink(
                    target.name("rows"),
                    List.of("rows"),
                    target.sink(directory, "rows"),
                    tolerant(target.name("refused")));
            pipeline.sink(target.name("entries"), "entries", target.sink(directory, "entries"));
            if (target.isDatabase()) {
                pipeline.sink(
                        target.name("keys"),
                        "keys",
                        target.table(directory, "keys").upsertingByRecordKey(keyColumns));
            }
        }
        List<String> refused = Arrays.stream(Target.values())
                .map(target -> target.name("refused"))
                .toList();
        return pipeline.sink("refusals", refused, collected, ConnectSettings.defaults());
    }

    /** Writes all keys, and deletes those with an odd id. */
    private void writeTopics(StreamsBuilder builder) {
        KStream<String, Line> lines = lines(builder.withTypes(EveryType.class, Entry.class));
        lines.map((key, line) -> KeyValue.pair(row(line.id()), row(line.id()))).to("rows");
        KStream<String, Integer> ids = lines.mapValues(Line::id).filter((key, id) -> id < ENTRIES);
        ids.mapValues(id -> entries.get(id)).to("entries");
        ids.flatMap((key, id) -> List.of(
                        KeyValue.pair(keys.get(id), new Id(-1)),
                        KeyValue.pair(keys.get(id), id % 2 == 0 ? new Id(id) : null)))
                .to("keys", Produced.with(JsonSerde.of(Key.class), JsonSerde.of(Id.class)));
    }

    private PipelineBuilder reading() throws Exception {
        PipelineBuilder pipeline = storing(true);
        List<String> topics = new ArrayList<>();
        for (Target target : Target.values()) {
            for (String rows : target.isDatabase() ? List.of("rows", "entries", "keys") : List.of("rows", "entries")) {
                String topic = target.name("read_" + rows);
                pipeline.topic(topic, 1).source(topic, target.source(directory, rows));
                topics.add(topic);
            }
        }
        return pipeline.sink("collect", topics, collected, ConnectSettings.defaults());
    }

    /** Passes the rows to other sinks as the sources have written them. */
    private PipelineBuilder copying(int shift) throws Exception {
        PipelineBuilder pipeline = pipeline("copy");
        for (Target target : Target.values()) {
            Target copy = next(target, shift);
            ConnectSettings settings = tolerant(copy.name("uncopied")).withClasses(null, EveryType.class);
            pipeline.sink(
                    copy.name("copies"), List.of(target.name("read_rows")), copy.sink(directory, "copies"), settings);
        }
        return pipeline;
    }

    private PipelineBuilder readingCopies() throws Exception {
        PipelineBuilder pipeline = pipeline("read");
        List<String> topics = new ArrayList<>();
        for (Target target : Target.values()) {
            pipeline.source(target.name("copies"), target.source(directory, "copies"));
            topics.add(target.name("uncopied"));
        }
        return pipeline.sink("collect", topics, collected, ConnectSettings.defaults())
                .application("copies", builder -> {
                    for (Target target : Target.values()) {
                        builder.stream(target.name("copies"), Consumed.of(EveryType.class))
                                .foreach((key, row) ->
                                        seen(target.name("copies")).put(row.id(), row));
                    }
                });
    }

    private PipelineBuilder pipeline(String id) {
        return Pipeline.builder(id + "-" + directory.getFileName()).set("state.dir", directory.resolve("state"));
    }

    private static ConnectSettings tolerant(String topic) {
        return ConnectSettings.parse(Map.of("errors.tolerance", "all", "errors.dead.letter.queue.topic.name", topic));
    }

    private static KStream<String, Line> lines(StreamsBuilder builder) {
        return builder.stream("ids", Consumed.of(Line.class));
    }

    private EveryType row(int id) {
        return samples.get(id).row();
    }

    private void observe(String path, KStream<EveryType, EveryType> rows) {
        rows.foreach((key, value) -> {
            seen(path + " key").put(key.id(), key);
            seen(path + " value").put(key.id(), value);
        });
    }

    private Map<Integer, EveryType> seen(String path) {
        return seen.computeIfAbsent(path, any -> new ConcurrentHashMap<>());
    }

    private static void run(PipelineBuilder pipeline, Splashdam splashdam) throws InterruptedException {
        try (Pipeline run = pipeline.build(Embedded.on(splashdam))) {
            run.run(new RunOptions().closeWindows());
        }
    }

    private void checkColumns(Postgres postgres) throws Exception {
        softly.assertThat(DuckDb.columns("'" + directory + "/rows_parquet/*.parquet'"))
                .isEqualTo(
                        "id INTEGER, paid BOOLEAN, tiny INTEGER, small INTEGER, count INTEGER, large BIGINT, ratio FLOAT,"
                                + " level DOUBLE, unitPrice DECIMAL(38,18), serial DECIMAL(38,0), letter VARCHAR, name VARCHAR,"
                                + " status VARCHAR, uuid VARCHAR, bytes BLOB, createdAt TIMESTAMP WITH TIME ZONE, day DATE,"
                                + " time TIME_NS, local TIMESTAMP_NS, shifted VARCHAR, opens VARCHAR, zoned VARCHAR,"
                                + " duration VARCHAR, period VARCHAR, year VARCHAR, billed VARCHAR, birthday VARCHAR,"
                                + " month VARCHAR, weekday VARCHAR, zone VARCHAR, shift VARCHAR, part JSON, box JSON, event JSON,"
                                + " events JSON, states JSON, counts JSON, prices JSON, numbers JSON, maybe BIGINT, note VARCHAR,"
                                + " lastEvent JSON");
        softly.assertThat(DuckDb.columns("'" + directory + "/entries_parquet/*.parquet'")
                        .split(", "))
                .containsExactlyInAnyOrder(
                        "@type VARCHAR",
                        "id INTEGER",
                        "amount DECIMAL(38,18)",
                        "sentAt TIMESTAMP WITH TIME ZONE",
                        "goods JSON");
        try (Connection connection = postgres.connect()) {
            String types = "SELECT udt_name FROM information_schema.columns WHERE table_name = '"
                    + Target.tableName(directory, "rows") + "' ORDER BY ordinal_position";
            softly.assertThat(String.join(" ", Tables.rows(connection, types)))
                    .isEqualTo("int4 bool int4 int4 int4 int8 float4 float8 numeric numeric text text text uuid bytea"
                            + " timestamptz date time timestamp" + " text".repeat(12) + " jsonb".repeat(8)
                            + " int8 text jsonb");
        }
    }

    private void checkApplications() throws Exception {
        Outcomes outcomes = new Outcomes(samples);
        for (String path : List.of("withTypes", "JsonSerde", "topic")) {
            for (String part : List.of(" key", " value")) {
                // In the key of a store, 7.5 and 7.50 are the same number.
                boolean hasScales = path.equals("topic") || part.equals(" value");
                softly.assertThat(outcomes.of(seen(path + part).values(), List.of(), hasScales))
                        .as(path + part)
                        .containsExactlyElementsOf(Outcomes.exceptions(path));
            }
        }
    }

    private void checkTarget(Target target) throws Exception {
        List<EveryType> rows = collected.values(target.name("read_rows"), EveryType.class);
        softly.assertThat(new Outcomes(samples).of(rows, collected.records(target.name("refused")), target.hasScales()))
                .as("rows in %s", target)
                .containsExactlyInAnyOrderElementsOf(Outcomes.exceptions(target.name()));

        softly.assertThat(Contents.each(collected.values(target.name("read_entries"), Entry.class), target.hasScales()))
                .as("sealed rows in %s", target)
                .containsExactlyInAnyOrderElementsOf(Contents.each(entries, target.hasScales()));
        if (target.isDatabase()) {
            List<Key> kept = IntStream.range(0, ENTRIES)
                    .filter(id -> id % 2 == 0)
                    .mapToObj(keys::get)
                    .toList();
            softly.assertThat(Contents.each(collected.values(target.name("read_keys"), Key.class), false))
                    .as("keys in %s", target)
                    .containsExactlyInAnyOrderElementsOf(Contents.each(kept, false));
        }
    }

    private void checkCopies(Target target, Target copy) throws Exception {
        List<Sample> copied = collected.values(target.name("read_rows"), EveryType.class).stream()
                .map(row -> new Sample(
                        samples.get(row.id()).field(), samples.get(row.id()).name(), row))
                .toList();
        softly.assertThat(new Outcomes(copied)
                        .of(
                                seen(copy.name("copies")).values(),
                                collected.records(copy.name("uncopied")),
                                copy.hasScales()))
                .as("rows from %s in %s", target, copy)
                .isSubsetOf(Outcomes.exceptions(copy.name()));
    }
}
