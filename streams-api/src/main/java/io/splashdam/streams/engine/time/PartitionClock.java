package io.splashdam.streams.engine.time;

import static io.splashdam.streams.engine.watermark.WatermarkInput.NONE;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.order.InputOrder;
import io.splashdam.streams.engine.order.MergeState;
import io.splashdam.streams.engine.order.Promise;
import io.splashdam.streams.engine.order.TimedPosition;
import io.splashdam.streams.engine.plan.order.Lineage;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.engine.watermark.WriterTime;
import io.splashdam.streams.kstream.Watermarks;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The time of one partition that a task reads: its greatest timestamp, its watermark, and what it and its writers hold.
 * These times are committed with the offset.
 *
 * <p>Pure. Owned by the stream thread.
 */
public final class PartitionClock {
    /** The entry in the metadata for the oldest timestamp that the writers hold. It is absent if they hold nothing. */
    public static final String HELD = CommitMetadata.OF_INPUT + "held";

    /** The entry for the {@link Promise#stoppedMs} of the writers, if they have one. */
    public static final String STOPPED = CommitMetadata.OF_INPUT + "stopped";

    /** The entry for {@link PartitionWatermark#arrivedMs}. */
    private static final String LAST_ARRIVAL = CommitMetadata.OF_INPUT + "last";

    /** The entry for {@link PartitionWatermark#byClockMs}. */
    static final String BY_CLOCK = CommitMetadata.OF_INPUT + "clock";

    // The entries of the ExtractedHold in the metadata.
    private static final String WRITTEN = CommitMetadata.OF_INPUT + "written";
    private static final String SAFE = CommitMetadata.OF_INPUT + "safe";

    private final InputOrder order;
    private final int subTopology;
    private final WallClock wallClock;
    private final BooleanSupplier isEmpty;
    private final WriterClocks writers;
    private final ExtractedHold extractedHold = new ExtractedHold();
    private final PendingTime passed = new PendingTime();

    /** Null unless the partition is one of a source with watermarks. */
    private final @Nullable PartitionWatermark watermark;

    /** Null unless the partition is an input before windows. */
    private final @Nullable InputHold inputHold;

    private long partitionTimeMs = NONE;
    private long appliedHeldMs = NONE;
    private long appliedInputHeldMs = NONE;
    private long committedHeldMs = HeldTimes.NOTHING;
    private long committedStoppedMs = HeldTimes.NOTHING;

    /** The times of the task's outputs that the offset is committed with; see {@link GroupClock}. */
    private Map<Long, WriterTime> outputTimes = Map.of();

    /** The {@link Lineage} for which {@link #outputTimes} were found. */
    private long committedLineage = Lineage.NONE;

    private long plannedLineage = Lineage.NONE;

    /** Tells the time of the thread that reads the partition. */
    public interface WallClock {
        /** Returns true while the input has a limit, so that the wall clock does not advance event time. */
        default boolean isStopped() {
            return false;
        }

        /** Returns true if the input is {@link ApplicationClock.Input#LIVE}. */
        default boolean isLive() {
            return true;
        }

        /** See {@link ApplicationClock#earlierWatermarkMs}. */
        default long earlierWatermarkMs(TopicPartition input) {
            return NONE;
        }

        long nowMs();

        /** Returns the wall-clock time up to which the records of a quiet topic have been read. A freeze or a slow source keeps it back. */
        default long readUpToMs(String topic) {
            return nowMs();
        }

        /** Returns true for a timestamp that must not advance the time. */
        boolean isFuture(long timestampMs);

        /** Called for such a record when it is processed. */
        void reportFuture(TopicPartition partition, long offset, long timestampMs);
    }

    /**
     * @param watermarks null if the source has none
     * @param inputHold null if the partition holds no time
     * @param isEmpty returns true if all records that have been read are processed
     */
    public PartitionClock(
            InputOrder order,
            int subTopology,
            @Nullable Watermarks watermarks,
            @Nullable InputHold inputHold,
            WallClock wallClock,
            BooleanSupplier isEmpty) {
        this.inputHold = inputHold;
        this.order = order;
        this.subTopology = subTopology;
        this.wallClock = wallClock;
        this.isEmpty = isEmpty;
        this.writers = new WriterClocks(order.watermarkBoundMs());
        this.watermark = watermarks == null ? null : new PartitionWatermark(watermarks, wallClock.nowMs());
    }

    /** Adds a writer whose records are read into a timed position. */
    public WriterClock addWriter(TimedPosition record) {
        return writers.add(record);
    }

