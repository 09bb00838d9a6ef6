package org.example.dropin;

import static org.apache.kafka.streams.state.QueryableStoreTypes.keyValueStore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;

/**
 * Counts records by key and calls a slow function for them. It measures commits, queries, a rebalance and {@code
 * close}. A time that is missing in the result was not reached.
 */
public final class SlowApplication {
    /** The number of commits that each scenario waits for. */
    public static final int MIN_COMMITS = 5;

    private static final int PARTITIONS = 2;
    private static final long COMMITS_OBSERVED_MS = 5_000;
    private static final long PATIENCE_MS = 20_000;
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration BLOCKED_CLOSE_TIMEOUT = Duration.ofMillis(500);

    private final String bootstrap;
    private final String guarantee;
    private final long functionMs;
    private final Admin admin;
    private final KafkaProducer<String, String> producer;
    private final AtomicInteger written = new AtomicInteger();
    private final Properties result = new Properties();
    private final AtomicLong longestQueryMs = new AtomicLong(-1);
    private long committed;
    private long commits;
    private long lastCommitMs;
    private long longestGapMs;

    private SlowApplication(String bootstrap, String guarantee, long functionMs) {
        this.bootstrap = bootstrap;
        this.guarantee = guarantee;
        this.functionMs = functionMs;
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap);
        this.admin = Admin.create(settings);
        this.producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /**
     * The arguments are the broker, the file for the result, the scenario, the processing guarantee, the milliseconds
     * of each call, and the number of waiting records.
     */
    public static void main(String[] arguments) throws Exception {
        SlowApplication program = new SlowApplication(arguments[0], arguments[3], Long.parseLong(arguments[4]));
        program.admin
                .createTopics(List.of(new NewTopic("in", PARTITIONS, (short) 1), new NewTopic("out", 1, (short) 1)))
                .all()
                .get();
        program.write(Integer.parseInt(arguments[5]));
        switch (arguments[2]) {
            case "backlog" -> program.workOffBacklog();
            case "blocked" -> program.blockOneThread();
            default -> program.shareWork(arguments[2].equals("cached"));
        }
        program.save(Path.of(arguments[1]));
        // Threads may still be in the function.
        Runtime.getRuntime().halt(0);
    }

    private void workOffBacklog() {
        KafkaStreams streams = start("first", 1, false, this::work);
        observeFirstCommit(streams);
        observe("all committed", 2 * functionMs * written.get() + PATIENCE_MS, () -> committed == written.get());
        close(streams, CLOSE_TIMEOUT);
    }

    private void shareWork(boolean isBehindCache) {
        KafkaStreams streams = start("first", 1, isBehindCache, this::work);
        keepWriting();
        observeFirstCommit(streams);
        observe("", COMMITS_OBSERVED_MS, () -> false);
        CountDownLatch hasWork = new CountDownLatch(1);
        start("second", 1, isBehindCache, () -> {
            hasWork.countDown();
            work();
        });
        observe("second has work", PATIENCE_MS, () -> hasWork.getCount() == 0);
        observe("", PATIENCE_MS, () -> commits >= MIN_COMMITS);
        close(streams, CLOSE_TIMEOUT);
    }

    private void blockOneThread() {
        AtomicInteger callsUntilBlock = new AtomicInteger(-1);
        KafkaStreams streams = start("first", 2, false, () -> {
            if (callsUntilBlock.decrementAndGet() == 0) {
                pause(Long.MAX_VALUE);
            }
        });
        keepWriting();
        observeFirstCommit(streams);
        observe(
                "",
                PATIENCE_MS,
                () -> streams.state() == KafkaStreams.State.RUNNING
                        && streams.metadataForLocalThreads().stream()
                                .allMatch(thread -> thread.activeTasks().size() == 1));
        callsUntilBlock.set(1);
        observe("", PATIENCE_MS, () -> callsUntilBlock.get() <= 0);
        long commitsBefore = commits;
        longestGapMs = 0;
        longestQueryMs.set(-1);
        observe("other thread commits", PATIENCE_MS, () -> commits >= commitsBefore + MIN_COMMITS);
        query(streams);
        close(streams, BLOCKED_CLOSE_TIMEOUT);
    }

    private void work() {
        pause(functionMs);
    }

