package io.splashdam.streams.engine.input;

import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.order.InputOrder;
import io.splashdam.streams.engine.order.Merge;
import io.splashdam.streams.engine.order.MergeState;
import io.splashdam.streams.engine.order.Outliers;
import io.splashdam.streams.engine.order.Position;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.order.PositionRule;
import io.splashdam.streams.engine.order.ReplayTimes;
import io.splashdam.streams.engine.order.SnapshotHeader;
import io.splashdam.streams.engine.order.TimedPosition;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.task.TaskInput;
import io.splashdam.streams.engine.time.PartitionClock;
import io.splashdam.streams.engine.time.WriterClock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds the records of one writer in one partition, until their task processes them one by one. All producers outside of
 * the pipeline count as one writer.
 *
 * <p>Owned by the stream thread.
 */
final class Lane implements Merge.Input {
    private final RecordQueue queue;
    private final long writer;
    private final TaskInput input;
    private final PositionRule rule;

    /** True if records are read only when they are processed, because their positions do not depend on that. */
    private final boolean sharesInput;

    private final boolean needsTimedPositions;
    private final boolean isStray;
    private final boolean isTable;
    private final boolean mayHaveSnapshotRows;

    /** True for a versioned table. Its rows are not delayed by the newer rows before them, not even by those of an earlier run. */
    private final boolean readsRowsEarly;

    /** Null unless the partition holds time. */
    private final @Nullable ScannedInput scanned;

    private final Deque<Slice> slices = new ArrayDeque<>();
    private final @Nullable PackedInput packed;

    /** Null if no round is needed to know that the lane has no further records. */
    private @Nullable WriterClock clock;

    /** All records of the writer before this offset have been added. */
    private long addedOffset;

    /** The first row that has not been processed; see {@link Origin#offsetOfRow}. It may be before all queued rows. */
    private long nextRow;

    /** No row from this one on has been processed. */
    private long untouchedRow;

    /** True if the record at {@link #index} of the first slice has been read. */
    private boolean isRead;

    /** The first slice, while it has further records. Most records then need not look at the queue. */
    private @Nullable Slice current;

    private int index;
    private long nextTimestampMs;
    private long round;
    private long sizeBytes;

    /** The position of the record that has been read, or of the last one. */
    private final Position position = new Position();

    private final TimedPosition timedPosition = new TimedPosition(position);

    /** The logical time of the processed records. */
    private long logicalTimeMs = TaskProgress.NONE;

    /** True if the time of {@link #position} is in the future, and too few records follow to tell whether it is an outlier. */
    private boolean isTentative;

    /** True if records have been added since the last {@link #lookAhead}. */
    private boolean hasGrown;

    /** The round from which other lanes have not waited for this one, or 0 if they do. */
    private long overtakenRound;

    private final Outliers outliers = new Outliers();

    /** Consecutive records of a batch: those from {@link #from} to {@link #to} (exclusive). */
    interface Slice {
        SourceBatch batch();

        int from();

        int to();

        /** Reads a record and returns its timestamp. */
        long read(int index);

        /** Reads the timed position that its writer has given a record. Returns false if it has none. */
        default boolean readTimedPosition(int index, TimedPosition into) {
            int partition = batch().partition().partition();
            return batch().records().readPosition(index, partition, into) != PositionHeader.NO_WRITER;
        }

        /** Returns the number of a record among all rows of the partition. The index may be the number of records. */
        default long row(int index) {
            return Origin.offsetOfRow(batch().offset(index), 0);
        }

        /** Processes the record that has been read. */
        void process(int index);
    }

    private record WholeBatch(SourceBatch batch, TaskInput input) implements Slice {
        private static final int PREFETCHED_ROWS = 32;

        @Override
        public int from() {
            return 0;
        }

        @Override
        public int to() {
            return batch.records().count();
        }

        @Override
        public long read(int index) {
            if (index % PREFETCHED_ROWS == 0) {
                batch.records().prefetch(index, PREFETCHED_ROWS);
            }
            return input.read(batch.records(), index, batch.partition(), batch.offset(index));
        }

        @Override
        public void process(int index) {
            input.process();
        }
    }

