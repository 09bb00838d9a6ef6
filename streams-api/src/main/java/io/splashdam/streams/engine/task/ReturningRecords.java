package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.time.Sequencer;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Holds the records in a cycle of {@linkplain LocalPartition in-memory partitions}, in the order in which they were
 * written. They cannot be delivered at once, because their reader may be in the middle of a record.
 *
 * <pre>
 *   order 7 ─► join ─► groupBy ─► total ─┐     order 7 meets the total without itself,
 *               ▲────────────────────────┘     and order 8 the total with order 7
 * </pre>
 *
 * <p>Owned by the stream thread.
 */
final class ReturningRecords {
    /** Has the partition of each record. */
    private final Queue<LocalPartition> queue = new ArrayDeque<>();

    private final Sequencer sequencer;
    private final Sequencer.Gate gate;
    private final long maxBytes;

    /** The size of the records that have been added since the queue was last empty. */
    private long bytes;

    /** @param stage that of the cycle's sinks */
    ReturningRecords(Sequencer sequencer, int stage, long maxBytes) {
        this.sequencer = sequencer;
        this.gate = sequencer.gate(0, stage);
        this.maxBytes = maxBytes;
    }

    /** @throws IllegalStateException if the records are too large. Delivering some of them early would change results */
    void add(LocalPartition partition, long addedBytes) {
        bytes = (queue.isEmpty() ? 0 : bytes) + addedBytes;
        queue.add(partition);
        sequencer.addReturning(1);
        if (bytes > maxBytes) {
            throw new IllegalStateException(
                    "this record causes more than " + maxBytes + " bytes that wait until they come back through "
                            + partition.topic()
                            + ". The limit is an eighth of the heap, and at most 1 GB. Increase -Xmx, or set processing.order=arrival");
        }
    }

    /** Delivers all records, including those that their readers add. */
    void deliver() {
        while (!queue.isEmpty()) {
            sequencer.addReturning(-1);
            queue.remove().deliverNext();
        }
    }

    /** Returns true if there are records, and their cause does not still wait for an asynchronous call. */
    boolean isDue() {
        return !queue.isEmpty() && gate.isOpen();
    }
}
