package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.state.KeyValueStore;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code mapAsync} in an application, with a service that answers late and out of order. */
class AsyncAppIT {
    private static final Serde<String> STRING = Serdes.String();
    private static final int RECORDS = 3_000;
    private static final int KEYS = 20;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path temp;

    private final ScheduledExecutorService service = Executors.newScheduledThreadPool(2);
    private final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicInteger mostInFlight = new AtomicInteger();

    @AfterEach
    void stopService() {
        service.shutdownNow();
    }

    /** Answers after up to three milliseconds. */
    private CompletableFuture<String> ask(String value) {
        mostInFlight.accumulateAndGet(inFlight.incrementAndGet(), Math::max);
        CompletableFuture<String> answer = new CompletableFuture<>();
        service.schedule(
                () -> {
                    inFlight.decrementAndGet();
                    answer.complete(value + "!");
                },
                Math.floorMod(value.hashCode(), 3_000),
                TimeUnit.MICROSECONDS);
        return answer;
    }

    private StreamsConfig config() {
        return StreamsConfig.of("ask").with("state.dir", temp.resolve("state")).with("commit.interval.ms", 50);
    }

    private static Splashdam withTopics(Splashdam splashdam, int partitions) {
        splashdam.client().createTopicIfAbsent("in", partitions, Map.of());
        splashdam.client().createTopicIfAbsent("out", partitions, Map.of());
        return splashdam;
    }

    private static void write(Lines lines, int records) {
        for (int i = 0; i < records; i++) {
            lines.writeByKey("in", "k" + i % KEYS, i + " of k" + i % KEYS);
        }
    }

    private List<String> run(int partitions, Async how) throws InterruptedException {
        return run(partitions, how, RECORDS);
    }

