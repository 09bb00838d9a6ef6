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

    private final Sequencer.Gate gate;

    /** @param gate leads from the sources to the stage of the cycle */
    ReturningRecords(Sequencer.Gate gate) {
        this.gate = gate;
    }

    void add(LocalPartition partition) {
        queue.add(partition);
    }

    /** Forgets the records of a partition that delivers them itself. */
    void remove(LocalPartition partition) {
        queue.removeIf(partition::equals);
    }

    /** Delivers all records, including those that their readers add. */
    void deliver() {
        while (!queue.isEmpty()) {
            queue.remove().deliverNext();
        }
    }

    /** Returns true if there are records, and their cause does not still wait for an asynchronous call. */
    boolean isDue() {
        return !queue.isEmpty() && gate.isOpen();
    }
}
