package io.splashdam.streams.engine.input;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.metrics.InputLags;
import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.order.InputOrder;
import io.splashdam.streams.engine.order.MergeState;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.order.PositionRule;
import io.splashdam.streams.engine.order.Promise;
import io.splashdam.streams.engine.order.SnapshotHeader;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.plan.order.InputWait;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.source.Snapshot;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.task.TaskInput;
import io.splashdam.streams.engine.time.InputHold;
import io.splashdam.streams.engine.time.PartitionClock;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.kstream.Watermarks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the records of one partition that have been read from the log, in a {@link Lane} for each writer that the
 * task has to tell apart. It commits the offset of the first record that waits, and how far each lane is beyond that.
 *
 * <p>Owned by the stream thread.
 */
public final class RecordQueue {
    private static final long NOT_EMPTY = Long.MIN_VALUE;

    /** The objects and arrays of a batch without records. Live input can have a batch for each record. */
    private static final long BATCH_BYTES = 400;

    /** Earlier topologies have had other writers, but any producer can invent them too. */
    private static final int MAX_UNKNOWN_WRITERS = 2_048;

    private final Task task;
    private final InputOrder order;
    private final InputContext context;
    private final Lanes lanes;
    private final PartitionClock clock;
    private final QueueMetadata metadata;
    private final List<Lane> strays = new ArrayList<>();

    /** Null unless the partition holds time. */
    private final @Nullable ScannedInput scanned;

    /** False if all records go to one lane. */
    private boolean isSplit;

    /** The lane of {@link PositionHeader#NO_WRITER}, once it exists. */
    private @Nullable Lane unpositioned;

    /** The progress of the lanes that are created now. */
    private long firstRow;

    /** The first row that has not been processed, as of the last {@link #takeProgress}. */
    private long reportedRow;

    private boolean hasMoved;

    /** True if all records are processed and reported. A poll then need not look at the lanes. */
    private boolean isDrained;

    /** True if records or promises have arrived since the last {@link #takeChange}. */
    private boolean hasChanged;

    /** The records before this offset were in the log when the round {@link #knownRound} began. */
    private long knownOffset;

    private long knownRound;
    private long roundEndOffset;
    private long emptySinceMs = NOT_EMPTY;

    private InputProgress progress = new InputProgress();

    /** @param watermarks null if the source has none */
    public RecordQueue(Task task, InputOrder order, InputContext context, @Nullable Watermarks watermarks) {
        this.task = task;
        this.order = order;
        this.context = context;
        this.lanes = new Lanes(this::newLane, order.kind() == InputOrder.Kind.PACKED);
        InputWait wait = order.inputWait();
        InputHold hold = wait == null ? null : new InputHold(wait, context.arrivals(order.topic(), wait));
        this.scanned = hold == null
                ? null
                : new ScannedInput(order, hold, task.addSource(order.topic()), lanes::logicalTimeMs, context);
        this.clock = new PartitionClock(order, task.id().subtopology(), watermarks, hold, context, this::isEmpty);
        this.metadata = new QueueMetadata(task, order, lanes, clock, hold);
        this.isSplit = !order.writers().isEmpty();
        for (long writer : order.writers()) {
            lanes.of(writer == order.claimant() ? PositionHeader.NO_WRITER : writer)
                    .awaitPromises(clock);
        }
        if (!isSplit && !order.isBypassed()) {
            Lane only = lanes.of(PositionHeader.NO_WRITER);
            if (order.isOrdered() && !context.knowsCurrentEnds()) {
                only.awaitPromises(clock);
            }
        }
    }

