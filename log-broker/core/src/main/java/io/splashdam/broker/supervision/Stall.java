package io.splashdam.broker.supervision;

/**
 * Decides from regular samples whether one thread is stuck. That is so if it stays in one step of its work, and either
 * has not run for the timeout, or has used that much CPU time.
 *
 * <p>Elapsed time alone proves nothing. A thread that is slow because of overload keeps running, and gets little CPU
 * time. A pause of the whole process counts as one interval, because no samples are taken meanwhile. Pure, and not
 * thread-safe.
 */
public final class Stall {
    private static final long NS_PER_MS = 1_000_000;

    private final long timeoutMs;
    private long step = Long.MIN_VALUE;
    private long firstCpuNs;
    private long lastCpuNs;
    private long blockedMs;
    private boolean isStuck;

    /** Lists what a thread can be doing. */
    public enum Activity {
        /** It waits for work, or for another supervised thread. */
        IDLE,
        /** It computes, or is in a system call. */
        RUNNABLE,
        /** It waits for something else in the middle of its work. */
        WAITING
    }

    /** Creates the state of a thread that is not stuck. */
    public Stall(long timeoutMs) {
        this.timeoutMs = timeoutMs;
    }

    /**
     * Takes a sample, and returns whether the thread is stuck.
     *
     * @param currentStep changes whenever the thread has made progress
     * @param cpuNs the CPU time that the thread has used since it started
     * @param intervalMs the planned time since the previous sample, also if more has passed
     */
    public boolean onSample(long currentStep, Activity activity, long cpuNs, long intervalMs) {
        if (activity == Activity.IDLE || currentStep != step) {
            step = activity == Activity.IDLE ? Long.MIN_VALUE : currentStep;
            firstCpuNs = cpuNs;
            blockedMs = 0;
            isStuck = false;
        } else {
            blockedMs = activity == Activity.RUNNABLE && cpuNs != lastCpuNs ? 0 : blockedMs + intervalMs;
            isStuck |= blockedMs >= timeoutMs || (cpuNs - firstCpuNs) / NS_PER_MS >= timeoutMs;
        }
        lastCpuNs = cpuNs;
        return isStuck;
    }
}
