package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.follower.Scheduler;
import java.io.IOException;
import java.util.function.UnaryOperator;

/** Runs the steps of one process. They are postponed while it is paused, and dropped after it has ended. */
public final class SimulatedProcess implements Scheduler {
    private final Timeline time;
    private final int host;
    private UnaryOperator<Timeline.Step> wrapper = step -> step;
    private long pausedUntilMs;
    private boolean isDiskHanging;
    private boolean isAlive = true;

    SimulatedProcess(Timeline time, int host) {
        this.time = time;
        this.host = host;
    }

    /** Sets what the process does around each of its steps. */
    public void wrapSteps(UnaryOperator<Timeline.Step> around) {
        wrapper = around;
    }

    public int host() {
        return host;
    }

    @Override
    public long nowMs() {
        return time.nowMs();
    }

    /** Runs a task a little late, as a busy thread does. */
    @Override
    public void schedule(long delayMs, Runnable task) {
        after(lateMs(delayMs), task::run);
    }

    private long lateMs(long delayMs) {
        return delayMs + time.between(0, time.oneIn(10) ? 100 : 2);
    }

    public void after(long delayMs, Timeline.Step step) {
        time.after(delayMs, () -> run(step));
    }

    /** Repeats a step at random intervals with the given average. */
    public void every(int intervalMs, Timeline.Step step) {
        after(time.between(intervalMs / 2, intervalMs * 3 / 2), () -> {
            every(intervalMs, step);
            step.run();
        });
    }

    /** Returns a step that waits while the disk hangs, as the thread that runs it would. */
    Timeline.Step onDisk(Timeline.Step step) {
        return () -> {
            if (isDiskHanging) {
                after(time.between(50, 150), onDisk(step));
            } else {
                step.run();
            }
        };
    }

    /** Returns a scheduler whose tasks wait while the disk hangs. */
    Scheduler onDisk() {
        return new Scheduler() {
            @Override
            public long nowMs() {
                return time.nowMs();
            }

            @Override
            public void schedule(long delayMs, Runnable task) {
                after(lateMs(delayMs), onDisk(task::run));
            }
        };
    }

    void setDiskHanging(boolean hangs) {
        isDiskHanging = hangs;
    }

    boolean isDiskHanging() {
        return isDiskHanging;
    }

    void run(Timeline.Step step) throws IOException {
        if (isAlive && time.nowMs() < pausedUntilMs) {
            after(pausedUntilMs - time.nowMs() + time.between(0, 3), step);
        } else if (isAlive) {
            wrapper.apply(step).run();
        }
    }

    /** Stops the process like SIGSTOP. Its monotonic clock appears to jump. */
    public void pause(long durationMs) {
        pausedUntilMs = time.nowMs() + durationMs;
    }

    public void end() {
        isAlive = false;
    }

    public boolean isAlive() {
        return isAlive;
    }
}
