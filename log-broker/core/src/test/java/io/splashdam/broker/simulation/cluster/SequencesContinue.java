package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.record.BatchView;
import org.jspecify.annotations.Nullable;

/** Checks that the batches of an idempotent producer are committed once and in order, whichever leaders have received them. */
final class SequencesContinue implements Invariant {
    @Override
    public @Nullable String findViolation(Observation seen) {
        for (BatchView batch : seen.batches()) {
            BatchView previous = seen.replica().isLeader() && batch.baseSequence() >= 0 ? previous(seen, batch) : null;
            if (previous != null && !follows(previous, batch)) {
                return "has " + batch + " after " + previous;
            }
        }
        return null;
    }

    /** As in Kafka, a new replica does not know the producers whose batches have been deleted. */
    private static @Nullable BatchView previous(Observation seen, BatchView batch) {
        for (BatchView earlier : seen.committed()
                .batches()
                .headMap(batch.baseOffset(), false)
                .descendingMap()
                .values()) {
            if (earlier.producerId() == batch.producerId()) {
                return earlier.baseOffset() < seen.history().deletableTo() ? null : earlier;
            }
        }
        return null;
    }

    private static boolean follows(BatchView previous, BatchView batch) {
        return batch.producerEpoch() == previous.producerEpoch()
                ? batch.baseSequence() == previous.lastSequence() + 1
                : batch.producerEpoch() > previous.producerEpoch() && batch.baseSequence() == 0;
    }
}
