package io.splashdam.perf.embedded;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.compaction.CleanablePart;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.ring.AppendCallback;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.PreciseWait;
import io.splashdam.perf.load.RecordValues;
import io.splashdam.shell.measure.Pace;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.HdrHistogram.ConcurrentHistogram;

/**
 * Fills a topic with updates of few keys, then compacts it while records are appended to another topic at a steady
 * rate. The cleanup policy is changed when the measurement starts, so that no cleaning happens earlier.
 */
public final class CompactionLoad implements AutoCloseable {
    private static final String COMPACTED_TOPIC = "perf-compacted";
    private static final String PROBE_TOPIC = "perf-probed";
    private static final int FILLS_IN_FLIGHT = 64;
    private static final int BATCH_BYTES = 64 * 1024;
    private static final int PROBE_BYTES = 100;
    private static final long MAX_US = 60_000_000;
    private static final long TIMEOUT_MS = 600_000;

    private final Splashdam splashdam;
    private final CompactionPlan plan;
    private final RandomGenerator random;

    /**
     * Holds the parameters of the measurement.
     *
     * @param probesPerS appends per second to the other topic, each of one record
     * @param quietS how long to measure the other topic without compaction
     */
    public record CompactionPlan(
            long updates, long keys, int valueBytes, int segmentBytes, double probesPerS, double quietS) {}

    /** Opens a broker in this process. {@link #close} deletes the topics and closes it. */
    public CompactionLoad(Path directory, Map<String, String> settings, CompactionPlan plan, RandomGenerator random) {
        Map<String, String> all = new HashMap<>(settings);
        all.putIfAbsent("log.cleaner.backoff.ms", "100");
        this.splashdam = Splashdam.open(directory, all);
        this.plan = plan;
        this.random = random;
    }

    /** Fills the topic, compacts it, and returns the result. */
    public CompactionFigures run() throws InterruptedException, IOException, LoadFailure {
        splashdam
                .client()
                .createTopic(COMPACTED_TOPIC, 1, Map.of("segment.bytes", String.valueOf(plan.segmentBytes())));
        splashdam.client().createTopic(PROBE_TOPIC, 1, Map.of());
        fill();
        long before = log().sizeBytes();
        // Warm-up.
        probe(() -> false, plan.quietS());
        ConcurrentHistogram quiet = probe(() -> false, plan.quietS());
        long cpuBefore = cleanerCpuNs();
        long startNs = System.nanoTime();
        Broker.of(splashdam)
                .topics()
                .alterConfigs(
                        COMPACTED_TOPIC,
                        List.of(set("cleanup.policy", "compact"), set("min.cleanable.dirty.ratio", "0")),
                        false)
                .join();
        long[] endNs = {0};
        ConcurrentHistogram during = probe(
                () -> {
                    endNs[0] = System.nanoTime();
                    return isClean();
                },
                TIMEOUT_MS / 1e3);
        if (!isClean()) {
            throw new LoadFailure("the topic was not compacted within " + TIMEOUT_MS / 1000 + " s", null);
        }
        double seconds = (endNs[0] - startNs) / 1e9;
        return new CompactionFigures(
                "compact-embedded",
                "fsync",
                plan.updates(),
                plan.keys(),
                before,
                log().sizeBytes(),
                seconds,
                (cleanerCpuNs() - cpuBefore) / 1e9,
                before / seconds / 1e6,
                plan.probesPerS(),
                quiet.getValueAtPercentile(50),
                quiet.getValueAtPercentile(99),
                during.getValueAtPercentile(50),
                during.getValueAtPercentile(99),
                during.getMaxValue());
    }

    private static ConfigChange set(String name, String value) {
        return new ConfigChange(ConfigChange.Op.SET, name, value);
    }