    private Lane newLane(long writer) {
        if (lanes.all().size() > order.writers().size() + MAX_UNKNOWN_WRITERS) {
            throw new StartFailure(
                    partition() + " has records of more than " + MAX_UNKNOWN_WRITERS
                            + " unknown writers near offset " + lanes.seenOffset()
                            + "; remove the headers splashdam.position and _sd from copied records, or set processing.order=arrival");
        }
        if (isSplit && writer == PositionHeader.NO_WRITER && order.kind() == InputOrder.Kind.PACKED) {
            context.reportMissingPositions(partition().topic());
        }
        PositionRule rule = order.rule(writer, context::isFuture);
        TaskInput input = lanes.all().isEmpty() || rule instanceof PositionRule.OfWriter
                ? task.source(order.topic())
                : task.addSource(order.topic());
        PackedInput packed = order.kind() == InputOrder.Kind.PACKED ? new PackedInput(input) : null;
        Lane lane = new Lane(this, writer, input, rule, packed);
        lane.startAt(new MergeState.Progress(
                Math.max(firstRow, Origin.offsetOfRow(lanes.seenOffset(), 0)), TaskProgress.NONE));
        unpositioned = writer == PositionHeader.NO_WRITER ? lane : unpositioned;
        if (order.isStray(writer)) {
            strays.add(lane);
        }
        return lane;
    }

    public TopicPartition partition() {
        return order.partition();
    }

    /** Returns the name of the topic in the topology. */
    String topic() {
        return order.topic();
    }

    public Task task() {
        return task;
    }

    InputContext context() {
        return context;
    }

    Collection<Lane> lanes() {
        return lanes.all();
    }

    /**
     * Returns the first {@linkplain InputOrder#isStray stray} lane, if its next record precedes that of another lane in the log. It
     * is not overtaken, because it may be an older value of the same key, from before the topic was ordered.
     */
    @Nullable
    Lane unpositionedBefore(Lane lane) {
        Lane first = lane;
        for (int i = 0; isSplit && i < strays.size(); i++) {
            Lane other = strays.get(i);
            first = other.hasNext() && other.nextRow() < first.nextRow() ? other : first;
        }
        return first.equals(lane) ? null : first;
    }

    InputOrder order() {
        return order;
    }

    boolean isOrdered() {
        return order.isOrdered();
    }

    @Nullable
    ScannedInput scannedInput() {
        return scanned;
    }

    /** Returns the codec that is likely to read the next values on the stream thread, or null. */
    @Nullable
    Codec<?> valueCodec() {
        for (Lane lane : lanes.all()) {
            Codec<?> codec = lane.valueCodec();
            if (codec != null) {
                return codec;
            }
        }
        return null;
    }

    boolean isSplit() {
        return isSplit;
    }

    public PartitionClock clock() {
        return clock;
    }

    /** Continues from the metadata of the committed offset. Called before {@link #startAt}. */
    public void resume(CommitMetadata committed) {
        metadata.resume(committed);
    }

    /**
     * Sets the offset of the first record.
     *
     * @param isCommitted false if the offset is not the one whose metadata has been resumed
     */
    public void startAt(long offset, boolean isCommitted) {
        CommitMetadata committed = metadata.committed();
        long row = committed.emittedMs().getOrDefault(QueueMetadata.NEXT_ROW, Origin.offsetOfRow(offset, 0));
        boolean isResumed = isCommitted && Origin.blockOfRow(row) == offset;
        firstRow = isResumed ? row : Origin.offsetOfRow(offset, 0);
        reportedRow = firstRow;
        isDrained = false;
        lanes.startAt(offset);
        Map<Long, MergeState.Progress> writers = isResumed && !order.isBypassed()
                ? MergeState.decode(committed.order()).writers()
                : Map.of();
        writers.keySet().forEach(lanes::of);
        // Even if the order is no longer needed, some records behind the offset have been processed.
        isSplit |= lanes.all().size() > 1 || writers.values().stream().anyMatch(each -> each.nextRow() > firstRow);
        var others = new MergeState.Progress(firstRow, isSplit ? TaskProgress.NONE : clock.partitionTimeMs());
        lanes.all().forEach(lane -> lane.startAt(writers.getOrDefault(lane.writer(), others)));
        if (unpositioned != null) {
            unpositioned.outliers().resume(committed);
        }
        if (scanned != null) {
            scanned.hold().startAt(offset, isResumed ? committed : CommitMetadata.NONE);
        }
        context.lags().advance(partition(), offset, InputLags.UNKNOWN_TIME);
    }