    private KafkaStreams start(String name, int threads, boolean isBehindCache, Runnable function) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> in = builder.stream("in");
        KStream<String, String> counts =
                in.groupByKey().count(Materialized.as("counts")).toStream().mapValues(String::valueOf);
        (isBehindCache ? counts : in).peek((key, value) -> function.run()).to("out");
        Properties settings = new Properties();
        settings.put("application.id", "slow");
        settings.put("bootstrap.servers", bootstrap);
        settings.put("processing.guarantee", guarantee);
        settings.put("num.stream.threads", threads);
        settings.put("commit.interval.ms", 100);
        settings.put("heartbeat.interval.ms", 200);
        // Tasks move at once, without a warm-up.
        settings.put("acceptable.recovery.lag", 1_000_000);
        settings.put(
                "state.dir", Path.of(System.getProperty("java.io.tmpdir"), name).toString());
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        streams.start();
        return streams;
    }

    /** Writes records with new keys, so that a cache saves no calls. */
    private void write(int count) {
        for (int i = 0; i < count; i++) {
            int number = written.getAndIncrement();
            producer.send(new ProducerRecord<>("in", number % PARTITIONS, "key-" + number, "value"));
        }
        producer.flush();
    }

    private void keepWriting() {
        repeat(() -> write(PARTITIONS));
    }

    private static void repeat(Runnable step) {
        var _ = Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(step, 0, 20, TimeUnit.MILLISECONDS);
    }

    private void observeFirstCommit(KafkaStreams streams) {
        observe("first commit", PATIENCE_MS, () -> commits > 0);
        // The first query loads classes.
        query(streams);
        longestQueryMs.set(-1);
        repeat(() -> query(streams));
    }

    private void query(KafkaStreams streams) {
        long beginMs = nowMs();
        try {
            streams.store(StoreQueryParameters.fromNameAndType("counts", keyValueStore()))
                    .get("key-0");
            streams.metadataForLocalThreads();
            longestQueryMs.accumulateAndGet(nowMs() - beginMs, Math::max);
        } catch (InvalidStateStoreException | IllegalStateException rebalancingOrClosing) {
            longestQueryMs.accumulateAndGet(
                    nowMs() - beginMs, (longest, ms) -> longest < 0 ? longest : Math.max(longest, ms));
        }
    }

    /** Follows the commits until a condition holds, and records the time that this has taken if it has a name. */
    private void observe(String name, long timeoutMs, BooleanSupplier condition) {
        long beginMs = nowMs();
        while (!condition.getAsBoolean()) {
            if (nowMs() - beginMs > timeoutMs) {
                return;
            }
            pause(10);
            long sum = admin
                    .listConsumerGroupOffsets("slow")
                    .partitionsToOffsetAndMetadata()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .exceptionally(noGroupYet -> Map.of())
                    .join()
                    .values()
                    .stream()
                    .mapToLong(OffsetAndMetadata::offset)
                    .sum();
            longestGapMs = commits == 0 ? 0 : Math.max(longestGapMs, nowMs() - lastCommitMs);
            if (sum > committed) {
                committed = sum;
                commits++;
                lastCommitMs = nowMs();
            }
        }
        if (!name.isEmpty()) {
            result.put(name, String.valueOf(nowMs() - beginMs));
        }
    }

    private void close(KafkaStreams streams, Duration timeout) {
        result.put("has failed", String.valueOf(!streams.state().isRunningOrRebalancing()));
        long beginMs = nowMs();
        result.put("has closed", String.valueOf(streams.close(timeout)));
        result.put("close", String.valueOf(nowMs() - beginMs));
    }

    private void save(Path file) throws IOException {
        result.put("commits", String.valueOf(commits));
        if (commits > 0) {
            result.put("longest gap", String.valueOf(longestGapMs));
        }
        if (longestQueryMs.get() >= 0) {
            result.put("longest query", longestQueryMs.toString());
        }
        try (var out = Files.newBufferedWriter(file)) {
            result.store(out, null);
        }
    }

    private static void pause(long ms) {
        long beginNs = System.nanoTime();
        long ns = TimeUnit.MILLISECONDS.toNanos(ms);
        // A stream thread may be unparked.
        for (long leftNs = ns; leftNs > 0; leftNs = ns - (System.nanoTime() - beginNs)) {
            LockSupport.parkNanos(leftNs);
        }
    }

    private static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