    Lane(RecordQueue queue, long writer, TaskInput input, PositionRule rule, @Nullable PackedInput packed) {
        this.queue = queue;
        this.writer = writer;
        this.input = input;
        this.rule = rule;
        this.sharesInput = rule instanceof PositionRule.OfWriter;
        this.needsTimedPositions = rule.needsTimedPositions();
        this.packed = packed;
        this.scanned = queue.scannedInput();
        this.readsRowsEarly = scanned != null && scanned.hold().rule().readsRowsEarly();
        this.isStray = queue.order().isStray(writer);
        this.isTable = queue.order().kind() == InputOrder.Kind.TABLE;
        this.mayHaveSnapshotRows =
                (isTable || !needsTimedPositions) && !queue.order().extractsTimestamps();
    }

    RecordQueue queue() {
        return queue;
    }

    long writer() {
        return writer;
    }

    Outliers outliers() {
        return outliers;
    }

    /** Makes other lanes wait for the promises of the writer. */
    void awaitPromises(PartitionClock partition) {
        clock = partition.addWriter(timedPosition);
    }

    /** Requires {@link #needsPromises}. */
    WriterClock clock() {
        return Objects.requireNonNull(clock);
    }

    boolean needsPromises() {
        return clock != null;
    }

    /** Returns true if the {@link #lowerBound} changes only when records or promises arrive. */
    boolean dependsOnlyOnLog() {
        return clock != null && !queue.isIdling();
    }

    /** See {@link RecordQueue#valueCodec}. */
    @Nullable
    Codec<?> valueCodec() {
        return packed == null ? input.usedValueCodec() : null;
    }

    /** Continues at a row. The lane must be empty. */
    void startAt(MergeState.Progress progress) {
        nextRow = progress.nextRow();
        untouchedRow = nextRow;
        addedOffset = Origin.blockOfRow(nextRow);
        logicalTimeMs = progress.logicalTimeMs();
        if (logicalTimeMs != TaskProgress.NONE && queue.isSplit()) {
            input.resume(logicalTimeMs);
        }
        if (packed != null) {
            packed.skipBefore(nextRow);
        }
    }

    /** Returns the progress from which {@link #startAt} continues. */
    MergeState.Progress progress() {
        return new MergeState.Progress(nextRow(), logicalTimeMs);
    }

    long logicalTimeMs() {
        return logicalTimeMs;
    }

    /** Returns the first row that has not been processed. */
    long nextRow() {
        return isEmpty() && Origin.blockOfRow(nextRow) != addedOffset ? Origin.offsetOfRow(addedOffset, 0) : nextRow;
    }

    /** Returns false if a restart at this row would repeat no record of the lane. */
    boolean hasProcessedFrom(long row) {
        return untouchedRow > row;
    }

    long addedOffset() {
        return addedOffset;
    }

    /** Notes that the writer has no further records before an offset. */
    void advanceTo(long offset) {
        addedOffset = offset;
    }

    /** Forgets that records from an offset on have been added or processed. Queued records remain. */
    void rewindTo(long offset) {
        addedOffset = Math.min(addedOffset, offset);
        nextRow = Math.min(nextRow, Origin.offsetOfRow(offset, 0));
        if (packed != null && isEmpty()) {
            packed.skipBefore(nextRow);
        }
    }

    /** Adds a batch, which the lane owns from now on. */
    void add(SourceBatch batch) {
        if (isEmpty()) {
            // The offset goes back if the log has been truncated.
            boolean isResumed = Origin.blockOfRow(nextRow) == batch.offset(0);
            nextRow = isResumed ? nextRow : Origin.offsetOfRow(batch.offset(0), 0);
        }
        addedOffset = batch.nextOffset();
        hasGrown = true;
        batch.setQueuedMs(queue.context().nowMs());
        if (packed != null) {
            packed.add(batch);
            return;
        }
        sizeBytes += RecordQueue.sizeBytes(batch);
        slices.add(new WholeBatch(batch, input));
    }

    long sizeBytes() {
        return packed == null ? sizeBytes : sizeBytes + packed.sizeBytes();
    }

    boolean isEmpty() {
        return sizeBytes() == 0;
    }

    /** Returns true if a record can be processed, and reads it. False if the lane is empty, or waits for a scan. */
    @Override
    public boolean hasNext() {
        return isRead || readNext();
    }

