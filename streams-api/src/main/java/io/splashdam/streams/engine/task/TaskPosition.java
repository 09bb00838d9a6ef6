package io.splashdam.streams.engine.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.InputPosition;
import io.splashdam.streams.engine.operator.WaitingRecords;
import io.splashdam.streams.engine.topology.CallStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the input offsets that the stores of a task reflect. It is updated after each time slice of the thread.
 *
 * <pre>
 *   started ─► processed ─commit begins─► flushed ─commit ends─► committed
 * </pre>
 *
 * <p>Written by the task's thread, and read by any thread. The maps are replaced, and never changed.
 */
public final class TaskPosition {
    private final int partition;
    private final long generations;
    private volatile Map<TopicPartition, Long> started = Map.of();
    private volatile Map<TopicPartition, Long> processed = Map.of();
    private volatile Map<TopicPartition, Long> flushed = Map.of();
    private volatile Map<TopicPartition, Long> committed = Map.of();

    /** True while stored calls may hold records before the offsets. Delayed stores then report {@link #beforeCalls}. */
    private volatile boolean hasCalls;

    private volatile Map<TopicPartition, Long> beforeCalls = Map.of();
    private boolean willHaveCalls;

    private volatile List<String> receivedTopics = List.of();
    private volatile Supplier<Map<TopicPartition, Long>> findReached = Map::of;

    /** The offsets of the {@link #receivedTopics} that a query has found in the log. */
    private volatile Map<TopicPartition, Long> reached = Map.of();

    /** The last source records that have come through inserted exchanges. They are published when a commit begins. */
    private final Map<TopicPartition, Long> carried = new HashMap<>();

    // The offsets that are finished when the calls have reached a generation.
    private Map<TopicPartition, Long> next = Map.of();
    private long nextGeneration;

    /** @param generations see {@link CallStore#generations} */
    TaskPosition(int partition, long generations) {
        this.generations = generations;
        this.partition = partition;
    }

    /** Records the committed offset from which an input is read. The restored stores reflect all records before it. */
    public void onStarted(TopicPartition input, long nextOffset) {
        if (nextOffset > 0) {
            started = with(started, input, nextOffset - 1);
        }
    }

    /** Records the offset of the last record of an input that has been processed. */
    public void onProcessed(TopicPartition input, long lastOffset) {
        processed = with(processed, input, lastOffset);
    }

    private static Map<TopicPartition, Long> with(
            Map<TopicPartition, Long> offsets, TopicPartition input, long offset) {
        Map<TopicPartition, Long> copy = new HashMap<>(offsets);
        copy.put(input, offset);
        return copy;
    }

    /** Sets the inputs that come through inserted exchanges, and how a query finds their progress. */
    public void setReceived(List<String> topics, Supplier<Map<TopicPartition, Long>> reachedOffsets) {
        receivedTopics = topics;
        findReached = reachedOffsets;
    }

    void onCarried(TopicPartition source, long offset) {
        carried.put(source, offset);
    }

    void onCallsRestored() {
        hasCalls = true;
    }

    void onCommitBegun(WaitingRecords.@Nullable Summary calls) {
        if (!carried.isEmpty()) {
            Map<TopicPartition, Long> all = new HashMap<>(processed);
            carried.forEach((source, offset) -> all.merge(source, offset, Math::max));
            carried.clear();
            processed = all;
        }
        willHaveCalls = calls != null;
        if (willHaveCalls && !hasCalls) {
            beforeCalls = withStarted(committed);
            hasCalls = true;
        }
        if (calls == null) {
            next = Map.of();
            nextGeneration = 0;
        } else if (calls.generation() >= nextGeneration) {
            beforeCalls = nextGeneration > 0 ? next : beforeCalls;
            next = withStarted(processed);
            nextGeneration = calls.generation() + generations;
        }
        flushed = processed;
    }

    void onCommitted() {
        committed = flushed;
        hasCalls = willHaveCalls;
    }

    private Map<TopicPartition, Long> withStarted(Map<TopicPartition, Long> offsets) {
        Map<TopicPartition, Long> all = new HashMap<>(started);
        all.putAll(offsets);
        return all;
    }

    /**
     * Returns the position of a store.
     *
     * @param isRestored false if the store may have lost what was processed before the start
     * @param isDelayed true if records may reach the store only when a commit begins
     */
    InputPosition ofStore(boolean isRestored, boolean isDelayed) {
        return new InputPosition() {
            @Override
            public int partition() {
                return partition;
            }

            @Override
            public boolean readsAllPartitions(String topic) {
                return receivedTopics.contains(topic);
            }

            @Override
            public void refresh() {
                Map<TopicPartition, Long> found = findReached.get();
                if (!found.isEmpty()) {
                    reached = found;
                }
            }

            @Override
            public Map<String, Map<Integer, Long>> offsets(boolean isCommitted) {
                if (isDelayed && hasCalls) {
                    return byTopic(isRestored ? beforeCalls : Map.of());
                }
                Map<TopicPartition, Long> all = new HashMap<>(isRestored ? started : Map.of());
                all.putAll(isCommitted ? committed : isDelayed ? flushed : processed);
                reached.forEach((source, offset) -> all.merge(source, offset, Math::max));
                return byTopic(all);
            }
        };
    }

    /** Groups offsets by topic and partition. */
    public static Map<String, Map<Integer, Long>> byTopic(Map<TopicPartition, Long> offsets) {
        Map<String, Map<Integer, Long>> grouped = new HashMap<>();
        offsets.forEach((input, offset) ->
                grouped.computeIfAbsent(input.topic(), any -> new HashMap<>()).put(input.partition(), offset));
        return grouped;
    }
}
