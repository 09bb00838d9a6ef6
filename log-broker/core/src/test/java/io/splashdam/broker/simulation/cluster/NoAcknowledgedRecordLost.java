package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchView;
import org.jspecify.annotations.Nullable;

/**
 * Checks that acknowledged batches are committed at their offsets, and that every replica that the controller may elect
 * has all committed records. A loss is therefore found before an election makes it visible.
 */
final class NoAcknowledgedRecordLost implements Invariant {
    @Override
    public @Nullable String findViolation(Observation seen) {
        CommittedLog committed = seen.committed();
        Partition replica = seen.replica();
        if (seen.isRegistered()
                && seen.history().isElectable(seen.broker())
                // An incomplete replica refuses to lead, and steps aside.
                && !replica.log().damage().isIncomplete()
                && replica.flushedEnd() < committed.promisedEnd()) {
            return "ends at " + replica.flushedEnd() + " instead of " + committed.promisedEnd()
                    + ", but may be elected in " + seen.history().state();
        }
        if (replica.startOffset() > seen.history().deletableTo()) {
            return "starts at " + replica.startOffset() + ", but only records below "
                    + seen.history().deletableTo() + " may be deleted";
        }
        for (CommittedLog.Acknowledgement each : committed.uncheckedAcknowledgements()) {
            BatchView batch = committed.batches().get(each.baseOffset());
            if (each.baseOffset() < committed.end() && (batch == null || batch.crc() != each.crc())) {
                return "has committed " + batch + " instead of " + each;
            }
        }
        committed.uncheckedAcknowledgements().removeIf(each -> each.baseOffset() < committed.end());
        return null;
    }
}