    private boolean readNext() {
        if (queue.clock().awaitsScan()) {
            updateClockIfEmpty();
            return false;
        }
        Slice slice = current != null ? current : beginSlice();
        if (slice == null) {
            updateClockIfEmpty();
            return false;
        }
        RecordBatch records = slice.batch().records();
        long logTimestampMs = records.timestampMs(index);
        nextTimestampMs = sharesInput ? logTimestampMs : slice.read(index);
        boolean confirmsLast = isTentative
                && Outliers.isConfirmed(
                        position.timeMs(), nextTimestampMs, queue.context().nowMs());
        long previousMs = confirmsLast ? position.timeMs() : logicalTimeMs;
        if (needsTimedPositions
                && !slice.readTimedPosition(index, timedPosition)
                && writer != PositionHeader.NO_WRITER) {
            throw new IllegalStateException("Expected a position at offset "
                    + slice.batch().offset(index) + " of " + queue.partition() + ", but found none");
        }
        long snapshotMs = mayHaveSnapshotRows && records.hasOtherHeaders(index)
                ? SnapshotHeader.timeMs(records.otherHeaders(index), isTable)
                : SnapshotHeader.NONE;
        ReplayTimes.Range replayed = packed == null ? queue.context().replayRange(slice.batch(), index) : null;
        if (replayed != null && replayed.rule() == ReplayTimes.Rule.EXACTLY) {
            snapshotMs = replayed.timeMs();
        }
        boolean isOfSnapshot = snapshotMs >= 0;
        long leastMs = isOfSnapshot || readsRowsEarly ? 0 : previousMs;
        if (replayed != null) {
            leastMs = Math.max(leastMs, replayed.leastMs(logTimestampMs));
        }
        long orderedMs = scanned == null
                ? nextTimestampMs
                : scanned.onRecord(writer, Origin.blockOfRow(nextRow), nextTimestampMs);
        rule.locate(nextRow, isOfSnapshot ? snapshotMs : orderedMs, leastMs, timedPosition);
        isTentative = isAheadOf(logicalTimeMs) && queue.isOrdered();
        if (isTentative) {
            lookAhead();
        }

        if (clock != null) {
            clock.onRecord(round);
        }
        queue.clock().onRead(nextTimestampMs, logTimestampMs);
        isRead = true;
        return true;
    }

    private boolean isAheadOf(long neighbourMs) {
        return queue.context().isIsolated(position.timeMs(), neighbourMs);
    }

    @Override
    public boolean isTentative() {
        return isTentative && isRead;
    }

    /** Compares a tentative record with those that have arrived behind it. Returns true if its position has changed. */
    boolean reconsider() {
        long beforeMs = position.timeMs();
        if (isTentative() && hasGrown) {
            lookAhead();
        }
        return position.timeMs() != beforeMs;
    }

    /** Gives the next record the time of a later one if that shows it to be an outlier (docs/internals/order.md#the-order). */
    private void lookAhead() {
        hasGrown = false;
        int left = sharesInput ? Outliers.NEIGHBOURS_OF_RESULT : Outliers.NEIGHBOURS;
        Slice first = slices.element();
        for (Slice slice : slices) {
            left = compareWith(slice, slice.equals(first) ? index + 1 : slice.from(), left);
        }
        PackedInput blocks = packed == null ? null : packed.remaining();
        while (left > 0 && blocks != null && blocks.unpackNext()) {
            left = compareWith(blocks, 0, left);
        }
        isTentative = left > 0;
        if (!sharesInput) {
            // The input holds only the record that it has read last.
            first.read(index);
        }
    }

    /** Looks at up to {@code count} records of a slice. Returns how many more are needed. */
    private int compareWith(Slice slice, int from, int count) {
        TimedPosition later = new TimedPosition(new Position());
        int left = count;
        for (int i = from; i < slice.to() && left > 0; i++) {
            long timeMs = sharesInput && slice.readTimedPosition(i, later)
                    ? later.position().timeMs()
                    : slice.read(i);
            if (timeMs >= 0 && isAheadOf(timeMs)) {
                position.setTime(Math.max(logicalTimeMs, timeMs));
            }
            left = isAheadOf(logicalTimeMs) ? left - 1 : 0;
        }
        return left;
    }

    /** Returns the first slice that has a record, or null. */
    private @Nullable Slice beginSlice() {
        for (Slice slice = firstSlice(); slice != null; slice = firstSlice()) {
            index = slice.from();
            nextRow = slice.row(index);
            if (index < slice.to()) {
                round = slice.batch().round();
                current = slice;
                return slice;
            }
            // A batch without records only advances the offset, for example past a transaction marker.
            remove(slice);
        }
        return null;
    }

    private void updateClockIfEmpty() {
        if (clock != null && isEmpty()) {
            clock.onEmpty(addedOffset);
        }
    }

    private @Nullable Slice firstSlice() {
        if (packed != null && slices.isEmpty() && packed.unpackNext()) {
            slices.add(packed);
            sizeBytes += RecordQueue.sizeBytes(packed.batch());
        }
        return slices.peek();
    }

