package io.splashdam.broker.supervision;

import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.supervision.Progress.Trait;
import io.splashdam.broker.supervision.Stall.Activity;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.concurrent.locks.AbstractOwnableSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Samples one thread for its {@link Stall}, and logs when its condition changes. Owned by the supervisor's thread. */
final class WatchedThread {
    private static final Logger log = LoggerFactory.getLogger(Supervisor.class);
    private static final int LONG_STEP_FACTOR = 5;
    private static final int WAKE_UPS_PER_TIMEOUT = 4;

    private final Progress progress;
    private final Thread thread;
    private final long timeoutMs;
    private final Stall stall;
    private Condition condition = Condition.SOUND;
    private Condition logged = Condition.SOUND;
    private long wokenAtStep = -1;
    private long sinceWakeUpMs;

    enum Condition {
        SOUND,
        STUCK,
        DEAD
    }

    WatchedThread(Progress progress, Thread thread, long usualTimeoutMs) {
        this.progress = progress;
        this.thread = thread;
        timeoutMs = usualTimeoutMs * (progress.has(Trait.LONG_STEPS) ? LONG_STEP_FACTOR : 1);
        stall = new Stall(timeoutMs);
    }

    /**
     * Takes a sample.
     *
     * @param mayEnd whether the node is stopping, so that it is normal for a thread to end
     * @param isSupervised tells whether the thread with an id is supervised too
     */
    Condition check(long intervalMs, boolean mayEnd, LongPredicate isSupervised) {
        boolean isAlive = thread.isAlive();
        long step = progress.step();
        Activity activity = isAlive && (step & 1) == 1 ? activity(isSupervised) : Activity.IDLE;
        long cpuNs = activity == Activity.IDLE ? 0 : cpuNs();
        if (stall.onSample(step, activity, cpuNs, intervalMs)) {
            condition = Condition.STUCK;
        } else if (progress.failure() != null || !(isAlive || progress.hasEnded() || mayEnd)) {
            condition = Condition.DEAD;
        } else {
            condition = Condition.SOUND;
        }
        progress.setTroubled(condition != Condition.SOUND);
        wakeUpIfDue(step, intervalMs);
        return condition;
    }

    private Activity activity(LongPredicate isSupervised) {
        Thread.State state = thread.getState();
        if (state == Thread.State.RUNNABLE) {
            return Activity.RUNNABLE;
        }
        boolean isParked = state != Thread.State.BLOCKED;
        boolean mayWaitForLock = !isParked || LockSupport.getBlocker(thread) instanceof AbstractOwnableSynchronizer;
        return (isParked && progress.has(Trait.IDLE_WHEN_PARKED)) || (mayWaitForLock && waitsForLockOf(isSupervised))
                ? Activity.IDLE
                : Activity.WAITING;
    }

    /** The owner of the lock may be slow but sound. If it is stuck, it is reported itself. */
    private boolean waitsForLockOf(LongPredicate isSupervised) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        ThreadInfo own = threads.getThreadInfo(thread.threadId());
        if (own == null || !isSupervised.test(own.getLockOwnerId())) {
            return false;
        }
        ThreadInfo owner = threads.getThreadInfo(own.getLockOwnerId());
        // The search for deadlocks stops all threads briefly.
        long[] deadlocked = owner != null && owner.getLockOwnerId() != -1 ? threads.findDeadlockedThreads() : null;
        return deadlocked == null || Arrays.stream(deadlocked).noneMatch(id -> id == thread.threadId());
    }

    /** Without a measurement, a thread that stays in one step counts as blocked. */
    private long cpuNs() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return threads.isThreadCpuTimeSupported() ? threads.getThreadCpuTime(thread.threadId()) : 0;
    }

    /** At most one wake-up waits in the queue of a stuck thread. */
    private void wakeUpIfDue(long step, long intervalMs) {
        Runnable wakeUp = progress.wakeUp();
        sinceWakeUpMs += intervalMs;
        if (wakeUp != null && step != wokenAtStep && sinceWakeUpMs >= timeoutMs / WAKE_UPS_PER_TIMEOUT) {
            wokenAtStep = step;
            sinceWakeUpMs = 0;
            wakeUp.run();
        }
    }

    void logChange() {
        if (condition == logged) {
            return;
        }
        logged = condition;
        switch (condition) {
            case SOUND -> log.info(line("thread.resumed").toString());
            case DEAD -> {
                if (progress.failure() == null) {
                    Progress.logDeath(thread, null);
                }
            }
            case STUCK -> {
                var stack = new Throwable("the stack of " + thread.getName());
                stack.setStackTrace(thread.getStackTrace());
                log.error(
                        line("thread.stuck")
                                .with("ms", timeoutMs)
                                .with("remedy", "check the disk if the stack ends in a file, or else restart the node")
                                .toString(),
                        stack);
            }
        }
    }

    private EventLine line(String event) {
        return EventLine.of(event).with("thread", thread.getName());
    }

    /** Returns what is wrong in words for operators, or null if the thread is sound. */
    @Nullable
    String trouble() {
        Throwable failure = progress.failure();
        return switch (condition) {
            case SOUND -> null;
            case STUCK -> thread.getName() + " has made no progress for more than " + timeoutMs + " ms";
            case DEAD ->
                thread.getName() + " has died"
                        + (failure == null ? "" : " of " + failure.getClass().getName());
        };
    }

    long threadId() {
        return thread.threadId();
    }
}