    /** Makes a task follow this partition. Watermarks come from a source or pass a repartition topic, and holds pass all topics. */
    public void connect(TaskClock task, String source, OrderPlan plan) {
        plannedLineage = plan.lineage();
        if (order.isBypassed()) {
            return;
        }
        if (watermark != null) {
            task.addInput(watermark);
            watermark.setOwnTopic(hasWriters());
        }
        if (hasWriters()) {
            task.addHold(source, this::heldMs, this::knowsWriters);
            task.addPassed(source, passed::reachedMs);
        }
        if (inputHold != null) {
            task.addHold(source, this::inputHeldMs, () -> !awaitsScan());
        }
        if (plan.passesWatermarks(order.topic())) {
            task.addInput(writers);
        }
    }

    private long heldMs() {
        appliedHeldMs = writers.heldMs();
        return order.extractsTimestamps()
                ? extractedHold.translate(writers.heldMs(), partitionTimeMs)
                : writers.heldMs();
    }

    private long inputHeldMs() {
        appliedInputHeldMs = Objects.requireNonNull(inputHold).heldMs();
        return appliedInputHeldMs;
    }

    /** Returns false if the hold of the writers that the task knows is still valid, although it may have advanced. */
    boolean hasNewHold() {
        if (!hasWriters()) {
            return false;
        }
        long heldMs = writers.heldMs();
        return isNew(heldMs, appliedHeldMs) || (order.extractsTimestamps() && heldMs != HeldTimes.NOTHING);
    }

    /** Does the same for the hold of the partition itself. */
    boolean hasNewInputHold() {
        return inputHold != null && isNew(inputHold.heldMs(), appliedInputHeldMs);
    }

    private static boolean isNew(long heldMs, long appliedMs) {
        return heldMs != appliedMs && (heldMs < appliedMs || appliedMs == NONE || heldMs == HeldTimes.NOTHING);
    }

    /** Returns true if no record may be processed, because the partition has yet to be scanned. */
    public boolean awaitsScan() {
        return inputHold != null && inputHold.neededScan() == InputHold.Scan.FIRST;
    }

    /** Continues from the metadata of the committed offset. */
    public void resume(CommitMetadata metadata) {
        partitionTimeMs = order.isBypassed() ? NONE : metadata.partitionTimeMs();
        outputTimes = MergeState.decodeOfTask(metadata.order()).times();
        committedLineage = Lineage.of(metadata);
        if (watermark != null) {
            watermark.resume(partitionTimeMs, metadata.emittedMs().getOrDefault(LAST_ARRIVAL, NONE));
            watermark.keepByClock(metadata.emittedMs().getOrDefault(BY_CLOCK, NONE));
        }
        committedHeldMs = metadata.emittedMs().getOrDefault(HELD, HeldTimes.NOTHING);
        writers.resume(committedHeldMs);
        committedStoppedMs = metadata.emittedMs().getOrDefault(STOPPED, HeldTimes.NOTHING);
        writers.resumeStopped(committedStoppedMs);
        extractedHold.resume(
                metadata.emittedMs().getOrDefault(WRITTEN, NONE),
                metadata.emittedMs().getOrDefault(SAFE, NONE));
    }

    /** Adds what {@link #resume} needs besides {@link #partitionTimeMs} and {@link #outputTimes}. */
    public CommitMetadata addEntries(CommitMetadata metadata) {
        CommitMetadata all = committedHeldMs == HeldTimes.NOTHING ? metadata : metadata.with(HELD, committedHeldMs);
        all = committedStoppedMs == HeldTimes.NOTHING ? all : all.with(STOPPED, committedStoppedMs);
        all = committedLineage == Lineage.NONE ? all : all.with(Lineage.ENTRY, committedLineage);
        all = watermark == null || watermark.arrivedMs() == NONE ? all : all.with(LAST_ARRIVAL, watermark.arrivedMs());
        all = watermark == null || watermark.byClockMs() == NONE ? all : all.with(BY_CLOCK, watermark.byClockMs());
        return hasWriters() && order.extractsTimestamps()
                ? all.with(WRITTEN, extractedHold.writtenMs()).with(SAFE, extractedHold.safeMs())
                : all;
    }

    /** Called for the next record of a writer, which may have to wait. That of the only writer advances the watermark already. */
    public void onRead(long timestampMs, long logTimestampMs) {
        if (watermark != null) {
            watermark.onArrival(logTimestampMs, wallClock.nowMs());
        }
        if (hasWriters()) {
            extractedHold.onRead(logTimestampMs);
        } else {
            advanceWatermark(timestampMs);
        }
    }

    /** Lets a record that is about to be processed advance the watermark. */
    void advanceWatermark(long timestampMs) {
        if (watermark != null) {
            watermark.onRead(wallClock.isFuture(timestampMs) ? NONE : timestampMs, wallClock.nowMs());
        }
    }

