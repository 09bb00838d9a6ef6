package io.splashdam.pipeline.internal.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.Soak;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.Preview;
import io.splashdam.pipeline.PreviewOptions;
import io.splashdam.pipeline.internal.recalculate.Chain;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.pattern.Pattern;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Previews random pipelines with their own code, while they serve a producer. Even seeds run embedded, and odd ones over TCP.
 * {@code -Dpreview.first=N -Dpreview.seeds=1} repeats a seed.
 */
class RandomPreviewIT {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Duration WINDOW = Duration.ofMillis(200);
    private static final int KEYS = 40;
    private static final int KINDS = 10;
    private static final int OUTPUTS = 3;

    /** A seed often waits for its live version. */
    private static final int SEEDS_AT_ONCE = 4;

    @TempDir
    Path temp;

    @Test
    @Tag("soak")
    @Timeout(120)
    void unchangedCodeHasNoDifference() throws Exception {
        check(LongStream.of(0, 2));
    }

    @Test
    @Tag("soak")
    @Timeout(3600)
    void unchangedCodeHasNoDifferenceWithManySeeds() throws Exception {
        long first = Long.getLong("preview.first", 3);
        check(LongStream.range(first, first + Integer.getInteger("preview.seeds", Soak.size(100))));
    }

    private void check(LongStream seeds) throws Exception {
        List<Future<?>> checks = new ArrayList<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(SEEDS_AT_ONCE)) {
            seeds.forEach(seed -> checks.add(pool.submit(() -> check(seed))));
        }
        assertAll(checks.stream().map(check -> check::get));
    }

    private Void check(long seed) throws Exception {
        Path folder = temp.resolve("seed-" + seed);
        try (Splashdam broker = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"));
                var load = new Load(broker, new Random(seed))) {
            String bootstrap = seed % 2 == 0 ? null : broker.listen(0);
            Supplier<Pipeline> version = () -> pipeline(seed)
                    .set("state.dir", folder.resolve("state"))
                    .build(bootstrap == null ? Embedded.on(broker) : LogConnection.to(bootstrap, Map.of()));
            try (Pipeline live = version.get()) {
                live.serve();
                load.start();
                long history = load.written.get();
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> load.written.get() > history + 2 * KEYS
                                && live.summary().application("a").read() > history + KEYS);
                for (int round = 0; round < 2; round++) {
                    awaitFurtherResults(Embedded.on(broker).unwrap(LogClient.class));
                    try (Pipeline candidate = version.get()) {
                        Preview preview = candidate.preview(new PreviewOptions().directory(folder.resolve("preview")));

                        String seen = "seed %d, round %d, kinds %s:%n%s".formatted(seed, round, kinds(seed), preview);
                        assertThat(preview.hasDifferences()).as(seen).isFalse();
                        assertThat(preview.notes())
                                .as(seen)
                                .allMatch(note -> note.contains("results are not compared")
                                        || note.contains("continues an earlier one"));
                        assertThat(preview.isCatchUp()).as(seen).isEqualTo(round > 0);
                        assertThat(preview.replayed()).as(seen).isPositive();
                        assertThat(preview.topics())
                                .as(seen)
                                .allMatch(topic -> topic.counts().same() > 0);
                    }
                }
            }
        }
        return null;
    }

    /** The first windows close only after the wait for late records, and each preview should have further results to compare. */
    private static void awaitFurtherResults(LogClient log) {
        Map<String, Long> before = new HashMap<>();
        log.topics().stream()
                .filter(topic -> topic.matches("out-.|last"))
                .forEach(topic -> before.put(topic, Results.sum(Chain.ends(log, topic))));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> before.entrySet().stream()
                        .allMatch(each -> Results.sum(Chain.ends(log, each.getKey())) > each.getValue()));
    }

    /** The seeds go through all kinds. */
    private static List<Integer> kinds(long seed) {
        return List.of((int) (seed / 2 % KINDS), (int) (seed + 4) % KINDS, new SplittableRandom(seed).nextInt(KINDS));
    }

    private static PipelineBuilder pipeline(long seed) {
        var random = new SplittableRandom(seed);
        boolean isChained = random.nextInt(3) == 0;
        int threads = 1 + random.nextInt(2);
        List<Integer> kinds = kinds(seed);
        PipelineBuilder pipeline = Pipeline.builder("p" + seed)
                .set("default.key.serde", TEXT)
                .set("default.value.serde", TEXT)
                .set("default.dsl.store", "in_memory")
                .set("num.stream.threads", threads)
                .set("commit.interval.ms", 250)
                .set("late.records.wait.ms", seed <= 2 ? 1_000 : -1)
                .application("a", builder -> {
                    KStream<String, String> orders = builder.stream("orders");
                    KStream<String, String> payments = builder.stream("payments");
                    KTable<String, String> rates = builder.table("rates");
                    for (int i = 0; i < OUTPUTS; i++) {
                        KStream<String, String> input = random.nextBoolean()
                                ? orders
                                : orders.selectKey((key, value) -> "k" + Integer.parseInt(value) % KEYS);
                        results(
                                        kinds.get(i),
                                        random.nextBoolean() ? input : input.join(rates, String::concat),
                                        payments)
                                .to("out-" + i);
                    }
                    if (isChained) {
                        orders.filter((key, value) -> !value.endsWith("7")).to("between");
                    }
                });
        return isChained
                ? pipeline.application(
                        "b",
                        builder -> results(random.nextInt(4), builder.stream("between"), null)
                                .to("last"))
                : pipeline;
    }

    private static KStream<String, String> results(
            int kind, KStream<String, String> orders, KStream<String, String> payments) {
        var windows = TimeWindows.ofSizeWithNoGrace(WINDOW);
        var onlyFinal = Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded());
        return switch (kind) {
            case 0 -> texts(orders.groupByKey().windowedBy(windows).count().suppress(onlyFinal));
            case 1 ->
                orders.groupByKey()
                        .reduce((sum, value) -> String.valueOf((sum + value).hashCode()))
                        .toStream();
            case 2 -> orders.groupByKey().silentFor(WINDOW);
            case 3 ->
                texts(orders.groupByKey()
                        .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(WINDOW))
                        .count()
                        .suppress(onlyFinal));
            case 4 -> orders.groupByKey().notFollowedBy(payments.groupByKey(), WINDOW);
            case 5 ->
                orders.leftJoin(
                        payments,
                        (order, payment) -> order + "/" + payment,
                        JoinWindows.ofTimeDifferenceWithNoGrace(WINDOW));
            case 6 ->
                orders.join(
                        payments,
                        (order, payment) -> order + "/" + payment,
                        JoinWindows.ofTimeDifferenceWithNoGrace(WINDOW));
            case 7 ->
                orders.groupByKey()
                        .windowedBy(windows)
                        .count()
                        .toStream()
                        .filter((window, count) -> count >= 2)
                        .map((window, count) ->
                                KeyValue.pair(window.key(), window.window().start() + ":" + count));
            case 8 ->
                orders.groupByKey()
                        .match(
                                Pattern.<String>begin("first", value -> !value.startsWith("9"))
                                        .followedBy("second", value -> !value.startsWith("8"))
                                        .within(WINDOW.multipliedBy(3)),
                                match -> String.join("/", match.all()));
            default -> orders.deduplicate((key, value) -> key, WINDOW);
        };
    }

    private static KStream<String, String> texts(KTable<Windowed<String>, Long> counts) {
        return counts.toStream()
                .map((window, count) ->
                        KeyValue.pair(window.key(), window.window().start() + ":" + count));
    }

    /** Writes the rates, the orders and payments of the last ten seconds, and then 150 further ones a second. */
    private static final class Load implements AutoCloseable {
        private static final long INTERVAL_MS = 20;

        final AtomicLong written = new AtomicLong();
        private final Random random;
        private final TopicWriter<String, String> orders;
        private final TopicWriter<String, String> payments;
        private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        private long timeMs = System.currentTimeMillis() - 10_000;

        Load(Splashdam broker, Random random) {
            this.random = random;
            int partitions = 1 + random.nextInt(3);
            List.of("orders", "payments", "rates")
                    .forEach(topic -> broker.client().createTopic(topic, partitions, Map.of()));
            try (var rates = TopicWriter.of(broker, "rates", TEXT, TEXT)) {
                IntStream.range(0, KEYS).forEach(key -> rates.write("k" + key, "0" + key, timeMs));
            }
            this.orders = TopicWriter.of(broker, "orders", TEXT, TEXT);
            this.payments = TopicWriter.of(broker, "payments", TEXT, TEXT);
            while (timeMs + 2 * INTERVAL_MS < System.currentTimeMillis()) {
                write(timeMs + INTERVAL_MS);
            }
        }

        void start() {
            var _ = timer.scheduleWithFixedDelay(
                    () -> write(Math.max(timeMs + 1, System.currentTimeMillis())),
                    0,
                    INTERVAL_MS,
                    TimeUnit.MILLISECONDS);
        }

        private void write(long nextMs) {
            for (int i = 0; i < 3; i++) {
                timeMs = nextMs + i;
                var writer = random.nextInt(3) == 0 ? payments : orders;
                writer.write("k" + random.nextInt(KEYS), String.valueOf(random.nextInt(1_000)), timeMs)
                        .join();
                written.incrementAndGet();
            }
        }

        @Override
        public void close() {
            timer.close();
            orders.close();
            payments.close();
        }
    }
}
