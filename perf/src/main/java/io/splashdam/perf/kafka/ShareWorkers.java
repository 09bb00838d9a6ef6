package io.splashdam.perf.kafka;

import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.LoadPlan;
import io.splashdam.shell.measure.Meter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the members of a new share group on a filled topic with one partition. Each has its own thread and client. A
 * record is completed when the broker has confirmed its acceptance. The load fails if a record arrives twice.
 *
 * <p>The topic needs {@link #SPARE_RECORDS} more records than the run completes. The confirmation for the last records
 * of a topic only arrives when the next fetch has waited in vain.
 */
public final class ShareWorkers implements Load {
    /** The records that are fetched before and after the measured ones, for up to 8 large or 32 small workers. */
    public static final int SPARE_RECORDS = 20_000;

    private static final Duration POLL_TIMEOUT = Duration.ofMillis(50);
    private static final long MAX_JOIN_NS = 60_000_000_000L;

    private final KafkaTopic topic;
    private final String groupId;
    private final Crew crew;
    private final List<Worker> workers = new ArrayList<>();

    /** The offsets that were received. Guarded by itself. */
    private final BitSet received = new BitSet();

    /** Null until the measurement begins. */
    private volatile @Nullable Meter meter;

    /**
     * Describes the workers.
     *
     * @param maxRecords {@code max.poll.records}
     * @param isRecordLimit whether {@code share.acquire.mode} is {@code record_limit}
     * @param workMs how long a worker sleeps for each record
     */
    public record Crew(int count, int maxRecords, boolean isRecordLimit, int workMs) {
        /** Returns the settings, for people. */
        public String settings() {
            return "max.poll.records=" + maxRecords + ", share.acquire.mode=" + acquireMode()
                    + (workMs > 0 ? ", " + workMs + " ms of work for each record" : "");
        }

        private String acquireMode() {
            return isRecordLimit ? "record_limit" : "batch_optimized";
        }
    }

    /** Creates the load. The group must not exist yet. */
    public ShareWorkers(KafkaTopic topic, String groupId, Crew crew) {
        this.topic = topic;
        this.groupId = groupId;
        this.crew = crew;
    }

    @Override
    public String name() {
        return "queue";
    }

    @Override
    public String durability() {
        return topic.durability();
    }

    /** Starts the workers, and blocks until each of them has received and accepted its first records. */
    public void join() throws LoadFailure, InterruptedException {
        try (var admin = new TopicAdmin(topic.connect())) {
            admin.startShareGroupAtEarliest(groupId);
        }
        while (workers.size() < crew.count()) {
            workers.add(new Worker());
        }
        onEachWorker(Worker::join);
    }

    /** Returns the median time from a worker's subscription to its first record. */
    public double firstRecordMs() {
        long[] times = workers.stream()
                .mapToLong(worker -> worker.firstRecordNs)
                .sorted()
                .toArray();
        return times[times.length / 2] / 1e6;
    }

    @Override
    public void run(LoadPlan plan, Meter measured) throws Exception {
        meter = measured;
        long startNs = System.nanoTime();
        onEachWorker(worker -> {
            while (measured.records() < plan.records()
                    && !measured.hasFailed()
                    && System.nanoTime() - startNs < plan.durationNs()) {
                worker.processNext();
            }
        });
        meter = null;
    }

    private interface Task {
        void run(Worker worker) throws Exception;
    }

    private void onEachWorker(Task task) throws LoadFailure, InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(workers.size());
        try {
            List<Future<?>> results = new ArrayList<>();
            for (Worker worker : workers) {
                results.add(threads.submit(() -> {
                    task.run(worker);
                    return true;
                }));
            }
            for (Future<?> result : results) {
                result.get();
            }
        } catch (ExecutionException e) {
            throw new LoadFailure("a worker failed: " + e.getCause(), e.getCause());
        } finally {
            threads.shutdownNow();
            threads.awaitTermination(1, TimeUnit.MINUTES);
        }
    }

    @Override
    public void close() {
        workers.forEach(worker -> worker.consumer.close(Duration.ofSeconds(5)));
        try (var admin = new TopicAdmin(topic.connect())) {
            admin.deleteShareGroup(groupId);
        }
    }

    /** Used by one thread at a time. */
    private final class Worker {
        private final ShareConsumer<byte[], byte[]> consumer;
        private long firstRecordNs;

        Worker() {
            Map<String, Object> settings = Map.of(
                    "group.id",
                    groupId,
                    "max.poll.records",
                    crew.maxRecords(),
                    "share.acquire.mode",
                    crew.acquireMode(),
                    "enable.metrics.push",
                    "false");
            Map<String, Object> config = topic.connect().clientConfig(settings);
            consumer = new KafkaShareConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        }

        void join() throws LoadFailure {
            long startNs = System.nanoTime();
            consumer.subscribe(List.of(topic.name()));
            while (poll() == 0) {
                if (System.nanoTime() - startNs > MAX_JOIN_NS) {
                    throw new LoadFailure("a new worker has received no record within a minute", null);
                }
            }
            firstRecordNs = System.nanoTime() - startNs;
            consumer.commitSync();
            consumer.setAcknowledgementCommitCallback(this::onConfirmed);
        }

        void processNext() throws LoadFailure, InterruptedException {
            int count = poll();
            for (int i = 0; crew.workMs() > 0 && i < count; i++) {
                Thread.sleep(crew.workMs());
            }
        }

        /** Accepts the previous records, and returns the number of new ones. */
        private int poll() throws LoadFailure {
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL_TIMEOUT);
            synchronized (received) {
                for (ConsumerRecord<byte[], byte[]> record : records) {
                    int offset = Math.toIntExact(record.offset());
                    if (received.get(offset)) {
                        throw new LoadFailure("offset " + offset + " was delivered twice", null);
                    }
                    received.set(offset);
                }
            }
            return records.count();
        }

        private void onConfirmed(Map<TopicIdPartition, Set<Long>> offsets, @Nullable Exception failure) {
            Meter measured = meter;
            if (measured == null) {
                return;
            }
            if (failure != null) {
                measured.onFailed(failure);
            } else {
                offsets.values().forEach(confirmed -> measured.onCompleted(confirmed.size(), 0));
            }
        }
    }
}