    public CommitMetadata commitMetadata(long offset) {
        return metadata.toCommit(offset, reportedRow, isSplit, unpositioned);
    }

    /** See {@link QueueMetadata#takeBypassedChange}. */
    public boolean takeBypassedChange(boolean hasGotRecords) {
        return metadata.takeBypassedChange(hasGotRecords);
    }

    /** Returns the offset to commit. */
    public long position() {
        return Origin.blockOfRow(reportedRow);
    }

    public long endMark() {
        return metadata.endMark();
    }

    public void setEndMark(int operator) {
        metadata.setEndMark(operator);
    }

    public void onInputEnded() {
        metadata.onInputEnded();
    }

    /** Adds a copy of a batch. */
    void add(SourceBatch batch, long maxBytes) {
        if (isEmpty() && batch.records().count() > 0) {
            context.lags().advance(partition(), batch.offset(0), batch.records().timestampMs(0));
        }
        isDrained = false;
        hasChanged = true;
        if (isOrdered() || scanned != null) {
            findSnapshots(batch.records());
        }
        if (order.refusesBlocks()) {
            PackedInput.expectNoBlocks(batch);
        }
        if (isSplit && lanes.isRewound(batch)) {
            lanes.rewindTo(batch.offset(0));
            firstRow = Math.min(firstRow, Origin.offsetOfRow(batch.offset(0), 0));
            knownOffset = 0;
        }
        long round = batch.nextOffset() <= knownOffset ? knownRound : context.nextRound();
        if (isSplit) {
            lanes.split(batch, round, context.canSeek() ? maxBytes : Long.MAX_VALUE);
        } else {
            lanes.addTo(lanes.of(PositionHeader.NO_WRITER), context.copy(batch, round));
        }
        if (scanned != null) {
            scanned.onRead(batch);
        }
        hasMoved |= batch.records().count() == 0;
        emptySinceMs = batch.records().count() > 0 ? NOT_EMPTY : emptySinceMs;
    }

    private void findSnapshots(RecordBatch records) {
        for (int row = 0; row < records.endOfOtherHeaders(); row++) {
            Snapshot snapshot = SnapshotHeader.snapshot(records.otherHeaders(row));
            if (snapshot != null) {
                context.onSnapshot(snapshot);
            }
            if (snapshot != null && scanned != null) {
                scanned.onSnapshot(snapshot);
            }
        }
    }

    void recycle(SourceBatch batch) {
        context.recycle(batch);
    }

    /** Passes the promises of a round to the lanes. */
    void onRound(long round, long endOffset, Map<Long, Promise> byWriter) {
        if (scanned != null) {
            scanned.onRound(byWriter.values());
        }
        roundEndOffset = endOffset;
        hasChanged = true;
        if (position() >= knownOffset) {
            knownOffset = endOffset;
            knownRound = round + 1;
        }
        for (Lane lane : lanes.all()) {
            Promise promise = byWriter.getOrDefault(order.taskOf(lane.writer()), Promise.ofProducers(round));
            if (lane.needsPromises() && promise.round() > 0) {
                lane.clock().add(endOffset, order.hasLogicalTime(lane.writer()) ? promise.withoutPosition() : promise);
            }
        }
    }

    /** Returns true if records or promises have arrived since the last call. */
    boolean takeChange() {
        boolean isChanged = hasChanged;
        hasChanged = false;
        return isChanged;
    }

    /** Returns the end that the partition had in the last round. */
    long roundEndOffset() {
        return roundEndOffset;
    }

    /** Returns true if an empty lane whose writer makes no promises need not be awaited. */
    boolean hasNoMore(Lane lane) {
        // A partition stays split when its writers are no longer awaited.
        return !hasSkipped(lane) && (!order.writers().isEmpty() || context.isReadToEnd(partition(), isOrdered()));
    }

    /** Returns true if the source has read all records that the partition had at the last fetch. */
    boolean isReadToEnd() {
        return order.isBypassed() || context.isReadToEnd(partition(), false);
    }

    /** Returns true if records of a lane have to be read again. */
    boolean hasSkipped(Lane lane) {
        return isSplit && lanes.isBehind(lane);
    }

