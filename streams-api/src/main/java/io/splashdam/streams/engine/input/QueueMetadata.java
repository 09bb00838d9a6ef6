package io.splashdam.streams.engine.input;

import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.order.InputOrder;
import io.splashdam.streams.engine.order.MergeState;
import io.splashdam.streams.engine.order.Position;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.time.InputHold;
import io.splashdam.streams.engine.time.PartitionClock;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the metadata that a {@link RecordQueue} commits with its offset, so that a later run continues in the same order.
 *
 * <p>Owned by the stream thread.
 */
final class QueueMetadata {
    /**
     * The entry in the metadata of an offset that is committed inside a block, or with the progress of writers; see
     * {@link Origin#offsetOfRow}. It ties that progress to the offset, because MirrorMaker copies metadata to other offsets.
     */
    static final String NEXT_ROW = CommitMetadata.OF_INPUT + "row";

    private final Task task;
    private final InputOrder order;
    private final Lanes lanes;
    private final PartitionClock clock;

    /** Null unless the partition holds time. */
    private final @Nullable InputHold hold;

    private CommitMetadata committed = CommitMetadata.NONE;

    // See EndMarks.
    private long endMark;
    private boolean isOfEarlierEnd;

    /** The times of the task at the last commit of a bypassed partition. */
    private @Nullable CommitMetadata bypassedTimes;

    QueueMetadata(Task task, InputOrder order, Lanes lanes, PartitionClock clock, @Nullable InputHold hold) {
        this.task = task;
        this.order = order;
        this.lanes = lanes;
        this.clock = clock;
        this.hold = hold;
    }

    /** Continues from the metadata of the committed offset. */
    void resume(CommitMetadata metadata) {
        committed = metadata;
        task.resume(task.source(order.topic()), metadata);
        clock.resume(metadata);
        endMark = EndMarks.of(metadata);
        isOfEarlierEnd = true;
    }

    /** Returns the metadata from which the queue has continued. */
    CommitMetadata committed() {
        return committed;
    }

    /**
     * Returns the metadata to commit with an offset.
     *
     * @param reportedRow the first row that has not been processed
     * @param isSplit false if all records go to one lane
     * @param unpositioned the lane of {@link PositionHeader#NO_WRITER}, or null if there is none
     */
    CommitMetadata toCommit(long offset, long reportedRow, boolean isSplit, @Nullable Lane unpositioned) {
        if (order.isBypassed()) {
            return ofBypassed();
        }
        CommitMetadata metadata = clock.addEntries(task.commitMetadata(clock.partitionTimeMs()));
        metadata = hold == null ? metadata : hold.addEntry(metadata);
        metadata = endMark > 0 ? metadata.with(EndMarks.ENTRY, endMark) : metadata;
        metadata = unpositioned == null ? metadata : unpositioned.outliers().addEntry(metadata);
        metadata = task.isTentative() ? metadata.with(MergeState.TENTATIVE, 1) : metadata;
        long baseRow = Origin.offsetOfRow(offset, 0);
        boolean isInBlock = Origin.blockOfRow(reportedRow) == offset && reportedRow > baseRow;
        baseRow = isInBlock ? reportedRow : baseRow;
        SortedMap<Long, MergeState.Progress> writers = new TreeMap<>();
        for (Lane lane : lanes.all()) {
            MergeState.Progress own = lane.progress();
            long impliedMs = isSplit ? TaskProgress.NONE : clock.partitionTimeMs();
            // The time of a writer that no longer exists would stay in the metadata for ever.
            boolean isKnown = lane.needsPromises() || lane.writer() == PositionHeader.NO_WRITER;
            long timeMs = isKnown && order.hasLogicalTime(lane.writer()) ? own.logicalTimeMs() : impliedMs;
            long nextRow = isSplit && lane.hasProcessedFrom(baseRow) ? own.nextRow() : baseRow;
            if (nextRow > baseRow || timeMs != impliedMs) {
                writers.put(lane.writer(), new MergeState.Progress(nextRow, timeMs));
            }
        }
        metadata = isInBlock || !writers.isEmpty() ? metadata.with(NEXT_ROW, baseRow) : metadata;
        // Connected tasks may have been independent in the last plan, so the lower bound of another one can be too far
        // ahead.
        Position lowerBound =
                task.isAtResumed() ? MergeState.decode(committed.order()).lowerBound() : task.lowerBound();
        long reachedMs = reachedMs();
        metadata = order.isOrdered() && reachedMs < lowerBound.timeMs()
                ? metadata.with(MergeState.BEHIND, reachedMs)
                : metadata;
        return metadata.withOrder(new MergeState(lowerBound, clock.outputTimes(), writers).encode());
    }

    /** Returns what a task with this input has committed before it gets its first record or promise. */
    private CommitMetadata ofBypassed() {
        CommitMetadata metadata = clock.addEntries(task.commitMetadata(task.streamTimeMs()));
        metadata = endMark > 0 ? metadata.with(EndMarks.ENTRY, endMark) : metadata;
        return metadata.withOrder(new MergeState(Position.FIRST, clock.outputTimes(), new TreeMap<>()).encode());
    }

    /**
     * Returns true if the unchanged offset of a bypassed partition has to be committed.
     *
     * @param hasGotRecords true if records have been passed in memory since the last call
     */
    boolean takeBypassedChange(boolean hasGotRecords) {
        endMark = isOfEarlierEnd && hasGotRecords ? 0 : endMark;
        CommitMetadata before = bypassedTimes;
        bypassedTimes = ofBypassed();
        // The next owner of a task waits for the open transactions with its offsets.
        return hasGotRecords || !bypassedTimes.equals(before);
    }

    /** Returns the greatest logical time that has been read, including that of a waiting record. */
    private long reachedMs() {
        return lanes.all().stream()
                .mapToLong(lane -> lane.position().timeMs())
                .filter(timeMs -> timeMs >= 0)
                .max()
                .orElseGet(() -> MergeState.reachedBy(committed).timeMs());
    }

    long endMark() {
        return endMark;
    }

    void setEndMark(int operator) {
        endMark = operator;
        isOfEarlierEnd = false;
    }

    void onInputEnded() {
        isOfEarlierEnd = true;
    }

    /** Removes the mark of an earlier end of the input if further records have been processed. */
    void onProgress(InputProgress taken) {
        endMark = isOfEarlierEnd && taken.count() > 0 ? 0 : endMark;
    }
}
