package io.splashdam.broker.producer;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the second batch of a new producer from overtaking its first one, which may have failed because of an election.
 *
 * <p>A partition must accept any sequence number from a producer that it does not know, because the producer's state may
 * have expired (KIP-360). Such a batch is refused once. A producer retries its batches in order, so if the same batch
 * comes again while the producer is still unknown, no earlier one is outstanding. Owned by the append thread.
 */
public final class UnknownProducers {
    private static final int MAX_PRODUCERS = 10_000;

    /** All clients retry after this error, without resetting their sequence numbers. */
    private static final SequenceCheck SEND_AGAIN = new SequenceCheck.Rejected(
            ErrorCode.NOT_ENOUGH_REPLICAS,
            "The partition does not know this producer, and earlier batches may be missing. Send the batch again.");

    /** The last ascending run of refused batches, by producer id; the oldest first. */
    private final Map<Long, Run> refused = new LinkedHashMap<>();

    private final Budget.Ledger ledger;

    private record Run(int firstSequence, int lastSequence, Owner owner) {}

    /** Creates an empty list. Each producer in it counts in the ledger like one that the partition knows. */
    public UnknownProducers(Budget.Ledger ledger) {
        this.ledger = ledger;
    }

    /** Checks a batch of a producer that has no batches in the partition. */
    public SequenceCheck check(long producerId, int baseSequence, Owner owner) {
        Run run = refused.get(producerId);
        if (baseSequence <= 0 || (run != null && run.firstSequence() == baseSequence)) {
            release(refused.remove(producerId));
            return SequenceCheck.IN_SEQUENCE;
        }
        // The first batch of the previous run may never come again, if it was a delayed copy of an acknowledged one.
        int first = run != null && baseSequence > run.lastSequence() ? run.firstSequence() : baseSequence;
        release(refused.put(producerId, new Run(first, baseSequence, owner)));
        ledger.add(owner, 1);
        if (refused.size() > MAX_PRODUCERS) {
            release(refused.remove(refused.keySet().iterator().next()));
        }
        return SEND_AGAIN;
    }

    /** Forgets all refused batches. A producer that is still retrying is refused once more. */
    public void clear() {
        refused.values().forEach(this::release);
        refused.clear();
    }

    private void release(@Nullable Run run) {
        if (run != null) {
            ledger.add(run.owner(), -1);
        }
    }
}
