package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.metrics.LogContext;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the thread that fills an application's global stores and keeps them up to date. At its end it closes its source,
 * but not the stores, because other threads may still read them.
 */
public final class GlobalStreamThread {
    private static final Logger log = LoggerFactory.getLogger(GlobalStreamThread.class);
    private static final long IDLE_POLL_MS = 100;

    private final GlobalStores stores;
    private final Supplier<RecordSource> sources;
    private final Supplier<Map<String, Integer>> partitionCounts;
    private final InstantSource clock;
    private final ThreadListener listener;
    private final Thread thread;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile @Nullable RecordSource source;
    private volatile boolean isClosing;

    /**
     * Creates the thread without starting it.
     *
     * @param partitionCounts returns the latest known numbers of partitions of the topics, without blocking
     * @param listener called by this thread when the stores are filled, and when the thread has ended
     */
    public GlobalStreamThread(
            String name,
            String applicationId,
            GlobalStores stores,
            Supplier<RecordSource> sources,
            Supplier<Map<String, Integer>> partitionCounts,
            InstantSource clock,
            ThreadListener listener) {
        this.stores = stores;
        this.sources = sources;
        this.partitionCounts = partitionCounts;
        this.clock = clock;
        this.listener = listener;
        this.thread = new Thread(LogContext.ofApplication(applicationId, this::run), name);
    }

    /** Starts the thread. */
    public void start() {
        thread.start();
    }

    private void run() {
        Throwable failure = null;
        try (RecordSource opened = sources.get()) {
            source = opened;
            opened.setOutOfRangePolicy(stores.outOfRange());
            Map<TopicPartition, Long> offsets = stores.open(clock.millis());
            offsets.forEach(opened::assign);
            Set<TopicPartition> assigned = new HashSet<>(offsets.keySet());
            Map<String, Integer> counts = Map.of();
            boolean isReported = false;
            while (!isClosing) {
                if (!isReported && stores.isFilled()) {
                    isReported = true;
                    listener.running();
                }
                if (!counts.equals(partitionCounts.get())) {
                    counts = partitionCounts.get();
                    assignNew(counts, assigned, opened);
                }
                SourceBatch batch = opened.poll(IDLE_POLL_MS);
                if (batch != null) {
                    stores.process(batch, clock.millis());
                }
            }
        } catch (Exception | Error e) {
            failure = e;
            if (!isClosing && listener.shouldReplace(e)) {
                log.warn("{} cannot be replaced, so the instance stops", thread.getName());
            }
        }
        try {
            // The listener is called first, so that it knows of the failure before waiting threads continue with
            // incomplete stores.
            listener.ended(failure);
        } finally {
            stores.stopWaiting();
            ended.countDown();
        }
    }

    private static void assignNew(Map<String, Integer> counts, Set<TopicPartition> assigned, RecordSource opened) {
        counts.forEach((topic, count) -> IntStream.range(0, count)
                .mapToObj(number -> new TopicPartition(topic, number))
                .filter(assigned::add)
                .forEach(partition -> opened.assign(partition, 0)));
    }

    /** Requests the thread to end. May be called by any thread. */
    public void close() {
        isClosing = true;
        RecordSource opened = source;
        if (opened != null) {
            opened.wakeup();
        }
    }

    /** Returns true if the thread has ended within the timeout. */
    public boolean awaitEnd(long timeoutMs) throws InterruptedException {
        return ended.await(timeoutMs, TimeUnit.MILLISECONDS);
    }
}