    private void fill() throws InterruptedException {
        RecordValues payload = new RecordValues(plan.valueBytes(), random);
        BatchBuilder builder = new BatchBuilder(BATCH_BYTES);
        Semaphore permits = new Semaphore(FILLS_IN_FLIGHT);
        long sent = 0;
        while (sent < plan.updates()) {
            builder.begin(ByteBuffer.allocate(BATCH_BYTES + plan.valueBytes()));
            long nowMs = System.currentTimeMillis();
            while (sent < plan.updates() && builder.hasCapacityFor(20, plan.valueBytes())) {
                byte[] key = ("key-" + random.nextLong(plan.keys())).getBytes(StandardCharsets.UTF_8);
                builder.append(nowMs, key, payload.value(sent++));
            }
            permits.acquire();
            Broker.of(splashdam)
                    .client()
                    .append(COMPACTED_TOPIC, 0, builder.build(), new CompletionCallback(permits::release));
        }
        permits.acquire(FILLS_IN_FLIGHT);
    }

    /**
     * Appends records at the configured rate until {@code isFinished} returns true. Returns the latencies from when each
     * record was due until it was acknowledged, in microseconds.
     */
    private ConcurrentHistogram probe(BooleanSupplier isFinished, double longestS) throws InterruptedException {
        ConcurrentHistogram times = new ConcurrentHistogram(MAX_US, 3);
        byte[] value = new byte[PROBE_BYTES];
        long startNs = System.nanoTime();
        Pace pace = new Pace(startNs, plan.probesPerS());
        long checkEvery = Math.max(1, (long) (plan.probesPerS() / 10));
        long count = 0;
        CountDownLatch last;
        do {
            long dueNs = pace.dueNs(count++, startNs);
            PreciseWait.until(dueNs);
            BatchBuilder builder = new BatchBuilder();
            builder.begin(ByteBuffer.allocate(256));
            builder.append(System.currentTimeMillis(), null, value);
            CountDownLatch completed = new CountDownLatch(1);
            Broker.of(splashdam).client().append(PROBE_TOPIC, 0, builder.build(), new CompletionCallback(() -> {
                times.recordValue(Math.min(MAX_US, (System.nanoTime() - dueNs) / 1000));
                completed.countDown();
            }));
            last = completed;
        } while (!(count % checkEvery == 0 && isFinished.getAsBoolean())
                && System.nanoTime() - startNs < (long) (longestS * 1e9));
        last.await(1, TimeUnit.MINUTES);
        return times;
    }

    private boolean isClean() {
        try {
            CleanablePart part = Broker.of(splashdam)
                    .directory()
                    .cleaner()
                    .cleanablePart(log(), log().endOffset(), System.currentTimeMillis());
            return part.from() > 0 && part.dirtyBytes() == 0;
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private PartitionLog log() {
        TopicImage topic = Broker.of(splashdam).client().cluster().topic(COMPACTED_TOPIC);
        PartitionLog log =
                topic == null ? null : Broker.of(splashdam).directory().log(topic.id(), 0);
        if (log == null) {
            throw new IllegalStateException("Expected the log of " + COMPACTED_TOPIC);
        }
        return log;
    }

    private static long cleanerCpuNs() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        for (ThreadInfo thread : threads.getThreadInfo(threads.getAllThreadIds())) {
            if (thread != null && thread.getThreadName().equals("splashdam-cleaner")) {
                return threads.getThreadCpuTime(thread.getThreadId());
            }
        }
        throw new IllegalStateException("Expected a thread named splashdam-cleaner");
    }

    @Override
    public void close() {
        try (splashdam) {
            splashdam.client().deleteTopic(COMPACTED_TOPIC);
            splashdam.client().deleteTopic(PROBE_TOPIC);
        }
    }

    private record CompletionCallback(Runnable done) implements AppendCallback {
        @Override
        public void onAppended(long baseOffset, long logAppendTimeMs) {
            done.run();
        }

        @Override
        public void onRejected(io.splashdam.broker.cluster.ErrorCode error, String message) {
            throw new IllegalStateException("Expected the broker to accept an append, but: " + error + " " + message);
        }
    }
}
