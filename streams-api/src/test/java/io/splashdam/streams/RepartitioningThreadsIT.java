package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.serde.ConfiguredSerde;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a stateless stage and a repartitioning with three threads. Unless an exchange is set, they get the packed one. */
class RepartitioningThreadsIT {
    private static final int PARTITIONS = 3;

    @TempDir
    Path temp;

    private Splashdam splashdam = Splashdam.inMemory();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    @BeforeEach
    void createTopics() {
        splashdam.client().createTopicIfAbsent("numbers", PARTITIONS, Map.of());
        splashdam.client().createTopicIfAbsent("counted", PARTITIONS, Map.of());
    }

    @AfterEach
    void closeBroker() {
        splashdam.close();
    }

    @Test
    void recordsOfATaskAreProcessedOneAtATimeAndArriveInOrder() {
        int records = 20_000;
        write(records);
        AtomicIntegerArray running = new AtomicIntegerArray(PARTITIONS);
        AtomicInteger violations = new AtomicInteger();
        Map<String, Integer> next = new ConcurrentHashMap<>();
        Function<String, List<String>> mapper = value -> {
            int partition = Integer.parseInt(keyOf(value));
            violations.addAndGet(running.getAndIncrement(partition));
            running.decrementAndGet(partition);
            return List.of(value);
        };
        BiConsumer<String, String> downstream = (key, value) ->
                violations.addAndGet(value.equals(key + " " + (next.merge(key, 1, Integer::sum) - 1)) ? 0 : 1);

        try (KafkaStreams app = start(mapper, downstream, config())) {
            awaitCounts(records);
            assertThat(app.failure()).isNull();
        }

        assertThat(violations).hasValue(0);
        assertThat(threads)
                .extracting(Thread::getName)
                .containsExactlyInAnyOrder(
                        "counter-StreamThread-1", "counter-StreamThread-2", "counter-StreamThread-3");
    }

    @Test
    void oneRecordMayHaveManyResults() {
        write(2);
        try (KafkaStreams app = start(value -> Collections.nCopies(100_000, value), (key, value) -> {}, config())) {
            awaitCounts(200_000);
            assertThat(app.failure()).isNull();
        }
    }

    @Test
    void failureNamesItsRecordAndTheNextRunContinuesExactly() {
        write(10_000);
        Function<String, List<String>> failing = value -> {
            if (value.equals("1 7000")) {
                throw new IllegalArgumentException("not this one");
            }
            return Collections.nCopies(30, value);
        };
        try (KafkaStreams app = start(failing, (key, value) -> {}, config().with("commit.interval.ms", 1))) {
            soon().until(() -> app.failure() != null);
            assertThat(app.failure()).hasMessageContainingAll("numbers, partition 1, offset 7000", "not this one");
        }

        try (KafkaStreams app = start(value -> Collections.nCopies(30, value), (key, value) -> {}, config())) {
            awaitCounts(300_000);
            assertThat(app.failure()).isNull();
        }
    }

    @Test
    void closingCommitsEveryRecordThatALocalExchangeHasSeen() {
        write(30_000);
        AtomicInteger seen = new AtomicInteger();
        CompletableFuture<Boolean> isFirstSeen = new CompletableFuture<>();
        Function<String, List<String>> mapper = value -> {
            seen.incrementAndGet();
            isFirstSeen.complete(true);
            return List.of(value);
        };
        try (KafkaStreams app = start(mapper, (key, value) -> {}, config().with("exchange", "local"))) {
            isFirstSeen.join();
            assertThat(app.failure()).isNull();
        }

        assertThat(committedInputs()).isEqualTo(seen.get());
        assertThat(counts().values().stream().mapToLong(Long::longValue).sum()).isEqualTo(seen.get());
    }

    @Test
    void resultsThatWaitForAsynchronousCallsMayExceedOneTransaction() {
        useSmallTransactions();
        write(7_000);
        Executor later = CompletableFuture.delayedExecutor(3, TimeUnit.MILLISECONDS, Runnable::run);

        enlargeAll(
                21_000,
                stream -> stream.mapAsync(
                        (key, value, context) -> CompletableFuture.supplyAsync(() -> value, later), Async.unordered()));
    }

    @Test
    void resultsBeforeALargeBatchMayExceedOneTransaction() {
        useSmallTransactions();
        Lines lines = new Lines(Broker.of(splashdam).client());
        for (int batch = 0; batch < 10; batch++) {
            lines.write("numbers", 0, Collections.nCopies(1_100, "0 000").toArray(String[]::new));
        }
        for (int batch = 0; batch < 10; batch++) {
            lines.write("numbers", 0, "0".repeat(batch == 7 ? 900_000 : 1_000_000));
        }

        enlargeAll(11_010, stream -> stream);
    }

    /** Runs a topology that writes each short value thirty times as long, until this number of inputs is committed. */
    private void enlargeAll(long inputs, UnaryOperator<KStream<String, String>> downstream) {
        StreamsBuilder builder = new StreamsBuilder();
        downstream
                .apply(builder.stream("numbers", Consumed.with(Serdes.String(), Serdes.String()))
                        .filter((key, value) -> value.length() < 100)
                        .selectKey((key, value) -> "key")
                        .repartition(Repartitioned.with(Serdes.String(), Serdes.String())))
                .mapValues(value -> value.repeat(30))
                .to("counted", Produced.with(Serdes.String(), Serdes.String()));
        try (var app = new KafkaStreams(
                builder.build(),
                config().with("exchange", "local").with("statestore.cache.max.bytes", 0),
                Embedded.on(splashdam))) {
            app.start();
            soon().until(() -> app.failure() != null || committedInputs() == inputs);
            assertThat(app.failure()).isNull();
        }
    }

