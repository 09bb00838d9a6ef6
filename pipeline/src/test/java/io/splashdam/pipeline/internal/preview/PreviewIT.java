package io.splashdam.pipeline.internal.preview;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.Preview;
import io.splashdam.pipeline.Preview.Counts;
import io.splashdam.pipeline.PreviewOptions;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.pipeline.connector.KeyedSinkConnector;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.reset.SavedStateFixture;
import io.splashdam.schemas.serde.SchemaSerdes;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Previews small edits of stopped pipelines. The fixture writes each value for {@link #KEYS} keys. */
class PreviewIT extends SavedStateFixture {
    private static final long HOUR_MS = 3_600_000;

    private Preview preview(PipelineBuilder candidate) throws InterruptedException {
        return preview(candidate, new PreviewOptions());
    }

    private Preview preview(PipelineBuilder candidate, PreviewOptions options) throws InterruptedException {
        try (Pipeline pipeline = candidate.build(Embedded.on(broker))) {
            return pipeline.preview(options.directory(temp.resolve("preview")));
        }
    }

    private void process(PipelineBuilder live, String value, long timeMs) throws InterruptedException {
        write(value, timeMs);
        process(live, new RunOptions());
    }

    private void process(PipelineBuilder live, RunOptions options) throws InterruptedException {
        try (Pipeline pipeline = live.build(Embedded.on(broker))) {
            pipeline.run(options);
        }
    }

    private LogClient log() {
        return Embedded.on(broker).unwrap(LogClient.class);
    }

    private PipelineBuilder concatenation() {
        return pipeline(builder -> concat(in(builder)));
    }

    private PipelineBuilder inUpperCase() {
        return pipeline(builder -> concat(in(builder).mapValues(value -> value.toUpperCase(Locale.ROOT))));
    }

    private static Counts same(long count) {
        return new Counts(count, count, count, 0, 0, 0, 0, 0);
    }

    @Test
    void itEndsAtTheProcessedInputAndTouchesNeitherTheLogNorAConnector() throws Exception {
        process(concatenation(), "a", 1);
        write("unread", 2);
        Supplier<Object> content = () -> List.of(
                log().topics().stream()
                        .map(topic -> topic + new Cluster(log()).ends(topic))
                        .toList(),
                log().latestCommits("p-a"));
        Object before = content.get();

        Preview preview = preview(inUpperCase().sink("out", new UnreachableTable(List.of())));

        assertThat(preview.topic("out").counts()).isEqualTo(new Counts(KEYS, KEYS, 0, KEYS, 0, 0, 0, 0));
        assertThat(preview.toString()).contains("out, changed: k0  a -> A\n");
        assertThat(content.get()).isEqualTo(before);
    }

    private record UnreachableTable(List<String> key) implements KeyedSinkConnector {
        @Override
        public Sink open(Context context) {
            throw new AssertionError("the sink has been opened");
        }

        @Override
        public Optional<List<String>> keyFields() {
            throw new AssertionError("the target has been asked");
        }

        @Override
        public Optional<List<String>> declaredKeyFields() {
            return Optional.of(key);
        }
    }

    @Test
    void aRecordThatIsLateOnlyForACatchUpIsNamedAndEndsTheCatchingUp() throws Exception {
        PipelineBuilder closing = pipeline(builder -> in(builder)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .reduce(String::concat)
                .toStream((window, _) -> window.key())
                .to("out"));
        process(concatenation(), "a", 2 * HOUR_MS);
        preview(closing);
        process(concatenation(), "old", 0);

        assertThat(preview(closing).notes()).anyMatch(note -> note.contains("late only because"));
        assertThat(preview(closing).topic("out").counts().candidate()).isEqualTo(KEYS);
    }

    /** The progress is reported after the cut has been read. */
    @Test
    void aValueThatCompactionRemovesDuringTheReplayIsNotNew() throws Exception {
        broker.close();
        broker = Splashdam.inMemory(Map.of("log.retention.ms", "-1", "log.cleaner.backoff.ms", "20"));
        broker.client().createTopic("in", 1, Map.of());
        Map<String, String> eager =
                Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0");
        broker.client().createTopic("out", 1, eager);
        process(concatenation(), "a", 1);

        Preview preview = preview(concatenation(), new PreviewOptions().onProgress(step -> {
                    if (step.startsWith("replaying")) {
                        await().until(() -> {
                            try (var live = TopicWriter.of(broker, "out", TEXT, TEXT)) {
                                IntStream.range(0, KEYS).forEach(key -> live.write("k" + key, "later"));
                            }
                            return !values("out").contains("a");
                        });
                    }
                }));

        assertThat(preview.topic("out").counts()).isEqualTo(new Counts(KEYS, KEYS, 0, 0, 0, 0, KEYS, 0));
    }

    @Test
    void onlyTheSameCodeCatchesUp() throws Exception {
        process(concatenation(), "a", 1);
        assertThat(preview(inUpperCase()).isCatchUp()).isFalse();
        process(concatenation(), "b", 2);

        Preview later = preview(inUpperCase());
        Preview other = preview(concatenation());

        assertThat(later.replayed()).isEqualTo(KEYS);
        assertThat(later.toString()).contains("k0  ab -> AB");
        assertThat(other.replayed()).isEqualTo(2 * KEYS);
        assertThat(other.topic("out").counts()).isEqualTo(same(KEYS));
        assertThat(preview(concatenation(), new PreviewOptions().all()).replayed())
                .isEqualTo(2 * KEYS);
    }

    @Test
    @Tag("soak")
    void undoneResultsDoNotCountAndARollbackEndsTheCatchingUp() throws Exception {
        Supplier<PipelineBuilder> copy =
                () -> pipeline(builder -> in(builder).to("out")).sink("out", context -> (records, offsets) -> {});
        process(copy.get(), "a", 1);
        call(copy.get(), pipeline -> pipeline.savepoint(temp.resolve("savepoint")));
        process(copy.get(), "b", 2);
        assertThat(preview(copy.get()).topic("out").counts()).isEqualTo(same(2 * KEYS));
        call(copy.get(), pipeline -> pipeline.rollback(temp.resolve("savepoint")));

        Preview preview = preview(copy.get());

        assertThat(preview.isCatchUp()).isFalse();
        assertThat(preview.topic("out").counts()).isEqualTo(same(KEYS));
    }

    /** By their timestamps, all events would precede all rows. */
    @Test
    @Tag("soak")
    void eachEventMeetsTheRowThatItHasMetInTheLiveVersion() throws Exception {
        var rate = new AtomicReference<String>();
        SourceConnector rates = context -> (output, maxBytes) -> {
            if (rate.getAndSet(null) instanceof String next) {
                output.add(
                        "table",
                        new SourceRecord(
                                -1, System.currentTimeMillis(), "k0".getBytes(UTF_8), next.getBytes(UTF_8), List.of()));
            }
            return false;
        };
        PipelineBuilder joined = pipeline(builder -> builder.stream(
                                "in",
                                Consumed.with(TEXT, TEXT)
                                        .withTimestampExtractor((record, timeMs) -> record.timestamp()))
                        .join(builder.<String, String>table("rates"), String::concat)
                        .to("out"))
                .source("rates", rates);
        for (int run = 1; run <= 3; run++) {
            rate.set("@" + run);
            process(joined, new RunOptions());
            process(joined, "e" + run, run * HOUR_MS);
            if (run > 1) {
                assertThat(preview(joined).topic("out").counts()).isEqualTo(same(run));
            }
        }
        assertThat(values("out")).containsExactly("e1@1", "e2@2", "e3@3");
    }

    private PipelineBuilder hourly(boolean isFinal, int factor) {
        return pipeline(builder -> {
            var counts = in(builder)
                    .groupByKey()
                    .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                    .count();
            (isFinal ? counts.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded())) : counts)
                    .toStream()
                    .map((window, count) -> KeyValue.pair(
                            window.key(),
                            "{\"user\":\"%s\",\"hour\":%d,\"sum\":{\"clicks\":%d}}"
                                    .formatted(window.key(), window.window().start() / HOUR_MS, factor * count)))
                    .to("out", Produced.with(TEXT, TEXT));
        });
    }

    @Test
    @Tag("soak")
    void windowsCloseOnlyWhereTheLiveVersionHasClosedThem() throws Exception {
        write("a", 0);
        process(hourly(true, 1), "b", HOUR_MS);
        assertThat(preview(hourly(true, 1)).topic("out").counts()).isEqualTo(same(KEYS));

        process(hourly(true, 1), new RunOptions().closeWindows());

        assertThat(preview(hourly(true, 1)).topic("out").counts()).isEqualTo(same(2 * KEYS));
    }

    @Test
    @Tag("soak")
    void aSinkOrTheUserNamesTheKeyOfARow() throws Exception {
        write("a", 0);
        process(hourly(false, 1), "b", HOUR_MS);
        var allChanged = new Counts(2 * KEYS, 2 * KEYS, 0, 2 * KEYS, 0, 0, 0, 0);

        Preview unnamed = preview(hourly(false, 2));
        Preview byUser = preview(hourly(false, 2), new PreviewOptions().key("out", "user", "hour"));
        Preview bySink = preview(hourly(false, 2).sink("out", new UnreachableTable(List.of("user", "hour"))));
        Preview misspelled =
                preview(hourly(false, 2), new PreviewOptions().all().key("out", "usr"));

        assertThat(unnamed.notes()).singleElement().asString().contains("PreviewOptions.key(\"out\", FIELD...)");
        assertThat(byUser.topic("out").counts()).isEqualTo(allChanged);
        assertThat(byUser.toString()).contains("changed fields: sum.clicks (48)", "', '0')  sum.clicks 1 -> 2");
        assertThat(bySink.topic("out").counts()).isEqualTo(allChanged);
        assertThat(misspelled.notes()).singleElement().asString().contains("no value has the fields [usr]");
    }

    @Test
    void equalEventsAreCountedAndTopicsMayComeAndGo() throws Exception {
        process(
                pipeline(builder -> {
                    var events = in(builder);
                    events.flatMapValues(value -> List.of(value, value)).to("out");
                    events.to("old");
                }),
                "a",
                1);

        Preview preview = preview(pipeline(builder -> {
            var events = in(builder);
            events.flatMapValues(value -> List.of(value, value, value)).to("out");
            events.groupByKey().count().toStream().to("counts", Produced.with(TEXT, Serdes.Long()));
        }));

        assertThat(preview.topic("out").counts()).isEqualTo(new Counts(2 * KEYS, 3 * KEYS, 2 * KEYS, 0, KEYS, 0, 0, 0));
        assertThat(preview.topic("old").counts()).isEqualTo(new Counts(KEYS, 0, 0, 0, 0, KEYS, 0, 0));
        assertThat(preview.topic("counts").counts()).isEqualTo(new Counts(0, KEYS, 0, 0, KEYS, 0, 0, 0));
        assertThat(preview.topic("counts").examples())
                .extracting(Preview.Change::candidate)
                .containsExactly("1", "1", "1");
    }

    @Test
    void moreResultsThanOneBucketHasAreCompared() throws Exception {
        int rowsPerKey = 2 * Buckets.ENTRIES_PER_BUCKET / KEYS;
        int rows = rowsPerKey * KEYS;
        IntFunction<PipelineBuilder> version = first -> pipeline(builder -> {
            var numbers = in(builder)
                    .<String, String>flatMap((key, value) -> IntStream.range(first, first + rowsPerKey)
                            .mapToObj(number -> KeyValue.pair(key + "/" + number, number == 7 ? "v" + first : value))
                            .toList());
            numbers.to("events");
            numbers.to("rows");
        });
        process(version.apply(0), "a", 1);
        List<Preview.Change> changes = new ArrayList<>();

        Preview preview =
                preview(version.apply(1), new PreviewOptions().key("rows").onChange(changes::add));

        assertThat(preview.topic("rows").counts())
                .isEqualTo(new Counts(rows, rows, rows - 2 * KEYS, KEYS, KEYS, KEYS, 0, 0));
        assertThat(preview.topic("events").counts())
                .isEqualTo(new Counts(rows, rows, rows - 2 * KEYS, 0, 2 * KEYS, 2 * KEYS, 0, 0));
        assertThat(changes)
                .hasSize(7 * KEYS)
                .doesNotHaveDuplicates()
                .allMatch(change -> change.key().matches("k\\d+/(0|7|" + rowsPerKey + ")"));
    }

    @Test
    void expiredResultsAreNoDifferenceButExpiredInputIsAnObstacle() throws Exception {
        PipelineBuilder copy = pipeline(builder -> in(builder).to("out"));
        write("a", 1);
        process(copy, "b", 2);
        log().admin().deleteRecords(Map.of(new TopicPartition("out", 0), (long) KEYS));
        Preview partly = preview(copy);
        assertThat(partly.topic("out").counts()).isEqualTo(new Counts(KEYS, 2 * KEYS, KEYS, 0, 0, 0, 0, KEYS));
        assertThat(partly.notes())
                .containsExactly(
                        "topic out may have further differences, because its unsettled and expired results are not compared: 24");

        log().admin().deleteRecords(Map.of(new TopicPartition("in", 0), (long) KEYS));

        assertThatThrownBy(() -> preview(copy))
                .hasMessageContainingAll("topic.in: its history is complete only from", "allow(\"topic.in\")");
        assertThat(preview(copy, new PreviewOptions().all().allow("topic.in"))
                        .topic("out")
                        .counts())
                .isEqualTo(same(KEYS));
    }

    /** Returns a topology that writes each value to all fields of an Avro record. */
    private PipelineBuilder avro(String... fields) {
        var assembler = SchemaBuilder.record("Row").fields();
        Stream.of(fields).forEach(name -> assembler.optionalString(name));
        String schema = assembler.endRecord().toString();
        return pipeline(builder -> in(builder)
                .<GenericRecord>mapValues(text -> {
                    var row = new GenericData.Record(new Schema.Parser().parse(schema));
                    Stream.of(fields).forEach(name -> row.put(name, text));
                    return row;
                })
                .to("out", Produced.with(TEXT, SchemaSerdes.avro())));
    }

    @Test
    @Tag("soak")
    void valuesWithSchemasAreDecodedAndTheLiveRegistryGetsNoNewVersion() throws Exception {
        broker.close();
        broker = Splashdam.inMemory(Map.of("schemas.listener", "127.0.0.1:0"));
        broker.client().createTopic("in", 1, Map.of());
        process(avro("text"), "a", 1);
        long schemas = broker.client().endOffset("__schemas", 0);

        Preview preview = preview(avro("text", "copy"), new PreviewOptions().key("out"));

        assertThat(preview.toString()).contains("changed fields: copy (24)", "k0  copy (none) -> \"a\"");
        assertThat(broker.client().endOffset("__schemas", 0)).isEqualTo(schemas);
    }

    record Narrow(String text) {}

    record Wide(String text, int length) {}

    /** Returns a topology with the same schema in a store and in its output. */
    private <T> PipelineBuilder stored(Serde<T> serde, Function<String, T> create) {
        return pipeline(builder -> in(builder)
                .mapValues(create::apply)
                .toTable(Materialized.with(TEXT, serde))
                .toStream()
                .to("out", Produced.with(TEXT, serde)));
    }

    @Test
    void aSeparateRegistryGetsNoSchemaOfAStoreOrAnOutput() throws Exception {
        try (Splashdam registry = Splashdam.inMemory(Map.of("schemas.listener", "127.0.0.1:0"))) {
            Map<String, ?> settings = Objects.requireNonNull(
                            Embedded.on(registry).unwrap(LogClient.class).host())
                    .registrySettings();
            UnaryOperator<PipelineBuilder> connected = builder -> {
                settings.forEach(builder::set);
                return builder;
            };
            PipelineBuilder live = connected.apply(stored(SchemaSerdes.avro(Narrow.class), Narrow::new));
            process(live, "a", 1);
            long schemas = registry.client().endOffset("__schemas", 0);
            Function<String, Wide> wide = text -> new Wide(text, text.length());
            Serde<Wide> configured = SchemaSerdes.avro(Wide.class);
            configured.configure(settings, false);
            PipelineBuilder candidate = connected.apply(stored(SchemaSerdes.avro(Wide.class), wide));

            assertThat(preview(stored(configured, wide)).topic("out").counts().changed())
                    .isEqualTo(KEYS);
            assertThat(preview(candidate).toString()).contains("k0  length (none) -> 1");
            process(live, "bb", 2);
            Preview later = preview(candidate);

            assertThat(later.isCatchUp()).isTrue();
            assertThat(later.toString()).contains("changed fields: length (24)", "k0  length (none) -> 2");
            assertThat(registry.client().endOffset("__schemas", 0)).isEqualTo(schemas);
        }
    }

    /** Stands for a serde of another library that the settings name, and notes whether that one would register schemas. */
    public static final class Foreign implements Serde<String> {
        private boolean registers;

        @Override
        public void configure(Map<String, ?> settings, boolean isKey) {
            registers = !"false".equals(settings.get("auto.register.schemas"))
                    || settings.containsKey("apicurio.registry.auto-register");
        }

        @Override
        public Serializer<String> serializer() {
            return (topic, text) -> {
                HAS_REGISTERED.compareAndSet(false, registers);
                return TEXT.serializer().serialize(topic, text);
            };
        }

        @Override
        public Deserializer<String> deserializer() {
            return TEXT.deserializer();
        }
    }

    private static final AtomicBoolean HAS_REGISTERED = new AtomicBoolean();

    @Test
    void otherSerdesAreToldNotToRegisterOrAreAnObstacle() throws Exception {
        PipelineBuilder byClass = concatenation()
                .set("default.value.serde", Foreign.class.getName())
                .set("apicurio.registry.auto-register", true);
        process(byClass, "a", 1);
        assertThat(HAS_REGISTERED.getAndSet(false)).isTrue();
        assertThat(preview(byClass).hasDifferences()).isFalse();
        assertThat(HAS_REGISTERED).isFalse();

        Serde<Narrow> inner = SchemaSerdes.avro(Narrow.class);
        Serde<String> outer = Serdes.serdeFrom(
                (topic, text) -> inner.serializer().serialize(topic, new Narrow(text)), TEXT.deserializer());

        assertThatThrownBy(() -> preview(pipeline(builder -> in(builder).to("out", Produced.with(TEXT, outer)))))
                .hasMessageContainingAll("app.a: the program configures io.splashdam.schemas", "may register schemas");
    }

    @Test
    @Tag("soak")
    void aRescaledApplicationKeepsItsTasks() throws Exception {
        process(concatenation(), "a", 1);
        call(concatenation(), pipeline -> pipeline.rescale(4));
        process(concatenation(), "b", 2);

        assertThat(preview(concatenation()).topic("out").counts()).isEqualTo(same(KEYS));
        try (Splashdam ofPreview = Splashdam.open(temp.resolve("preview/replay"))) {
            assertThat(ofPreview.client().partitionCount("p-a-all-changelog")).isEqualTo(4);
        }
    }

    @Test
    void effectsNeedAPermission() throws Exception {
        process(concatenation(), "a", 1);
        List<String> called = new CopyOnWriteArrayList<>();
        PipelineBuilder calling = pipeline(builder -> in(builder).foreach((key, value) -> called.add(key)));

        assertThatThrownBy(() -> preview(calling)).hasMessageContainingAll("app.a: foreach", "would be called again");
        assertThat(called).isEmpty();
        assertThat(preview(calling, new PreviewOptions().allow("app.a")).notes())
                .singleElement()
                .asString()
                .startsWith("allowed app.a");
        assertThat(called).hasSize(KEYS);
    }

    @Test
    void allowedCallsAreMadeAgain() throws Exception {
        PipelineBuilder calling = pipeline(builder -> in(builder)
                .<String>mapAsync((key, value, call) -> CompletableFuture.completedFuture(value), Async.unordered())
                .to("out"));
        process(calling, "a", 1);

        Preview preview = preview(calling, new PreviewOptions().allow("app.a"));

        assertThat(preview.topic("out").counts().same()).isEqualTo(KEYS);
        assertThat(preview.hasDifferences()).isFalse();
    }

    @Test
    void theSkipsOfTheLiveVersionApplyAndOtherFailuresAreReported() throws Exception {
        Function<String, PipelineBuilder> failingAt =
                bad -> pipeline(builder -> concat(in(builder).peek((key, value) -> {
                    if (key.matches(bad)) {
                        throw new IllegalArgumentException("a bad key");
                    }
                })));
        process(failingAt.apply("k3").set("skip", "a bad key"), "a", 1);

        assertThat(preview(failingAt.apply("k3")).topic("out").counts()).isEqualTo(same(KEYS - 1));
        assertThatThrownBy(() -> preview(failingAt.apply("k[35]")))
                .hasMessageContainingAll("the candidate has failed", "offset 5", "a bad key");
        Preview skipping = preview(failingAt.apply("k[35]").set("skip", "a bad key"));
        assertThat(skipping.topic("out").examples())
                .singleElement()
                .extracting(Preview.Change::key)
                .isEqualTo("k5");
        assertThatThrownBy(() -> preview(failingAt.apply("k[35]"))).hasMessageContaining("the candidate has failed");
    }

    @Test
    @Tag("soak")
    void theReportSaysWhyUnchangedCodeDiffers() throws Exception {
        process(concatenation(), "a", 1);
        process(inUpperCase(), "b", 2);
        assertThat(preview(inUpperCase()).toString())
                .contains("k0  aB -> AB")
                .containsPattern("note: the live results of app.a before \\S+ are from an earlier version");
    }

    @Test
    void aStoppedVersionWithRecordsBetweenItsApplicationsIsAnObstacle() throws Exception {
        Supplier<PipelineBuilder> first = () -> pipeline(builder -> in(builder).to("between"));
        PipelineBuilder both = first.get().application("b", builder -> concat(builder.stream("between")));
        process(both, "a", 1);
        process(first.get(), "b", 2);

        assertThatThrownBy(() -> preview(both))
                .hasMessageContaining("topic.between: the live application p-b has yet to process");
        assertThat(preview(both, new PreviewOptions().allow("topic.between"))
                        .topic("out")
                        .counts()
                        .changed())
                .isEqualTo(KEYS);
    }

    @Test
    void aWrongLogOrDirectoryIsRefused() throws Exception {
        assertThatThrownBy(() -> preview(concatenation())).hasMessageContaining("pipeline p has not run on this log");
        process(concatenation(), "a", 1);
        assertThatThrownBy(() ->
                        preview(pipeline(builder -> builder.stream("other").to("out"))))
                .hasMessageContaining("the live log has no topic other");

        Path own =
                Files.writeString(Files.createDirectory(temp.resolve("preview")).resolve("notes.txt"), "mine");

        assertThatThrownBy(() -> preview(concatenation()))
                .hasMessageContaining("has files that are not those of a preview");
        assertThat(own).hasContent("mine");
    }
}
