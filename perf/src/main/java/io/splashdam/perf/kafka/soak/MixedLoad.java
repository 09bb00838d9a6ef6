package io.splashdam.perf.kafka.soak;

import io.splashdam.perf.load.LoadFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Runs all clients of {@code perf soak} against one broker, with 3,800 records per second. Owned by one thread. */
public final class MixedLoad implements AutoCloseable {
    /** The input of the application, which is written in transactions. */
    public static final String EVENTS = "soak-events";

    /** The topic to which the application must write the counts of the events by key and window. */
    public static final String COUNTS = "soak-counts";

    /** The timeout of requests, sessions and transactions. It is long, so that a run survives a busy machine. */
    public static final int TIMEOUT_MS = 300_000;

    private static final String PLAIN = "soak-plain";
    private static final String COMPRESSED = "soak-compressed";
    private static final String COMPACTED = "soak-compacted";
    private static final Duration END_TIMEOUT = Duration.ofMillis(TIMEOUT_MS);
    private static final long CLOSE_TIMEOUT_MS = 3_000;
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

    private final Clients clients;
    private final CompletableFuture<LoadFailure> firstFailure = new CompletableFuture<>();
    private final Workers writing = new Workers(firstFailure);
    private final Workers reading = new Workers(firstFailure);
    private final Readers readers;
    private final List<FlowProducer> producers = new ArrayList<>();
    private final Recorder brokerLatenciesUs = new Recorder(3);
    private final Recorder applicationLatenciesUs = new Recorder(3);

    /** Creates the topics. */
    public MixedLoad(String bootstrap) throws LoadFailure, InterruptedException {
        this.clients = new Clients(bootstrap);
        this.readers = new Readers(clients, reading);
        try (Admin admin = clients.admin()) {
            admin.createTopics(List.of(
                            topic(PLAIN, "retention.bytes", "8388608"),
                            topic(COMPRESSED, "retention.bytes", "2097152"),
                            topic(EVENTS, "retention.bytes", "2097152"),
                            topic(COUNTS, "retention.bytes", "524288"),
                            topic(COMPACTED, "cleanup.policy", "compact"),
                            topic(Visitors.TOPIC, "retention.ms", "60000")))
                    .all()
                    .get();
        } catch (ExecutionException e) {
            throw new LoadFailure("the topics could not be created: " + e.getCause(), e);
        }
    }

    private static NewTopic topic(String name, String key, String value) {
        return new NewTopic(name, Flow.PARTITIONS, (short) 1).configs(Map.of(key, value));
    }

    /** Starts the clients. The application's windows must have the given size. */
    public void start(Duration windowSize) {
        var start = new Start(System.currentTimeMillis(), System.nanoTime());
        Check plain = new SequenceCheck();
        Check classicGroup = new SequenceCheck();
        readers.startConsumer(PLAIN, plain, start.latenciesTo(brokerLatenciesUs));
        readers.startGroup(PLAIN, "classic", classicGroup);
        produce(new Flow(PLAIN, 100, 50, start.epochMs()), Map.of(), List.of(plain, classicGroup), start);

        Check consumerGroup = new SequenceCheck();
        readers.startGroup(COMPRESSED, "consumer", consumerGroup);
        produce(
                new Flow(COMPRESSED, 200, 200, start.epochMs()),
                Map.of("compression.type", "zstd"),
                List.of(consumerGroup),
                start);

        Flow events = new Flow(EVENTS, 150, 250, start.epochMs());
        Check committed = new SequenceCheck();
        Check counts = new WindowCheck(events, windowSize.toMillis());
        readers.startConsumer(EVENTS, committed, timestampMs -> {});
        readers.startConsumer(COUNTS, counts, start.latenciesTo(applicationLatenciesUs));
        produce(events, Map.of("transactional.id", EVENTS), List.of(committed, counts), start);

        produce(new Flow(COMPACTED, 100, 500, start.epochMs()), Map.of("compression.type", "lz4"), List.of(), start);
        new Visitors(clients, writing).start();
    }

    private void produce(Flow flow, Map<String, Object> settings, List<Check> checks, Start start) {
        var producer = new FlowProducer(flow, settings, checks);
        producers.add(producer);
        writing.start("the producer of " + flow.topic(), () -> producer.run(clients, writing, start.ns()));
    }

    /** The same moment on both clocks. It converts timestamps to the monotonic clock. */
    private record Start(long epochMs, long ns) {
        LongConsumer latenciesTo(Recorder latenciesUs) {
            return timestampMs -> latenciesUs.recordValue(
                    Math.max(0, (System.nanoTime() - ns) / 1_000 - (timestampMs - epochMs) * 1_000));
        }
    }

    /** Blocks for the given time, but throws as soon as a client or a check has failed. */
    public void runFor(Duration time) throws LoadFailure, InterruptedException {
        try {
            throw firstFailure.get(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            // Nothing has failed.
        } catch (ExecutionException e) {
            throw new IllegalStateException("Expected the failure as a result, but it was thrown", e);
        }
    }

    /** Returns the number of acknowledged records so far. */
    public long records() {
        return producers.stream().mapToLong(FlowProducer::sent).sum();
    }

    /** Returns the times from when plain records were due until they were consumed, since the previous call. */
    public Histogram takeBrokerLatenciesUs() {
        return brokerLatenciesUs.getIntervalHistogram();
    }

    /** Returns the times from when events were due until their counts were consumed, since the previous call. */
    public Histogram takeApplicationLatenciesUs() {
        return applicationLatenciesUs.getIntervalHistogram();
    }

    /** Stops the producers, and verifies that each reader has accounted for exactly the acknowledged records. */
    public void finish() throws LoadFailure, InterruptedException {
        stop(writing);
        for (FlowProducer producer : producers) {
            await(producer.topic(), producer::isBalanced);
            if (producer.topic().equals(COMPACTED)) {
                Check latest = new LatestValueCheck(producer.sent());
                readers.startConsumer(COMPACTED, latest, timestampMs -> {});
                await(COMPACTED, () -> latest.accounted() == producer.sent());
            }
        }
        stop(reading);
    }

    private void stop(Workers workers) throws LoadFailure, InterruptedException {
        boolean hasEnded = workers.stop(END_TIMEOUT.toMillis());
        runFor(Duration.ZERO);
        if (!hasEnded) {
            throw new LoadFailure("a client did not end within " + END_TIMEOUT.toSeconds() + " s", null);
        }
    }

    private void await(String topic, BooleanSupplier isComplete) throws LoadFailure, InterruptedException {
        long deadlineNs = System.nanoTime() + END_TIMEOUT.toNanos();
        while (!isComplete.getAsBoolean()) {
            runFor(CHECK_INTERVAL);
            if (System.nanoTime() - deadlineNs > 0) {
                throw new LoadFailure(
                        "records of " + topic + " are missing " + END_TIMEOUT.toSeconds() + " s after the last one",
                        null);
            }
        }
    }

    /** Requests all clients to end, and waits briefly for them. */
    @Override
    public void close() throws InterruptedException {
        writing.stop(CLOSE_TIMEOUT_MS);
        reading.stop(CLOSE_TIMEOUT_MS);
    }
}