    private List<String> run(int partitions, Async how, int records) throws InterruptedException {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(STRING, STRING))
                .mapAsync((key, value, call) -> ask(value), how)
                .to("out", Produced.with(STRING, STRING));
        try (Splashdam splashdam = withTopics(Splashdam.inMemory(), partitions);
                KafkaStreams app = new KafkaStreams(builder.build(), config(), Embedded.on(splashdam))) {
            Lines lines = new Lines(Broker.of(splashdam).client());
            write(lines, records);
            app.start();
            assertThat(app.awaitCaughtUp(PATIENCE)).as("caught up").isTrue();
            return lines.values("out");
        }
    }

    private static List<String> expected() {
        return expected(RECORDS);
    }

    private static List<String> expected(int records) {
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < records; i++) {
            expected.add(i + " of k" + i % KEYS + "!");
        }
        return expected;
    }

    private static Map<String, List<String>> byKey(List<String> values) {
        Map<String, List<String>> byKey = new TreeMap<>();
        values.forEach(value -> byKey.computeIfAbsent(value.split(" ")[2], any -> new ArrayList<>())
                .add(value));
        return byKey;
    }

    @Test
    void inFullOrderItIsMapValues() throws Exception {
        assertThat(run(1, Async.ordered().withMaxInFlight(64))).isEqualTo(expected());
        assertThat(mostInFlight.get()).isBetween(2, 64);
    }

    @Test
    void valuesOfEachKeyKeepTheirOrder() throws Exception {
        List<String> found = run(3, Async.perKey().withMaxInFlight(16));

        assertThat(byKey(found)).isEqualTo(byKey(expected()));
        assertThat(mostInFlight.get()).as("of three tasks").isBetween(2, 3 * 16);
    }

    @Test
    void withoutOrderNothingIsLostOrDoubled() throws Exception {
        assertThat(run(2, Async.unordered().withMaxInFlight(500))).containsExactlyInAnyOrderElementsOf(expected());
    }

    @Test
    void oneAtATimeIsOneAtATime() throws Exception {
        assertThat(run(1, Async.unordered().withMaxInFlight(1), 300)).isEqualTo(expected(300));
        assertThat(mostInFlight.get()).isEqualTo(1);
    }

    @Test
    void delayedRecordsStayInTheirStoreWhileTheCallsAreAtTheirLimit() throws Exception {
        AtomicInteger released = new AtomicInteger();
        AtomicInteger mostReleased = new AtomicInteger();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(STRING, STRING))
                .delayUntil((key, value) -> Instant.now().plusMillis(100), Held.with(STRING, STRING))
                .peek((key, value) -> mostReleased.accumulateAndGet(released.incrementAndGet(), Math::max))
                .mapAsync((key, value, call) -> ask(key), Async.unordered().withMaxInFlight(4))
                .peek((key, value) -> released.decrementAndGet())
                .to("out", Produced.with(STRING, STRING));
        try (Splashdam splashdam = withTopics(Splashdam.inMemory(), 1);
                KafkaStreams app = new KafkaStreams(builder.build(), config(), Embedded.on(splashdam))) {
            Lines lines = new Lines(Broker.of(splashdam).client());
            lines.writeKeys("in", 300);

            app.start();

            Rig.eventually(() -> assertThat(lines.values("out")).hasSize(300));
        }
        assertThat(mostInFlight).hasValueLessThanOrEqualTo(4);
        // Four more may wait for a call, and each round of the thread releases at least one.
        assertThat(mostReleased).hasValueLessThan(50);
    }

    @Test
    void tablesBeforeAndBehindItAreWhole() throws Exception {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> counted = builder.stream("in", Consumed.with(STRING, STRING))
                .groupByKey()
                .count(Materialized.<String, Long, KeyValueStore<String, Long>>as("before")
                        .withKeySerde(STRING)
                        .withValueSerde(Serdes.Long()))
                .toStream()
                .mapAsync((key, count, call) -> ask(Long.toString(count)));
        counted.selectKey((key, count) -> "all")
                .toTable(Materialized.<String, String, KeyValueStore<String, String>>as("behind")
                        .withKeySerde(STRING)
                        .withValueSerde(STRING));
        counted.to("out", Produced.with(STRING, STRING));
        try (Splashdam splashdam = withTopics(Splashdam.inMemory(), 2);
                KafkaStreams app = new KafkaStreams(builder.build(), config(), Embedded.on(splashdam))) {
            write(new Lines(Broker.of(splashdam).client()), RECORDS);
            app.start();
            assertThat(app.awaitCaughtUp(PATIENCE)).as("caught up").isTrue();

            assertThat(app.<String, Long>store("before").get("k1")).isEqualTo(RECORDS / KEYS);
            assertThat(app.<String, String>store("behind").get("all")).endsWith("!");
            assertThat(new Lines(Broker.of(splashdam).client()).values("out")).contains(RECORDS / KEYS + "!");
        }
    }

    @Test
    void threadAnswersQuestionsAndEndsWhileTheServiceIsSilent() throws Exception {
        CompletableFuture<String> answer = new CompletableFuture<>();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(STRING, STRING))
                .mapAsync(
                        (key, value, call) -> {
                            inFlight.incrementAndGet();
                            return answer;
                        },
                        Async.unordered().withMaxInFlight(10).withTimeout(Duration.ofMinutes(5)))
                .to("out", Produced.with(STRING, STRING));
        try (Splashdam splashdam = withTopics(Splashdam.inMemory(), 1);
                KafkaStreams app = new KafkaStreams(builder.build(), config(), Embedded.on(splashdam))) {
            Lines lines = new Lines(Broker.of(splashdam).client());
            write(lines, RECORDS);
            app.start();
            await().atMost(PATIENCE).until(() -> inFlight.get() == 10);

            assertThat(app.droppedRecords()).isEmpty();
            assertThat(lines.records("out")).isZero();
            assertThat(inFlight.get()).as("no more begin").isEqualTo(10);
            answer.complete("late");
            assertThat(app.awaitCaughtUp(PATIENCE)).as("caught up").isTrue();
            assertThat(lines.values("out")).hasSize(RECORDS).containsOnly("late");
        }
    }

    @Test
    void endingWaitsForWhatIsInFlight() {
        CompletableFuture<String> answer = new CompletableFuture<>();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(STRING, STRING))
                .mapAsync((key, value, call) -> {
                    inFlight.incrementAndGet();
                    return answer;
                })
                .to("out", Produced.with(STRING, STRING));
        try (Splashdam splashdam = withTopics(Splashdam.inMemory(), 1);
                KafkaStreams app = new KafkaStreams(builder.build(), config(), Embedded.on(splashdam))) {
            Lines lines = new Lines(Broker.of(splashdam).client());
            lines.writeByKey("in", "k", "v");
            app.start();
            await().atMost(PATIENCE).until(() -> inFlight.get() == 1);
            service.schedule(() -> answer.complete("in time"), 50, TimeUnit.MILLISECONDS);

            assertThat(app.close(PATIENCE)).isTrue();
            assertThat(app.state()).isEqualTo(State.NOT_RUNNING);
            assertThat(lines.values("out")).containsExactly("in time");
        }
    }

    @Test
    void killsLoseNoAnswerAndDoubleNone() throws Exception {
        killAndRead(1, 7);
    }

    @Test
    @Tag("soak")
    void manyKillsLoseNoAnswerAndDoubleNone() throws Exception {
        killAndRead(Soak.size(20, 3), System.nanoTime());
    }

    private void killAndRead(int rounds, long seed) throws Exception {
        Random random = new Random(seed);
        for (int round = 0; round < rounds; round++) {
            Process child = start(random.nextLong());
            try {
                assertThat(child.inputReader(StandardCharsets.UTF_8).readLine())
                        .as("round %d, seed %d: the child started", round, seed)
                        .isNotNull();
                assertThat(child.waitFor(100 + random.nextInt(800), TimeUnit.MILLISECONDS))
                        .as("round %d, seed %d: the child ended by itself", round, seed)
                        .isFalse();
            } finally {
                child.destroyForcibly().waitFor();
            }
        }
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"));
                KafkaStreams app = new KafkaStreams(asking(), config(), Embedded.on(splashdam))) {
            app.start();
            assertThat(app.awaitCaughtUp(PATIENCE)).as("caught up").isTrue();
            Lines lines = new Lines(Broker.of(splashdam).client());
            List<String> written =
                    lines.values("in").stream().map(value -> value + "!").toList();
            assertThat(written).as("seed %d", seed).isNotEmpty();
            assertThat(byKey(lines.values("out"))).as("seed %d", seed).isEqualTo(byKey(written));
            System.out.printf(
                    "mapAsync: %d rounds, seed %d, %d records, each once and in order%n", rounds, seed, written.size());
        }
    }

    /** A service in the process itself, so that it is killed, too. */
    private static Topology asking() {
        ScheduledExecutorService service = Executors.newScheduledThreadPool(1, work -> {
            Thread thread = new Thread(work, "service");
            thread.setDaemon(true);
            return thread;
        });
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(STRING, STRING))
                .mapAsync(
                        (key, value, call) -> {
                            CompletableFuture<String> answer = new CompletableFuture<>();
                            service.schedule(
                                    () -> answer.complete(value + "!"),
                                    Math.floorMod(value.hashCode(), 5_000),
                                    TimeUnit.MICROSECONDS);
                            return answer;
                        },
                        Async.perKey().withMaxInFlight(50))
                .to("out", Produced.with(STRING, STRING));
        return builder.build();
    }

    private Process start(long seed) throws Exception {
        return new ProcessBuilder(JavaCommand.of(Child.class, temp, seed))
                .redirectError(new File(temp.toFile(), "child.err"))
                .start();
    }

    /** The process that is killed: writes records and asks about them until then. */
    static final class Child {
        private Child() {}

        public static void main(String[] args) {
            Path temp = Path.of(args[0]);
            Random random = new Random(Long.parseLong(args[1]));
            Splashdam splashdam = withTopics(Splashdam.open(temp.resolve("data")), 2);
            StreamsConfig config = StreamsConfig.of("ask")
                    .with("state.dir", temp.resolve("state"))
                    .with("commit.interval.ms", 20);
            KafkaStreams app = new KafkaStreams(asking(), config, Embedded.on(splashdam));
            app.setStateListener((to, from) -> {
                if (to == KafkaStreams.State.PENDING_ERROR) {
                    Runtime.getRuntime().halt(3);
                }
            });
            app.start();
            System.out.println("started");
            Lines lines = new Lines(Broker.of(splashdam).client());
            while (true) {
                String key = "k" + random.nextInt(KEYS);
                lines.writeByKey("in", key, random.nextInt() + " of " + key);
            }
        }
    }
}