    private void remove(Slice slice) {
        slices.remove();
        current = null;
        index = 0;
        if (slice.to() == slice.batch().records().count()) {
            sizeBytes -= RecordQueue.sizeBytes(slice.batch());
            if (packed == null) {
                queue.recycle(slice.batch());
            }
        }
    }

    @Override
    public Position position() {
        return position;
    }

    @Override
    public long round() {
        return scanned == null ? round : Math.max(round, scanned.roundAfterSnapshot());
    }

    @Override
    public Position lowerBound(long ofRound) {
        Position promised = promisedLowerBound(ofRound);
        return isOvertaken() && !queue.hasSkipped(this) ? Position.LAST : promised;
    }

    private Position promisedLowerBound(long ofRound) {
        updateClockIfEmpty();
        boolean expectsMore = !isTentative() && (!isEmpty() || queue.isIdling());
        Position promised = expectsMore
                ? Position.FIRST
                : clock != null
                        ? clock.promiseAt(addedOffset).lowerBound(ofRound)
                        : queue.hasNoMore(this) ? Position.LAST : Position.FIRST;
        // Records without a position that have been skipped must not be overtaken either.
        boolean isBound = rule.isMonotonic() && !readsRowsEarly && (!isStray || !queue.isSplit());
        // Like a promise, a writer's position covers only records that were there: old input may reach the writer
        // later.
        isBound &= !sharesInput || ofRound <= round;
        return isBound && !isTentative && !queue.isIdling() ? Position.max(position, promised) : promised;
    }

    /** Returns the wall-clock time at which the next record was added, or the greatest time if there is none. */
    long queuedMs() {
        return current == null ? Long.MAX_VALUE : current.batch().queuedMs();
    }

    /** Returns true if an awaited lane has all records that can be read, so that its reader is not the slow one. */
    boolean waitsForWriter() {
        return queue.isOrdered()
                && (isEmpty() || isTentative())
                && !queue.hasSkipped(this)
                && queue.context().isReadToEnd(queue.partition(), false);
    }

    /** Lets the records of other lanes pass, until the writer has processed all the input that it has now. */
    void overtake() {
        overtakenRound = queue.context().nextRound();
    }

    boolean isOvertaken() {
        return overtakenRound > 0;
    }

    /** Ends {@link #overtake} if the writer has caught up. Returns true in that case. */
    boolean rejoin() {
        overtakenRound = promisedLowerBound(overtakenRound).compareTo(Position.LAST) == 0 ? 0 : overtakenRound;
        return !isOvertaken();
    }

    /** Returns the timestamp of the next record. Requires {@link #hasNext}. */
    long nextTimestampMs() {
        return nextTimestampMs;
    }

    /** Processes the next record. Requires {@link #hasNext}. */
    void processNext() {
        Slice slice = Objects.requireNonNull(current);
        if (sharesInput) {
            slice.read(index);
        }
        int processed = index++;
        isRead = false;
        if (!isTentative) {
            reportOutlier(slice.batch().offset(processed));
            logicalTimeMs = position.timeMs();
        }
        nextRow = slice.row(index);
        untouchedRow = nextRow;

        queue.onProcessed(slice.batch().offset(processed), nextTimestampMs);
        if (index == slice.to()) {
            remove(slice);
        }
        slice.process(processed);
        updateClockIfEmpty();
    }

    /** Reports the record that has set the logical time, if the one at this offset shows it to be an outlier. */
    private void reportOutlier(long offset) {
        if (!(rule instanceof PositionRule.OfSource) || nextTimestampMs < 0) {
            return;
        }
        long behindMs = logicalTimeMs - nextTimestampMs;
        if (position.timeMs() > logicalTimeMs) {
            outliers.onAdvance(offset, position.timeMs() == nextTimestampMs ? -behindMs : 0);
        } else if (outliers.onBehind(behindMs)) {
            // An outlier in an unversioned table gives joins wrong rows.
            boolean isSerious = isTable ? !readsRowsEarly : scanned == null && outliers.isLasting();
            queue.context().reportOutlier(queue.partition(), outliers.offset(), logicalTimeMs, behindMs, isSerious);
        }
    }

    /** Returns the timestamp that the next record has in the log, or {@code otherwiseMs} if that is unknown. */
    long nextLogTimestampMs(long otherwiseMs) {
        Slice slice = slices.peek();
        return slice != null && slice.from() < slice.to()
                ? slice.batch().records().timestampMs(Math.max(index, slice.from()))
                : otherwiseMs;
    }
}
