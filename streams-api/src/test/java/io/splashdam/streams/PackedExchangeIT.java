package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static io.splashdam.streams.Rig.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.Record;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows and watermarks pass repartition topics in blocks. */
class PackedExchangeIT {
    @TempDir
    Path temp;

    private Rig rig;

    @BeforeEach
    void open() {
        rig = new Rig(temp);
        rig.client.createTopic("times", 2, Map.of());
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void rowsKeepAllTheirPartsAndTheirOrder() throws Exception {
        Random random = new Random(1);
        List<Record<String, String>> rows = IntStream.range(0, 3000)
                .mapToObj(i -> new Record<>(
                        String.valueOf(text(random)), text(random), random.nextLong(Long.MAX_VALUE), headers(random)))
                .toList();
        List<Record<String, String>> received = new CopyOnWriteArrayList<>();
        rig.lines.write("in", 0, "go");
        catchUp(rig.start(
                Mode.MEMBER,
                builder -> builder.stream("in")
                        .process(() -> new ContextualProcessor<Object, Object, String, String>() {
                            @Override
                            public void process(Record<Object, Object> record) {
                                rows.forEach(context()::forward);
                            }
                        })
                        .repartition(Repartitioned.as("rows"))
                        .process(() -> received::add),
                "topic.max.message.bytes",
                9000));
        assertThat(received).isEqualTo(rows);
        assertThat(rig.lines.records("app-rows-repartition")).isLessThan(rows.size() / 10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void blocksAreCompressedUnlessTheUserChoosesTheCompression(boolean hasChosen) throws Exception {
        List<String> rows = IntStream.range(0, 1_000)
                .mapToObj(i -> i + " is followed by the same long text as all other numbers")
                .toList();
        rig.lines.write("in", 0, "go");
        Object[] settings = hasChosen ? new Object[] {"producer.compression.type", "none"} : new Object[0];
        catchUp(rig.start(
                Mode.MEMBER,
                builder -> builder.stream("in")
                        .flatMapValues(go -> rows)
                        .selectKey((key, row) -> "k")
                        .repartition(Repartitioned.as("rows"))
                        .to("out"),
                settings));

        assertThat(rig.lines.values("out")).isEqualTo(rows);
        assertThat(rig.lines.valueBytes("app-rows-repartition"))
                .isBetween(hasChosen ? 55_000L : 1L, hasChosen ? 100_000L : 20_000L);
    }

    private static String text(Random random) {
        int kind = random.nextInt(200);
        return kind < 20 ? null : "é".repeat(kind == 20 ? 2000 : random.nextInt(4));
    }

    private static RecordHeaders headers(Random random) {
        RecordHeaders headers = new RecordHeaders();
        while (random.nextInt(4) == 0) {
            headers.add("ü" + random.nextInt(2), random.nextBoolean() ? null : new byte[random.nextInt(3)]);
        }
        return headers;
    }

    @Test
    void onlyARowThatIsTooLargeIsRefused() throws Exception {
        rig.lines.write("in", 0, "a", "b".repeat(20_000), "c".repeat(40_000), "d");
        KafkaStreams app = rig.start(
                Mode.MEMBER,
                builder -> builder.stream("in")
                        .selectKey((key, value) -> "k")
                        .repartition()
                        .to("out"),
                "topic.max.message.bytes",
                30_000,
                "production.exception.handler",
                "continue");
        catchUp(app);
        assertThat(rig.lines.values("out")).containsExactly("a", "b".repeat(20_000), "d");
        assertThat(app.droppedRecords()).hasSize(1);
    }

    @Test
    void anUnforeseenRefusalOfARowIsSkippedOrExplained() throws Exception {
        // With compression, only the broker knows which records are too large.
        rig.lines.write("in", 0, "a", new BigInteger(400_000, new Random(1)).toString(32), "c");
        Function<String, KafkaStreams> start = guarantee -> rig.start(
                Mode.MEMBER,
                builder -> builder.stream("in")
                        .selectKey((key, value) -> "k")
                        .repartition()
                        .to("out"),
                "topic.max.message.bytes",
                30_000,
                "compression.type",
                "gzip",
                "production.exception.handler",
                "continue",
                "application.id",
                guarantee,
                "processing.guarantee",
                guarantee);
        KafkaStreams app = start.apply("at_least_once");
        catchUp(app);
        assertThat(rig.lines.values("out")).containsExactly("a", "c");
        assertThat(app.droppedRecords()).hasSize(1);

        assertThat(Rig.failureOf(start.apply("exactly_once_v2")))
                .hasMessageContainingAll("cannot skip a record", "-repartition", "at_least_once");
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void aRestartContinuesInsideABlock(Mode mode) throws Exception {
        rig.lines.writeKeys("in", 100);
        AtomicInteger calls = new AtomicInteger();
        Consumer<StreamsBuilder> topology = builder -> builder.stream("in")
                .repartition()
                .process(() -> new ContextualProcessor<Object, Object, Object, String>() {
                    @Override
                    public void process(Record<Object, Object> record) {
                        // A slow function, so that commits fall between its calls.
                        LockSupport.parkNanos(4_000_000);
                        context().commit();
                        if (calls.incrementAndGet() == 60) {
                            throw new IllegalStateException("once");
                        }
                        context()
                                .forward(record.withValue(record.key() + "@"
                                        + context()
                                                .recordMetadata()
                                                .orElseThrow()
                                                .offset()));
                    }
                })
                .to("out");
        Rig.failureOf(rig.start(mode, topology, "exchange", "packed"));
        assertThat(rig.lines.values("out")).isNotEmpty();
        catchUp(rig.start(mode, topology, "exchange", "packed"));
        List<String> results = rig.lines.values("out");
        assertThat(results)
                .map(each -> each.replaceAll("@.*", ""))
                .isEqualTo(IntStream.range(0, 100).mapToObj(i -> "key-" + i).toList());
        assertThat(results)
                .map(each -> Long.valueOf(each.replaceAll(".*@", "")))
                .isSorted()
                .doesNotHaveDuplicates();
    }

    private static KStream<String, String> times(StreamsBuilder builder, Watermarks watermarks) {
        return builder.stream(
                "times",
                Consumed.with(Serdes.String(), Serdes.String())
                        .withTimestampExtractor((record, before) -> Long.parseLong((String) record.value()))
                        .withWatermarks(watermarks));
    }

    /** Returns {@code START=COUNT} for each closed window. */
    private static KStream<String, String> counts(KStream<String, String> stream, int sizeMs) {
        return stream.groupBy((key, time) -> "all")
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(sizeMs)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count()
                .toStream()
                .map((windowed, count) -> KeyValue.pair("all", windowed.window().start() + "=" + count));
    }

    /** Starts two instances. The first of the result runs the task that counts, and the other one a source. */
    private List<KafkaStreams> startTwo(Consumer<StreamsBuilder> topology) {
        List<KafkaStreams> apps = Stream.of("a", "b")
                .map(name ->
                        rig.start(Mode.MEMBER, topology, "state.dir", temp.resolve(name), "heartbeat.interval.ms", 100))
                .toList();
        eventually(() -> assertThat(apps)
                .allMatch(app -> app.state() == KafkaStreams.State.RUNNING
                        && partitions(app, 0).size() == 1
                        && partitions(app, 1).size() == 1));
        int counting = PartitionHash.partition("all".getBytes(StandardCharsets.UTF_8), 0, 3, 2);
        return partitions(apps.get(0), 1).contains(counting) ? apps : List.of(apps.get(1), apps.get(0));
    }

    private static List<Integer> partitions(KafkaStreams app, int subTopology) {
        return app.metadataForLocalThreads().stream()
                .flatMap(thread -> thread.activeTasks().stream())
                .map(TaskMetadata::taskId)
                .filter(task -> task.subtopology() == subTopology)
                .map(TaskId::partition)
                .toList();
    }

    @Test
    void timeWaitsForAnIdleTaskWhoseSourceHasGrown() throws Exception {

        List<KafkaStreams> apps =
                startTwo(builder -> counts(times(builder, Watermarks.ascending().idleAfter(Duration.ofMillis(50))), 10)
                        .to("out"));
        int running = partitions(apps.get(0), 0).get(0);
        rig.lines.write("times", running, "1", "10");
        eventually(() -> assertThat(rig.lines.values("out")).containsExactly("0=1"));

        apps.get(1).pause();
        rig.lines.write("times", 1 - running, "11", "12");
        rig.lines.write("times", running, "13", "50");
        assertThat(apps.get(0).awaitCaughtUp(Duration.ofSeconds(1))).isFalse();
        apps.get(1).resume();
        eventually(() -> assertThat(rig.lines.values("out")).containsExactly("0=1", "10=4"));
    }

    @Test
    void instancesEndTheirInputTogetherAndALaterRunEndsAgain() throws Exception {
        Consumer<StreamsBuilder> topology = builder ->
                counts(counts(times(builder, Watermarks.ascending()), 10), 100).to("out");
        List<KafkaStreams> apps = startTwo(topology);
        rig.lines.write("times", 0, "1", "15");
        rig.lines.write("times", 1, "2", "25");
        assertThat(apps.get(1).endInput(Duration.ofMillis(500))).isFalse();
        FutureTask<Boolean> other = new FutureTask<>(() -> apps.get(0).endInput(Rig.TIMEOUT));
        new Thread(other).start();
        assertThat(apps.get(1).endInput(Rig.TIMEOUT) && other.get()).isTrue();
        eventually(() -> assertThat(rig.lines.values("out")).containsExactly("0=3"));

        apps.forEach(KafkaStreams::close);
        rig.lines.write("times", 0, "205");
        KafkaStreams later = rig.start(Mode.MEMBER, topology);
        catchUp(later);
        assertThat(later.endInput(Rig.TIMEOUT)).isTrue();
        eventually(() -> assertThat(rig.lines.values("out")).containsExactly("0=3", "200=1"));
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void theSameRunEndsAgainAfterMoreInput(Mode mode) throws Exception {
        KafkaStreams app = rig.start(
                mode,
                builder -> counts(times(builder, Watermarks.ascending()), 10).to("out"));

        for (String time : List.of("1", "21")) {
            rig.lines.write("times", 0, time);
            catchUp(app);
            assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
        }

        eventually(() -> assertThat(rig.lines.values("out")).containsExactly("0=1", "20=1"));
    }

    @Test
    void aJoinWaitsForMatchesAgainAfterTheEnd() throws Exception {
        rig.create("right");
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> builder.<String, String>stream("in")
                        .leftJoin(
                                builder.<String, String>stream("right"),
                                (left, right) -> left + right,
                                JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(10)))
                        .to("out"));
        catchUp(app);
        assertThat(app.endInput(Rig.TIMEOUT)).isTrue();

        rig.lines.writeByKey("in", "k", "a", 100);
        rig.lines.writeByKey("right", "k", "b", 101);
        catchUp(app);

        assertThat(rig.lines.values("out")).containsExactly("ab");
    }

    @Test
    void aTaskWithoutAPartitionOfATopicDoesNotWaitForItsWriters() {
        rig.client.createTopic("wide", 2, Map.of());
        rig.lines.write("times", 0, "1", "10");
        rig.lines.write("times", 1, "2", "10");

        rig.start(Mode.MEMBER, builder -> {
            KStream<String, String> narrow = times(builder, Watermarks.ascending())
                    .selectKey((key, time) -> time)
                    .repartition(Repartitioned.numberOfPartitions(1));
            counts(narrow.merge(builder.stream("wide")), 10).to("out");
        });

        eventually(() -> assertThat(rig.lines.values("out")).containsExactly("0=2"));
    }

    @Test
    void theWallClockClosesWindowsBehindATopic() {
        rig.lines.write("times", 0, "1", "2");
        rig.start(
                Mode.MEMBER,
                builder -> counts(
                                times(
                                        builder,
                                        Watermarks.ascending()
                                                .idleAfter(Duration.ofMillis(50))
                                                .thenByWallClock()),
                                700)
                        .to("out"));
        eventually(() -> assertThat(rig.lines.values("out")).containsExactly("0=2"));
    }

    @Test
    void windowsBehindATopicThatLeadsBackAreRefused() throws Exception {
        Function<UnaryOperator<KStream<String, String>>, Consumer<StreamsBuilder>> merged = other -> builder -> {
            KStream<String, String> times =
                    times(builder, Watermarks.ascending()).selectKey((key, time) -> time);
            counts(times.repartition().merge(other.apply(times)), 10).to("out");
        };
        assertThatThrownBy(() -> rig.start(Mode.MEMBER, merged.apply(same -> same), "exchange", "packed"))
                .hasMessageContainingAll("leads back", "repartition()");
        rig.lines.write("times", 0, "1", "10");
        rig.lines.write("times", 1, "2", "10");
        catchUp(rig.start(Mode.MEMBER, merged.apply(KStream::repartition)));
        eventually(() -> assertThat(rig.lines.values("out")).containsExactly("0=4"));
    }
}
