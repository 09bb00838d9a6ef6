package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.EndTransactionMarker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a replica has every record from its start to its high watermark, unless compaction may remove it.
 * {@link DeletionsAreKept} checks the tombstones and markers that have expired.
 */
final class OffsetsHaveNoHoles implements Invariant {
    @Override
    public @Nullable String findViolation(Observation seen) {
        long highWatermark = seen.replica().highWatermark();
        if (highWatermark > seen.committed().end() || highWatermark < seen.from()) {
            return "has the high watermark " + highWatermark + ", which is not from " + seen.from() + " to "
                    + seen.committed().end();
        }
        Map<Long, BatchView> copies = new HashMap<>();
        seen.batches().forEach(each -> copies.put(each.baseOffset(), each));
        Long first = seen.committed().batches().floorKey(seen.from());
        for (BatchView original : seen.committed()
                .batches()
                .subMap(first == null ? 0 : first, highWatermark)
                .values()) {
            boolean isInRange = original.nextOffset() > seen.from() && original.nextOffset() <= highWatermark;
            if (isInRange && !isComplete(seen, copies.get(original.baseOffset()), original)) {
                return "lacks records of " + original;
            }
        }
        return null;
    }

    /**
     * Such a marker is removed after its records, whatever {@code delete.retention.ms} is
     * (docs/internals/design/retention.md).
     */
    private static boolean isCommitMarker(BatchView batch) {
        return batch.isControl() && EndTransactionMarker.of(batch).isCommit();
    }

    private static boolean isComplete(Observation seen, @Nullable BatchView copy, BatchView original) {
        if (copy != null && copy.count() == original.count()) {
            return true;
        }
        List<Batches.Entry> missing = Batches.records(original);
        missing.removeAll(copy == null ? List.of() : Batches.records(copy));
        return seen.replica().log().config().compact()
                && missing.stream()
                        .allMatch(each -> each.offset() < seen.from()
                                || isCommitMarker(original)
                                || (original.isControl() || each.value() == null)
                                        && seen.history().mayExpire()
                                || !original.isControl() && seen.committed().isObsolete(original, each));
    }
}