    /** Starts the time of {@link #isIdling} if the queue is empty. */
    void checkEmpty() {
        if (context.maxIdleMs() > 0
                && emptySinceMs == NOT_EMPTY
                && lanes.all().stream().noneMatch(Lane::hasNext)) {
            emptySinceMs = context.nowMs();
        }
    }

    /** Holds the time that a limit of the input holds. */
    void followLimit() {
        if (scanned != null) {
            scanned.hold().setLimitMs(context.limitHeldMs(partition().topic()));
        }
    }

    /** See {@link PartitionClock#checkIdle}. */
    void checkIdle() {
        clock.checkIdle(() -> context.isAtEnd(partition()));
    }

    /** Returns true if a source partition has been empty for less than {@code max.task.idle.ms}. */
    boolean isIdling() {
        return context.maxIdleMs() > 0
                && !isSplit
                && (emptySinceMs == NOT_EMPTY || context.nowMs() - emptySinceMs < context.maxIdleMs());
    }

    /**
     * Directs the source to the records that are needed next.
     *
     * @param awaitedByTask the lanes for which a record of the task waits
     * @return true if the partition has to be read although the queue may be full
     */
    boolean readFor(List<Lane> awaitedByTask) {
        if (!isSplit || isDrained) {
            return unpositioned != null && unpositioned.isTentative();
        }
        List<Lane> awaited =
                awaitedByTask.stream().filter(lane -> lane.queue().equals(this)).toList();
        // Without any record, nothing waits, but skipped records would never be read.
        List<Lane> wanted =
                awaited.isEmpty() && lanes.all().stream().allMatch(Lane::isEmpty) ? List.copyOf(lanes.all()) : awaited;
        long offset = lanes.readFor(wanted);
        if (offset >= 0) {
            context.seek(partition(), offset);
        }
        return !wanted.isEmpty();
    }

    /** Returns the memory that a batch takes. It is never 0, so that the size tells whether a lane is empty. */
    static long sizeBytes(SourceBatch batch) {
        return BATCH_BYTES + batch.records().sizeBytes();
    }

    long sizeBytes() {
        return isDrained ? 0 : lanes.sizeBytes();
    }

    /** Returns true if all records that have been read are processed. */
    boolean isEmpty() {
        if (isDrained) {
            return true;
        }
        for (Lane lane : lanes.all()) {
            if (!lane.isEmpty() || lanes.isBehind(lane)) {
                return false;
            }
        }
        return true;
    }

    /** Tells the hold about the records that have been fetched, but not read. */
    void reportQueued() {
        if (scanned != null && !isDrained) {
            for (Lane lane : lanes.all()) {
                scanned.hold().onQueued(lane.queuedMs());
            }
        }
    }

    /** Called by a lane for each record that it passes to the task. */
    void onProcessed(long offset, long timestampMs) {
        clock.onProcessed(offset, timestampMs);
        progress.add(offset, timestampMs);
    }

    /** Returns what has been processed since the last call, or null if that is nothing. */
    @Nullable
    InputProgress takeProgress() {
        if (isDrained) {
            return null;
        }
        isDrained = isEmpty();
        Lane first = null;
        for (Lane lane : lanes.all()) {
            first = first == null || lane.nextRow() < first.nextRow() ? lane : first;
        }
        if (first == null) {
            return null;
        }
        // A writer without a lane may have records from the seen offset on.
        long unseenRow = Math.max(firstRow, Origin.offsetOfRow(lanes.seenOffset(), 0));
        long nextRow = isSplit ? Math.min(first.nextRow(), unseenRow) : first.nextRow();
        if (nextRow == reportedRow && progress.count() == 0 && !hasMoved) {
            return null;
        }
        reportedRow = nextRow;
        hasMoved = false;
        InputProgress taken = progress;
        progress = new InputProgress();
        taken.advance(position());
        if (scanned != null) {
            scanned.hold().onPosition(position());
        }

        metadata.onProgress(taken);
        context.lags().advance(partition(), position(), first.nextLogTimestampMs(taken.maxTimestampMs()));
        return taken;
    }
}
