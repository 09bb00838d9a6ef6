package io.splashdam.streams.engine.input;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.task.LocalPartitions;
import io.splashdam.streams.engine.task.Task;
import io.splashdam.streams.engine.time.GroupClock;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Runs the tasks of a thread for one {@link TimeSlice}, and collects the offsets that they reach. The {@link RecordDispatcher} supplies their input.
 *
 * <p>Owned by the stream thread.
 */
final class SliceRunner {
    /** Exchanges are drained at least after so many records. */
    private static final int MAX_RUN_RECORDS = 512;

    private final TimeSlice timeSlice;
    private final LocalPartitions exchanges;
    private final TaskMetricsRecorder metrics;
    private final InputWaits waits;
    private final BooleanSupplier areOutputsFull;
    private final Map<TopicPartition, Long> nextOffsets = new LinkedHashMap<>();
    private final WorkLimit exchangeLimit = new WorkLimit(TimeSlice.DURATION_MS, 1, MAX_RUN_RECORDS);

    /** The group with which the next time slice begins, so that a slow one does not keep the others from running. */
    private int nextGroup;

    // The state of the current time slice.
    private final Set<Alignment> exhausted = new HashSet<>();
    private boolean isSliceOver;

    SliceRunner(
            TimeSlice timeSlice,
            LocalPartitions exchanges,
            TaskMetricsRecorder metrics,
            InputWaits waits,
            BooleanSupplier areOutputsFull) {
        this.timeSlice = timeSlice;
        this.exchanges = exchanges;
        this.metrics = metrics;
        this.waits = waits;
        this.areOutputsFull = areOutputsFull;
    }

    /** See {@link RecordDispatcher#nextOffsets}. */
    Map<TopicPartition, Long> nextOffsets() {
        return nextOffsets;
    }

    /** Returns true if the last time slice has ended at a limit, and not for lack of records. */
    boolean wasSliceFull() {
        return isSliceOver;
    }

    /** Runs one time slice. Returns the number of processed records. */
    int run(List<ConnectedTasks> groups, long nowMs) {
        int records = 0;
        timeSlice.begin();
        isSliceOver = false;
        exhausted.clear();
        for (int i = 0; i < groups.size() && !isSliceOver; i++) {
            nextGroup %= groups.size();
            records += takeTurn(groups.get(nextGroup++), nowMs);
        }
        return records;
    }

    /** Runs a group, or those that are behind it in event time. */
    private int takeTurn(ConnectedTasks group, long nowMs) {
        group.refresh();
        Alignment alignment = group.alignment();
        if (alignment == null || !Alignment.governs(group)) {
            // Steps can end within the turn, and the records behind them may be ahead.
            return process(group, alignment != null && group.hasSteps() ? group.latestMs() : Long.MAX_VALUE, nowMs);
        }
        if (!exhausted.add(alignment)) {
            return 0;
        }
        alignment.refresh();
        int records = 0;
        for (ConnectedTasks first = alignment.next(); first != null && !isSliceOver; first = alignment.next()) {
            records += process(first, first.latestMs(), nowMs);
            if (areStoresFull(first.tasks())) {
                break;
            }
        }
        return records;
    }

    /** @param untilMs no run of records begins once the logical time has passed this one */
    private int process(ConnectedTasks group, long untilMs, long nowMs) {
        int records = 0;
        // Full stores do not end the time slice, so that one commit makes room in the stores of several tasks.
        boolean isFull = false;
        while (!isSliceOver && !isFull && group.isReady() && (group.hasSteps() || group.latestMs() <= untilMs)) {
            if (group.hasSteps()) {
                runStep(group);
            } else {
                records += processRun(group);
            }
            drainExchanges();

            isSliceOver |= timeSlice.isOver() || areOutputsFull.getAsBoolean();
            isFull = areStoresFull(group.tasks());
        }
        if (records > 0) {
            waits.onProgress(group);
        }
        GroupClock clock = group.clock();
        if (clock != null && records > 0) {
            clock.advance();
        }
        for (RecordQueue queue : group.queues()) {
            report(queue, nowMs);
            if (records > 0 && group.hasSeveralInputs() && queue.isOrdered() && !queue.isEmpty()) {
                // The commit shows later tasks that the waiting records follow the processed ones.
                nextOffsets.put(queue.partition(), queue.position());
            }
        }
        return records;
    }

    private void runStep(ConnectedTasks group) {
        group.runStep();
        exchanges.drain();
        addOffsets(group);
        GroupClock clock = group.clock();
        if (clock != null) {
            // The time of later operators has waited for the results of the steps.
            clock.advance();
        }
    }

    /** Adds the positions of all inputs of a group to {@link #nextOffsets}. */
    void addOffsets(ConnectedTasks group) {
        group.queues().forEach(queue -> nextOffsets.put(queue.partition(), queue.position()));
    }

    /** Processes records until their results in the exchanges should be delivered. Returns their number. */
    private int processRun(ConnectedTasks group) {
        // Each exchanged record may add a change to a cache.
        int maxExchanged = Math.max(1, Math.min(exchangeLimit.limit(), timeSlice.cacheRoom()));
        int records = 0;
        for (Lane lane = group.next(); lane != null; lane = group.next()) {
            RecordQueue queue = lane.queue();
            if (exchanges.count() > 0 && group.needsEmptyExchanges(queue)) {
                exchanges.drain();
            }
            records += group.process(lane) ? 1 : 0;
            isSliceOver = timeSlice.isOver() || areOutputsFull.getAsBoolean();
            if (isSliceOver || queue.task().isFull() || records == MAX_RUN_RECORDS || exchanges.isFull(maxExchanged)) {
                break;
            }
        }
        return records;
    }

    private void drainExchanges() {
        int records = exchanges.count();
        if (records > 0) {
            long startNs = System.nanoTime();
            exchanges.drain();
            exchangeLimit.record(records, System.nanoTime() - startNs);
        }
    }

    private static boolean areStoresFull(Collection<Task> tasks) {
        for (Task task : tasks) {
            if (task.isFull()) {
                return true;
            }
        }
        return false;
    }

    private void report(RecordQueue queue, long nowMs) {
        InputProgress progress = queue.takeProgress();
        if (progress == null) {
            return;
        }
        nextOffsets.put(queue.partition(), progress.nextOffset());
        if (progress.count() > 0) {
            queue.task().position().onProcessed(queue.partition(), progress.lastOffset());
            metrics.consumed(queue, progress, nowMs);
        }
    }
}