    @Test
    void functionMayQueryAStore() {
        AtomicReference<KafkaStreams> started = new AtomicReference<>();
        Function<String, List<String>> querying = value -> {
            Long none = started.get().<String, Long>store("counts").get("no such key");
            return none == null ? List.of(value) : List.of();
        };
        try (KafkaStreams app = start(querying, (key, value) -> {}, config())) {
            started.set(app);
            soon().until(() -> app.state() == State.RUNNING);
            write(5);
            awaitCounts(5);
        }
    }

    @Test
    void functionDoesNotWaitForItselfWhenItClosesTheApplication() {
        CompletableFuture<KafkaStreams> started = new CompletableFuture<>();
        CompletableFuture<Boolean> hasEnded = new CompletableFuture<>();
        Function<String, List<String>> closing = value -> {
            hasEnded.complete(started.join().close(Duration.ofMinutes(1)));
            return List.of(value);
        };
        write(1);
        try (KafkaStreams app = start(closing, (key, value) -> {}, config())) {
            started.complete(app);
            soon().until(() -> app.state() == State.NOT_RUNNING);
        }
        assertThat(hasEnded).isCompletedWithValue(false);
    }

    @Test
    void instanceOfADefaultSerdeIsNotSharedBetweenStages() {
        AtomicInteger shared = new AtomicInteger();
        Serde<String> serde = new ConfiguredSerde<>(() -> {
            AtomicBoolean hasWritten = new AtomicBoolean();
            return Serdes.serdeFrom(
                    (topic, text) -> {
                        hasWritten.set(true);
                        return text.getBytes(StandardCharsets.UTF_8);
                    },
                    (topic, bytes) -> {
                        shared.addAndGet(hasWritten.get() ? 1 : 0);
                        return new String(bytes, StandardCharsets.UTF_8);
                    });
        });
        AtomicInteger received = new AtomicInteger();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("numbers", Consumed.with(Serdes.String(), Serdes.String()))
                .map((key, value) -> KeyValue.pair(keyOf(value), value))
                .repartition()
                .foreach((key, value) -> received.incrementAndGet());
        write(1);
        try (KafkaStreams app = new KafkaStreams(
                builder.build(),
                config().with("default.key.serde", serde).with("default.value.serde", serde),
                Embedded.on(splashdam))) {
            app.start();
            soon().until(() -> received.get() == PARTITIONS);
        }
        assertThat(shared).hasValue(0);
    }

    @Test
    void localExchangeKeepsAllTasksOnOneThread() {
        write(1);
        try (KafkaStreams app = start(List::of, (key, value) -> {}, config().with("exchange", "local"))) {
            awaitCounts(1);
            assertThat(app.failure()).isNull();
        }
        assertThat(threads).extracting(Thread::getName).containsExactly("counter-StreamThread-1");
    }

    private void useSmallTransactions() {
        splashdam.close();
        splashdam = Splashdam.inMemory(Map.of("uncommitted.max.bytes", "1000000"));
        createTopics();
    }

    private long committedInputs() {
        return Broker.of(splashdam).client().groupOffsets().committed("counter").join().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private StreamsConfig config() {
        return StreamsConfig.of("counter")
                .with("state.dir", temp)
                .with("default.dsl.store", "in_memory")
                .with("num.stream.threads", 3);
    }

    private KafkaStreams start(
            Function<String, List<String>> mapper, BiConsumer<String, String> downstream, StreamsConfig config) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("numbers", Consumed.with(Serdes.String(), Serdes.String()))
                .peek((key, value) -> threads.add(Thread.currentThread()))
                .flatMapValues(value -> mapper.apply(value))
                .selectKey((key, value) -> keyOf(value))
                .repartition(Repartitioned.with(Serdes.String(), Serdes.String()))
                .peek(downstream::accept)
                .groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("counts"))
                .toStream()
                .to("counted", Produced.with(Serdes.String(), Serdes.Long()));
        KafkaStreams app = new KafkaStreams(builder.build(), config, Embedded.on(splashdam));
        app.start();
        return app;
    }

    private static String keyOf(String value) {
        return value.substring(0, 1);
    }

    /** Writes records to each partition. A value consists of the partition and the offset. */
    private void write(int records) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            for (int first = 0; first < records; first += 1000) {
                BatchBuilder batch = new BatchBuilder();
                batch.begin(ByteBuffer.allocate(1024));
                for (int offset = first; offset < Math.min(records, first + 1000); offset++) {
                    batch.append(5L, null, (partition + " " + offset).getBytes(StandardCharsets.UTF_8));
                }
                Broker.of(splashdam).client().append("numbers", partition, batch.build());
            }
        }
    }

    private Map<String, Long> counts() {
        return new Lines(Broker.of(splashdam).client()).readCounts("counted");
    }

    private void awaitCounts(long each) {
        soon().untilAsserted(() -> assertThat(counts()).isEqualTo(Map.of("0", each, "1", each, "2", each)));
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofSeconds(25));
    }
}
