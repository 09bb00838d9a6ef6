package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.time.DownstreamTimes;
import io.splashdam.streams.engine.time.TaskClock;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Tracks the progress of a task: its stream time, the wall clock, and its dropped records.
 *
 * <p>Owned by the task's thread.
 */
public final class TaskProgress {
    /** The stream time before the first record. */
    public static final long NONE = -1;

    /** The entry for the time that a partition had when its operators were moved behind an inserted exchange. */
    public static final String HANDED_OVER = OperatorTimes.PREFIX;

    private final TaskClock clock;
    private final UnaryOperator<String> storedNames;
    private final Map<String, Long> emittedMs = new TreeMap<>();
    private final OperatorTimes operatorTimes = new OperatorTimes();

    private final Map<String, Long> nodeTimesMs = new HashMap<>();
    private final List<Runnable> beforeChangelogs = new ArrayList<>();
    private boolean hasCommitMetadata;
    private boolean keepsTimesForReceiver;
    private long streamTimeMs = NONE;
    private long wallClockMs;
    private boolean isCommitRequested;
    /** Written only by the thread that runs the task. */
    private volatile long droppedCount;

    /**
     * Creates the state of a task that has not processed any records.
     *
     *  @param storedNames returns the name under which a store keeps its data
     */
    public TaskProgress(TaskClock clock, UnaryOperator<String> storedNames) {
        this.storedNames = storedNames;
        this.clock = clock;
    }

    /**
     * Returns true if event time advances with watermarks ({@link Operator#onWatermark}), and false if it advances with
     * the timestamps of the records.
     */
    public boolean usesWatermarks() {
        return clock.usesWatermarks();
    }

    public TaskClock clock() {
        return clock;
    }

    /**
     * Returns the highest timestamp of the task's records so far, or its earliest watermark, in milliseconds. Returns
     * {@link #NONE} before the first record.
     */
    public long streamTimeMs() {
        return usesWatermarks() ? clock.earliestMs() : streamTimeMs;
    }

    /** Returns the stream time that a node sees. Nodes behind asynchronous calls or held records, or with watermarks have their own. */
    public long streamTimeMs(String node) {
        return nodeTimesMs.getOrDefault(node, usesWatermarks() ? NONE : streamTimeMs);
    }

    /**
     * Advances stream time to the timestamp of a record that has entered the task. Has no effect if the task uses
     * watermarks.
     */
    public void advanceStreamTime(long timestampMs) {
        if (!usesWatermarks()) {
            streamTimeMs = Math.max(streamTimeMs, timestampMs);
        }
    }

    /** Gives a node a time of its own. */
    public void setStreamTime(String node, long timeMs) {
        nodeTimesMs.put(node, timeMs);
    }

    /** Keeps committing the times of the operators that have read this task's input before an exchange was inserted. */
    public void keepTimesForReceiver() {
        keepsTimesForReceiver = true;
    }

    /** Continues from these times, which are in the metadata of that input. Returns the stream time among them. */
    public long inherit(CommitMetadata ofInput) {
        Map<String, Long> timesMs = new TreeMap<>(ofInput.ofTask().emittedMs());
        timesMs.keySet().removeIf(name -> name.startsWith(DownstreamTimes.PREFIX));
        resume(NONE, timesMs);
        return timesMs.getOrDefault(HANDED_OVER, ofInput.partitionTimeMs());
    }

    /** Continues from the times in the metadata of a committed offset. The task's commits will have metadata too. */
    public void resume(long partitionTimeMs, Map<String, Long> committedEmittedMs) {
        hasCommitMetadata = true;
        advanceStreamTime(partitionTimeMs);
        if (keepsTimesForReceiver) {
            emittedMs.merge(HANDED_OVER, committedEmittedMs.getOrDefault(HANDED_OVER, partitionTimeMs), Math::max);
        }
        committedEmittedMs.forEach((name, timeMs) -> {
            if (name.startsWith(OperatorTimes.PREFIX) && !keepsTimesForReceiver) {
                operatorTimes.resume(name, timeMs);
            } else {
                emittedMs.merge(name, timeMs, Math::max);
            }
        });
    }

    /**
     * Makes the stream time of an operator survive restarts. Watermarks are kept by the stores instead.
     *
     * @param store the operator's store, which identifies the time also in a changed topology
     * @param read returns the time in milliseconds, or {@link #NONE}
     * @param resume advances the time; called after the stores have been restored, and before the first record
     */
    public void keepTime(String store, LongSupplier read, LongConsumer resume) {
        if (usesWatermarks()) {
            operatorTimes.inherit(storedName(store), resume);
        } else {
            operatorTimes.keep(storedName(store), read, resume);
        }
    }

    /** Returns the name under which a store keeps its data. */
    public String storedName(String store) {
        return storedNames.apply(store);
    }

    /** Returns the times that {@link #keepTime} has added. */
    public OperatorTimes operatorTimes() {
        return operatorTimes;
    }

    /** Returns true if {@link #emittedMs} is committed with the offsets of the task. */
    public boolean hasCommitMetadata() {
        return hasCommitMetadata;
    }

    /** Returns the modifiable times up to which aggregations have forwarded final results, by stored name. */
    public Map<String, Long> emittedMs() {
        return emittedMs;
    }

    /** Returns the wall-clock time, in milliseconds since 1970, at which the task was last updated. */
    public long wallClockMs() {
        return wallClockMs;
    }

    /** Sets the wall-clock time, in milliseconds since 1970. */
    public void wallClock(long nowMs) {
        wallClockMs = nowMs;
    }

    // Only one thread at a time writes the count, so the increment need not be atomic.
    @SuppressWarnings("NonAtomicVolatileUpdate")
    void countDropped() {
        droppedCount++;
    }

    /**
     * Returns the number of records dropped since the task was created, like Kafka Streams' metric {@code
     * dropped-records-total}.
     */
    public long droppedCount() {
        return droppedCount;
    }

    /** Adds an action that completes a store for each commit. Unlike after {@link Operator#flush}, no operator is called between it and the commit. */
    public void beforeChangelogs(Runnable action) {
        beforeChangelogs.add(action);
    }

    /** Called before the changelogs of a commit are written. */
    public void completeStores() {
        beforeChangelogs.forEach(Runnable::run);
    }

    /** Requests that the thread commits soon. */
    public void requestCommit() {
        isCommitRequested = true;
    }

    /** Returns true if an operator has requested a commit since the last one. */
    public boolean isCommitRequested() {
        return isCommitRequested;
    }

    /** Called when a commit has begun. Resets the request. */
    public void clearCommitRequest() {
        isCommitRequested = false;
    }
}