    /** Called for each record that is passed to the task. */
    public void onProcessed(long offset, long timestampMs) {
        if (timestampMs > partitionTimeMs && order.isOrdered() && wallClock.isFuture(timestampMs)) {
            wallClock.reportFuture(order.partition(), offset, timestampMs);
        } else if (timestampMs > partitionTimeMs) {
            partitionTimeMs = timestampMs;
        }
    }

    /** Advances with the writers, which may have no records for this partition. They know no extracted times. */
    void follow(long finishedRound, LongUnaryOperator lowerBoundMs) {
        if (!hasWriters() || order.extractsTimestamps()) {
            return;
        }
        passed.offer(writers.passedMs(), finishedRound);
        passed.advance(lowerBoundMs);
        if (watermark != null && isEmpty() && writers.watermarkMs() != Long.MAX_VALUE) {
            watermark.follow(writers.watermarkMs() - order.watermarkBoundMs());
        }
    }

    /** Lets the watermark become idle. The end of the partition is checked first, because the remaining records would be late. */
    public void checkIdle(BooleanSupplier isAtEnd) {
        if (watermark != null && wallClock.isStopped()) {
            watermark.onLimit(() -> isEmpty() && isAtEnd.getAsBoolean());
            watermark.repeatClock(wallClock.earlierWatermarkMs(partition()));
        } else if (watermark != null) {
            watermark.endLimit(wallClock.nowMs());
            watermark.onWallClock(quietUpToMs(), () -> isEmpty() && isAtEnd.getAsBoolean(), wallClock.isLive());
        }
    }

    /** Returns the wall-clock time up to which the silence of the partition counts. Requires {@link #hasWatermark}. */
    long quietUpToMs() {
        return watermark().isByWallClock() ? wallClock.readUpToMs(order.topic()) : wallClock.nowMs();
    }

    /** Returns the greatest timestamp of the processed records, or -1. */
    public long partitionTimeMs() {
        return partitionTimeMs;
    }

    /** Returns the greatest timestamp of the records that have been processed or scanned, or -1. */
    long newestMs() {
        return inputHold == null ? partitionTimeMs : Math.max(partitionTimeMs, inputHold.newestScannedMs());
    }

    public Map<Long, WriterTime> outputTimes() {
        return outputTimes;
    }

    /** Returns true if the committed times are those of other outputs or lineage. Outputs are given by {@link WriterTime#key}. */
    public boolean isOutdated(Set<Long> outputs) {
        // Without outputs, a missing hash needs no commit. The partition may not even have an offset.
        boolean needsLineage = committedLineage != Lineage.NONE || !outputs.isEmpty();
        return !outputTimes.keySet().equals(outputs) || (needsLineage && committedLineage != plannedLineage);
    }

    /** Notes the present times of the outputs for a commit. Returns true if the offset has to be committed with them. */
    public boolean commitTimes(Map<Long, WriterTime> times) {
        boolean hasChanged = !outputTimes.equals(times) || isOutdated(times.keySet());
        outputTimes = times;
        committedLineage = plannedLineage;
        return hasChanged;
    }

    /** Notes the holds of the writers and of the partition for a commit. Returns true if they have changed. */
    boolean commitHold() {
        long heldMs = writers.heldToCommitMs();
        boolean hasChanged = heldMs != committedHeldMs || writers.stoppedMs() != committedStoppedMs;
        committedHeldMs = heldMs;
        committedStoppedMs = writers.stoppedMs();
        hasChanged |= inputHold != null && inputHold.commitHold();
        return hasChanged;
    }

    /** Sets the greatest timestamp that the reader has processed in all its inputs, also in earlier runs. */
    void setReaderTime(LongSupplier timeMs) {
        writers.setReaderTime(timeMs);
    }

    TopicPartition partition() {
        return order.partition();
    }

    int subTopology() {
        return subTopology;
    }

    boolean isEmpty() {
        return isEmpty.getAsBoolean();
    }

    boolean hasWatermark() {
        return watermark != null;
    }

    /** Requires {@link #hasWatermark}. */
    PartitionWatermark watermark() {
        return Objects.requireNonNull(watermark);
    }

    boolean hasWriters() {
        return !order.writers().isEmpty();
    }

    /** Returns true if all holds before the task are known. */
    boolean knowsHolds() {
        return knowsWriters() && !awaitsScan();
    }

    /** Returns true if a record or a promise of each task that writes the partition has arrived since the start. */
    private boolean knowsWriters() {
        return !hasWriters() || writers.areKnown();
    }

    /** Returns the logical time up to which the empty partition gets no more records from the tasks that write it. */
    long promisedTimeMs() {
        return hasWriters() ? writers.promisedTimeMs() : Long.MAX_VALUE;
    }
}
