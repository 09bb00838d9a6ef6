package io.splashdam.app.records;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/** The offsets at which reading ends. They are looked up when reading starts. Used by the reading thread. */
final class EndOffsets {
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(15);

    private final Map<TopicPartition, Long> ends;
    private final Map<TopicPartition, Long> unreached;
    private final boolean isKnown;

    private EndOffsets(Map<TopicPartition, Long> ends, boolean isKnown) {
        this.ends = ends;
        unreached = new HashMap<>(ends);
        this.isKnown = isKnown;
    }

    static EndOffsets never() {
        return new EndOffsets(Map.of(), false);
    }

    /** Returns the current end of each partition. A group member first waits for its assignment. */
    static EndOffsets now(Consumer<byte[], byte[]> consumer) {
        awaitAssignment(consumer);
        return new EndOffsets(Map.copyOf(consumer.endOffsets(consumer.assignment())), true);
    }

    /**
     * Returns the offset of the first record at or after the given time in each partition, or the current end if there
     * is none.
     */
    static EndOffsets at(Consumer<byte[], byte[]> consumer, Instant time) {
        awaitAssignment(consumer);
        return new EndOffsets(Map.copyOf(StartOffset.offsetsAt(consumer, consumer.assignment(), time)), true);
    }

    private static void awaitAssignment(Consumer<byte[], byte[]> consumer) {
        long deadlineNs = System.nanoTime() + LONGEST_WAIT.toNanos();
        while (consumer.assignment().isEmpty()) {
            if (System.nanoTime() > deadlineNs) {
                throw new TimeoutException("no partition was assigned within " + LONGEST_WAIT.toSeconds() + " s");
            }
            // These records have not been printed, so they must be fetched again.
            var early = consumer.poll(Duration.ofMillis(50));
            early.partitions()
                    .forEach(p -> consumer.seek(p, early.records(p).get(0).offset()));
        }
    }

    /** Returns the offset of the first record that is not read. */
    long of(TopicPartition partition) {
        return ends.getOrDefault(partition, Long.MAX_VALUE);
    }

    boolean isReached(Consumer<byte[], byte[]> consumer) {
        if (!isKnown) {
            return false;
        }
        for (TopicPartition partition : List.copyOf(unreached.keySet())) {
            if (!consumer.assignment().contains(partition)) {
                unreached.remove(partition);
            } else if (consumer.position(partition) >= unreached.getOrDefault(partition, 0L)) {
                unreached.remove(partition);
                consumer.pause(List.of(partition));
            }
        }
        return unreached.isEmpty();
    }
}
