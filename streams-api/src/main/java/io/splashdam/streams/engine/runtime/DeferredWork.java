package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.input.TimeSlice;
import io.splashdam.streams.engine.operator.WaitingRecords;
import io.splashdam.streams.engine.task.Task;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Tracks the records that the tasks of an engine hold while asynchronous calls are pending. A commit stores these
 * records, and waits for those that it cannot store.
 *
 * <p>Owned by the engine's thread.
 */
final class DeferredWork {
    private final TimeSlice timeSlice;
    private List<Task> tasks = List.of();
    private List<WaitingRecords> waiting = List.of();

    DeferredWork(TimeSlice timeSlice) {
        this.timeSlice = timeSlice;
        timeSlice.setSaturation(
                () -> tasks.stream().anyMatch(task -> task.deferring().isSaturated()));
    }

    void tasks(Collection<Task> all) {
        tasks = all.stream().filter(task -> task.deferring().isPresent()).toList();
        waiting = all.stream()
                .map(Task::waiting)
                .filter(WaitingRecords::hasPlaces)
                .distinct()
                .toList();
    }

    /** Lets the records that an earlier run has stored enter their calls again. Returns true if that needs a commit. */
    boolean restore() {
        boolean hasChanged = false;
        for (WaitingRecords each : waiting) {
            hasChanged |= each.restore();
        }
        return hasChanged;
    }

    boolean isEmpty() {
        for (Task task : tasks) {
            if (!task.deferring().isIdle()) {
                return false;
            }
        }
        return true;
    }

    /** Returns true if a record waits that a commit cannot store. */
    boolean blocksCommit() {
        for (WaitingRecords each : waiting) {
            if (each.blocksCommit()) {
                return true;
            }
        }
        return false;
    }

    /** Says why a commit has to wait. */
    String obstacle() {
        return waiting.stream()
                .filter(WaitingRecords::blocksCommit)
                .map(WaitingRecords::obstacle)
                .findFirst()
                .orElse("");
    }

    /** Forwards the records whose calls have completed. Returns true if there were any. */
    boolean forwardReady(Runnable drainLocalPartitions) {
        boolean hasAny = false;
        boolean hasForwarded = !tasks.isEmpty();
        while (hasForwarded) {
            hasForwarded = false;
            for (Task task : tasks) {
                if (task.deferring().forwardReady()) {
                    drainLocalPartitions.run();
                    hasForwarded = true;
                    hasAny = true;
                }
            }
        }
        return hasAny;
    }

    /** Waits until all records that are left can be stored. The wait is limited by the timeouts of the calls. */
    void awaitStorable(Runnable drainLocalPartitions) {
        await(this::blocksCommit, Long.MAX_VALUE, drainLocalPartitions);
    }

    /** Waits until no record is held, or the thread's clock has reached a time. Returns true if records were forwarded. */
    boolean awaitAll(long untilMs, Runnable drainLocalPartitions) {
        return await(() -> !isEmpty(), untilMs, drainLocalPartitions);
    }

    private boolean await(BooleanSupplier isWaiting, long untilMs, Runnable drainLocalPartitions) {
        boolean hasForwarded = isWaiting.getAsBoolean() && forwardReady(drainLocalPartitions);
        while (isWaiting.getAsBoolean() && timeSlice.nowMs() < untilMs) {
            timeSlice.await(Math.min(untilMs, nextDueMs()));
            hasForwarded |= forwardReady(drainLocalPartitions);
        }
        return hasForwarded;
    }

    /** See {@link WaitingRecords#beginFlush}. */
    void beginFlush() {
        waiting.forEach(WaitingRecords::beginFlush);
    }

    /** Stores the waiting records for a commit. Returns those whose tasks have to commit all their offsets. */
    Set<WaitingRecords> store() {
        Set<WaitingRecords> marked = new HashSet<>();
        for (WaitingRecords each : waiting) {
            if (each.store()) {
                marked.add(each);
            }
        }
        return marked;
    }

    /**
     * Returns the time in milliseconds after which {@link #forwardReady} must be called, even if the thread is not
     * woken up.
     */
    long dueInMs() {
        return tasks.isEmpty() ? Long.MAX_VALUE : Math.max(0, nextDueMs() - timeSlice.nowMs());
    }

    private long nextDueMs() {
        long next = Long.MAX_VALUE;
        for (Task task : tasks) {
            next = Math.min(next, task.deferring().nextDueMs());
        }
        return next;
    }
}
