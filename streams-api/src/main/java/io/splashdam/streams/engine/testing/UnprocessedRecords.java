package io.splashdam.streams.engine.testing;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds the records that a test driver has yet to process, in one queue for each topic. The next record comes from the
 * queue whose first record is the oldest. The driver of Kafka Streams uses a {@link PriorityQueue} in the same way, so
 * that equal timestamps lead to the same order.
 *
 * <p>Owned by the test's thread.
 */
public final class UnprocessedRecords {
    private final Map<String, Queue<Entry>> byTopic = new HashMap<>();
    private final PriorityQueue<Queue<Entry>> byTime = new PriorityQueue<>(
            Comparator.comparingLong(queue -> queue.element().record().timestampMs()));

    /** The wall-clock time since which the other topics have waited for an empty one. */
    private final Map<String, Long> emptySinceMs = new HashMap<>();

    /** Holds a record with its position. */
    public record Entry(String topic, long offset, StoredRecord record) {}

    /** Adds a record after the others of its topic. */
    public void add(Entry entry) {
        emptySinceMs.remove(entry.topic());
        Queue<Entry> queue = byTopic.computeIfAbsent(entry.topic(), any -> new ArrayDeque<>());
        queue.add(entry);
        if (queue.size() == 1) {
            byTime.add(queue);
        }
    }

    /**
     * Removes and returns the next record. Returns null if there is none, or if one of the topics that are read has
     * been empty for less than {@code max.task.idle.ms}.
     */
    public @Nullable Entry poll(Set<String> topics, long nowMs, long maxIdleMs) {
        if (byTime.isEmpty() || (maxIdleMs > 0 && isIdling(topics, nowMs, maxIdleMs))) {
            return null;
        }
        Queue<Entry> queue = byTime.remove();
        Entry next = queue.remove();
        if (!queue.isEmpty()) {
            byTime.add(queue);
        }
        return next;
    }

    public boolean isEmpty() {
        return byTime.isEmpty();
    }

    private boolean isIdling(Set<String> topics, long nowMs, long maxIdleMs) {
        boolean isIdling = false;
        for (String topic : topics) {
            Queue<Entry> queue = byTopic.get(topic);
            if (queue == null || queue.isEmpty()) {
                isIdling |= nowMs - emptySinceMs.computeIfAbsent(topic, any -> nowMs) < maxIdleMs;
            }
        }
        return isIdling;
    }
}
