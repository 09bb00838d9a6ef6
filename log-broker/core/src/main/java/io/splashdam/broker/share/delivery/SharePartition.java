package io.splashdam.broker.share.delivery;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.coordinator.share.DeliveryState;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.coordinator.share.StateBatch;
import io.splashdam.broker.coordinator.share.StateBatches;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds the state of the records of one partition for one share group. Owned by the thread of the share partitions.
 *
 * <pre>
 *  complete │ acquired · available · acknowledged · acquired │ never delivered
 *           ▲ start offset             records in flight     ▲ end offset
 * </pre>
 *
 * <p>Each change takes effect at once. The caller stores the result of {@link #takeChange} before it confirms an
 * acknowledgement, and discards this object if that fails. No change is ever undone.
 */
public final class SharePartition {
    /** The heap of one range, with its entry in the map. */
    static final int RANGE_BYTES = 128;

    private final InFlightRanges ranges = new InFlightRanges();
    private final DeliveryListener listener;
    private final int stateEpoch;

    private long startOffset;
    private long storedStartOffset;
    private long exhaustedCount;

    /** Contains all offsets whose stored state is outdated; null if there are none. */
    private @Nullable OffsetRange changed;

    /**
     * Continues from a stored state.
     *
     * @param startOffset the stored start offset, or the chosen one if none is stored
     */
    public SharePartition(ShareState stored, long startOffset, DeliveryListener listener) {
        this.listener = listener;
        stateEpoch = stored.stateEpoch();
        storedStartOffset = stored.startOffset();
        exhaustedCount = stored.exhaustedCount();
        for (StateBatch batch : stored.batches()) {
            var offsets = new OffsetRange(batch.firstOffset(), batch.lastOffset());
            DeliveryState state = batch.state() == DeliveryState.ACQUIRED ? DeliveryState.AVAILABLE : batch.state();
            ranges.put(new InFlightRange(offsets, offsets, state, batch.deliveryCount(), null));
        }
        advanceTo(startOffset);
    }

    /** Returns the epoch of the stored state that this object continues. */
    public int stateEpoch() {
        return stateEpoch;
    }

    /** Returns the first offset that is not complete. */
    public long startOffset() {
        return startOffset;
    }

    /** Returns the offset after the records in flight. */
    public long endOffset() {
        return Math.max(startOffset, ranges.lastOffset() + 1);
    }

    /** Returns the first offset that may be acquired, or {@link Long#MAX_VALUE} if all locks are in use. */
    public long nextOffset(DeliveryRules rules) {
        long offset = startOffset;
        for (InFlightRange range : ranges.all()) {
            if (range.offsets().first() > offset || range.isAvailable()) {
                return offset;
            }
            offset = range.offsets().last() + 1;
        }
        return freeLocks(rules) > 0 ? offset : Long.MAX_VALUE;
    }

    private long freeLocks(DeliveryRules rules) {
        return rules.maxRecordLocks() - (endOffset() - startOffset);
    }

    /**
     * Returns the records that a member would acquire, and changes nothing.
     *
     * @param log consecutive batches, at least one, as a read of the log at {@link #nextOffset} returns them
     */
    public Selection select(List<LogBatch> log, Demand demand, DeliveryRules rules) {
        return new Selector(ranges, log, demand, rules).select(nextOffset(rules), freeLocks(rules));
    }

    /**
     * Returns a selection that skips whole batches. {@link #select} would skip only as many offsets as the member wants
     * records, which can be one offset of a large aborted transaction.
     *
     * @param log as for {@link #select}, but no batch is deliverable
     */
    public Selection selectToSkip(List<LogBatch> log, DeliveryRules rules) {
        long lastOffset = log.getLast().offsets().last();
        return new Selection(List.of(), List.of(), List.of(new OffsetRange(nextOffset(rules), lastOffset)), lastOffset);
    }

    /** Locks the selected records for a member until a monotonic time, and archives the skipped offsets. */
    public void acquire(Selection selection, String memberId, long deadlineMs) {
        selection.newBatches().forEach(ranges::cover);
        var lock = new InFlightRange.Lock(memberId, deadlineMs);
        for (AcquiredRecords records : selection.acquired()) {
            ranges.within(records.offsets()).forEach(range -> ranges.put(range.acquired(lock)));
        }
        for (OffsetRange offsets : selection.skipped()) {
            ranges.cover(offsets);
            for (InFlightRange range : ranges.within(offsets)) {
                if (range.isAvailable()) {
                    change(range.unlocked(DeliveryState.ARCHIVED));
                }
            }
        }
        advanceTo(startOffset);
    }

    /**
     * Applies all acknowledgements of a request, or none if it returns an error. Ignores offsets below the start offset.
     *
     * @param acknowledgements sorted by offset, without overlaps
     */
    public ErrorCode acknowledge(
            String memberId, List<Acknowledgement> acknowledgements, DeliveryRules rules, long nowMs) {
        for (Acknowledgement acknowledgement : acknowledgements) {
            ErrorCode error = check(memberId, acknowledgement, rules);
            if (!error.isNone()) {
                return error;
            }
        }

        var renewal = new InFlightRange.Lock(memberId, nowMs + rules.lockDurationMs());
        for (Acknowledgement acknowledgement : acknowledgements) {
            long offset = Math.max(startOffset, acknowledgement.offsets().first());
            while (offset <= acknowledgement.offsets().last()) {
                OffsetRange offsets = acknowledgement.sameTypeFrom(offset);
                apply(acknowledgement.typeOf(offset), offsets, renewal, rules);
                offset = offsets.last() + 1;
            }
        }
        advanceTo(startOffset);
        return ErrorCode.NONE;
    }

    private ErrorCode check(String memberId, Acknowledgement acknowledgement, DeliveryRules rules) {
        OffsetRange offsets = acknowledgement.offsets().intersection(new OffsetRange(startOffset, Long.MAX_VALUE));
        if (offsets.isEmpty()) {
            return ErrorCode.NONE;
        }
        if (offsets.last() > ranges.lastOffset()) {
            return ranges.isEmpty() ? ErrorCode.INVALID_RECORD_STATE : ErrorCode.INVALID_REQUEST;
        }
        if (!rules.isRenewalEnabled() && acknowledgement.types().contains(AcknowledgeType.RENEW)) {
            return ErrorCode.INVALID_RECORD_STATE;
        }
        long locked = ranges.within(offsets).stream()
                .filter(range -> range.isLockedBy(memberId))
                .mapToLong(range -> range.offsets().size())
                .sum();
        return locked == offsets.size() ? ErrorCode.NONE : ErrorCode.INVALID_RECORD_STATE;
    }

    private void apply(AcknowledgeType type, OffsetRange offsets, InFlightRange.Lock renewal, DeliveryRules rules) {
        listener.onAcknowledged(type, offsets.size());
        for (InFlightRange range : ranges.within(offsets)) {
            switch (type) {
                case ACCEPT -> change(range.unlocked(DeliveryState.ACKNOWLEDGED));
                case REJECT, GAP -> change(range.unlocked(DeliveryState.ARCHIVED));
                case RELEASE -> release(range, rules);
                case RENEW -> ranges.put(range.renewed(renewal));
            }
        }
    }

    /** Releases all records of a member. */
    public void releaseAll(String memberId, DeliveryRules rules) {
        matching(range -> range.isLockedBy(memberId)).forEach(range -> release(range, rules));
        advanceTo(startOffset);
    }

    /** Releases the records whose locks have expired. */
    public void expireLocks(DeliveryRules rules, long nowMs) {
        for (InFlightRange range : matching(each -> each.deadlineMs() <= nowMs)) {
            listener.onLockExpired(range.offsets().size());
            release(range, rules);
        }
        advanceTo(startOffset);
    }

    private List<InFlightRange> matching(Predicate<InFlightRange> condition) {
        return ranges.all().stream().filter(condition).toList();
    }

    private void release(InFlightRange range, DeliveryRules rules) {
        if (range.deliveryCount() < rules.deliveryCountLimit()) {
            change(range.unlocked(DeliveryState.AVAILABLE));
        } else {
            change(range.unlocked(DeliveryState.ARCHIVED));
            exhaustedCount += range.offsets().size();
            listener.onExhausted(range.offsets(), range.deliveryCount());
        }
    }

    private void change(InFlightRange range) {
        ranges.put(range);
        changed = changed == null ? range.offsets() : changed.spanWith(range.offsets());
    }

    /** Moves the start offset to an offset, such as the log start offset, and past the complete records that follow. */
    public void advanceTo(long offset) {
        startOffset = Math.max(startOffset, offset);
        InFlightRange first = ranges.at(startOffset);
        while (first != null && first.isComplete()) {
            startOffset = first.offsets().last() + 1;
            first = ranges.at(startOffset);
        }
        ranges.removeBefore(startOffset);
    }

    /** Returns when the next lock expires, or {@link Long#MAX_VALUE} if no record is locked. */
    public long nextDeadlineMs() {
        long next = Long.MAX_VALUE;
        for (InFlightRange range : ranges.all()) {
            next = Math.min(next, range.deadlineMs());
        }
        return next;
    }

    /**
     * Returns the heap that the ranges can need. Each delivered record may get a range of its own, so its room is
     * reserved at the first delivery. An acknowledgement therefore never has to be refused for lack of memory.
     */
    public long reservedBytes() {
        long count = 0;
        for (InFlightRange range : ranges.all()) {
            count += range.isComplete() || range.deliveryCount() == 0
                    ? 1
                    : range.offsets().size();
        }
        return count * RANGE_BYTES;
    }

    /** Returns whether the stored state is outdated. */
    public boolean hasChange() {
        return changed != null || startOffset != storedStartOffset;
    }

    /** Returns what has changed since the previous call. The caller must store the changes in their order. */
    public ShareState takeChange() {
        List<StateBatch> batches = changed == null ? List.of() : storedBatches(changed);
        changed = null;
        storedStartOffset = startOffset;
        long complete = matching(InFlightRange::isComplete).stream()
                .mapToLong(range -> range.offsets().size())
                .sum();
        return new ShareState(
                stateEpoch, startOffset, (int) Math.min(complete, Integer.MAX_VALUE), exhaustedCount, batches);
    }

    private List<StateBatch> storedBatches(OffsetRange offsets) {
        List<StateBatch> batches = new ArrayList<>();
        for (InFlightRange range : ranges.within(offsets)) {
            StateBatch next = range.stored();
            if (next.state() != DeliveryState.AVAILABLE || next.deliveryCount() > 0) {
                batches.add(next);
            }
        }
        return StateBatches.combine(List.of(), batches, startOffset);
    }
}
