package io.splashdam.streams.engine.metrics;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.console.InstanceReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures how far an application or a sink is behind the ends of its partitions. The ends are requested only for a
 * measurement, and on another thread, so that it waits neither for the reader nor for a cluster that does not respond.
 *
 * <p>Thread-safe.
 */
public final class InputLags {
    /** Stands for a timestamp that is not known. */
    public static final long UNKNOWN_TIME = -1;

    private static final Logger log = LoggerFactory.getLogger(InputLags.class);

    private final Map<TopicPartition, InputLag> inputs = new ConcurrentHashMap<>();
    private final LongAdder scannedRecords = new LongAdder();
    private CompletableFuture<?> request = CompletableFuture.completedFuture(true);
    private long requestedNs;
    private volatile Ends ends = new Ends(Map.of(), 0);

    /** @param waitingMs for how long the oldest of the records has been waiting */
    public record Lag(long records, long waitingMs) {}

    private record Ends(Map<TopicPartition, Long> offsets, long measuredMs) {}

    /** Sets the next offset of a partition, with the timestamp of a record near it or {@link #UNKNOWN_TIME}. */
    public void advance(TopicPartition partition, long nextOffset, long timestampMs) {
        inputs.compute(partition, (any, known) -> {
            InputLag lag = known == null ? new InputLag(partition.topic().endsWith("-repartition")) : known;
            lag.advance(nextOffset, timestampMs);
            return lag;
        });
    }

    /** Returns the offset of the first unprocessed record of a partition, if it is read here. */
    public OptionalLong nextOffset(TopicPartition partition) {
        InputLag input = inputs.get(partition);
        return input == null ? OptionalLong.empty() : OptionalLong.of(input.nextOffset());
    }

    /** Counts records whose timestamps have been read while their task waits. No lag falls during such a scan. */
    public void onScanned(int records) {
        scannedRecords.add(records);
    }

    public long scannedRecords() {
        return scannedRecords.sum();
    }

    /** Called when a partition is no longer read. */
    public void remove(TopicPartition partition) {
        inputs.remove(partition);
    }

    /** Called when nothing is read any more, so that measurements do not use the log. */
    public void clear() {
        inputs.clear();
    }

    /**
     * Returns the lags in the order of the partitions. It uses the previous ends if the new ones do not arrive within
     * the timeout, and leaves out the partitions whose ends are unknown.
     */
    public Map<TopicPartition, Lag> measure(
            Function<Set<TopicPartition>, Map<TopicPartition, Long>> endOffsets, long timeoutMs) {
        requestEnds(endOffsets, timeoutMs).join();
        return lags();
    }

    /** Returns the lags like {@link #measure}, without another thread. {@code endOffsets} must not block. */
    public synchronized Map<TopicPartition, Lag> measureNow(
            Function<Set<TopicPartition>, Map<TopicPartition, Long>> endOffsets) {
        update(endOffsets);
        return lags();
    }

    private Map<TopicPartition, Lag> lags() {
        Ends known = ends;
        long nowMs = System.currentTimeMillis();
        Map<TopicPartition, Lag> lags =
                new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition));
        inputs.forEach((partition, input) -> {
            Long end = known.offsets().get(partition);
            if (end != null) {
                lags.put(partition, input.measure(end, known.measuredMs(), nowMs));
            }
        });
        return lags;
    }

    /** Converts the result of {@link #measure} for a report. */
    public static List<InstanceReport.Input> inputs(Map<TopicPartition, Lag> lags) {
        List<InstanceReport.Input> inputs = new ArrayList<>();
        lags.forEach((input, lag) ->
                inputs.add(new InstanceReport.Input(input.topic(), input.partition(), lag.records(), lag.waitingMs())));
        return inputs;
    }

    /** Begins a request unless one is pending. The timeout counts from its beginning. */
    private synchronized CompletableFuture<?> requestEnds(
            Function<Set<TopicPartition>, Map<TopicPartition, Long>> endOffsets, long timeoutMs) {
        if (request.isDone() && !inputs.isEmpty()) {
            requestedNs = System.nanoTime();
            request = CompletableFuture.runAsync(() -> update(endOffsets), work -> {
                Thread thread = new Thread(work, "splashdam-end-offsets");
                thread.setDaemon(true);
                thread.start();
            });
        }
        long leftNs = requestedNs + TimeUnit.MILLISECONDS.toNanos(timeoutMs) - System.nanoTime();
        return request.thenApply(done -> true).completeOnTimeout(false, leftNs, TimeUnit.NANOSECONDS);
    }

    private void update(Function<Set<TopicPartition>, Map<TopicPartition, Long>> endOffsets) {
        long nowMs = System.currentTimeMillis();
        try {
            ends = new Ends(endOffsets.apply(Set.copyOf(inputs.keySet())), nowMs);
        } catch (RuntimeException e) {
            // The reader reports a cluster that does not respond, or a topic that has been deleted.
            log.debug("The lag cannot be measured", e);
            ends = new Ends(Map.of(), nowMs);
        }
    }
}
