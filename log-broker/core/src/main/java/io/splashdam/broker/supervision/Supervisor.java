package io.splashdam.broker.supervision;

import io.splashdam.broker.supervision.Progress.Trait;
import io.splashdam.broker.supervision.WatchedThread.Condition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Watches the essential threads of one node, on a thread of its own (docs/internals/design/cluster.md). It never
 * interrupts a thread and never ends the process. Thread-safe.
 */
public final class Supervisor implements AutoCloseable {
    private static final RepeatLog log = RepeatLog.of(Supervisor.class);
    private static final int SAMPLES_PER_TIMEOUT = 40;
    private static final long MAX_INTERVAL_MS = 500;

    /** How long a step of the shutdown may take while a thread is stuck. */
    private static final long MAX_GRACE_MS = 2_000;

    private final long timeoutMs;
    private final long intervalMs;
    private final List<Supervised> components = new CopyOnWriteArrayList<>();
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final Thread thread = new Thread(this::run, "splashdam-supervisor");

    /** Owned by the supervisor's thread. */
    private final Map<Progress, WatchedThread> watched = new LinkedHashMap<>();

    private volatile Findings findings = new Findings(List.of(), false, true);
    private volatile boolean isStopping;
    private volatile boolean isClosed;

    /**
     * Holds the result of one check.
     *
     * @param troubles one line for each thread that is dead or stuck
     * @param canFollow whether the broker can still copy records from other brokers
     */
    public record Findings(List<String> troubles, boolean isAnyStuck, boolean canFollow) {
        /** Returns whether all threads work. */
        public boolean isSound() {
            return troubles.isEmpty();
        }
    }

    /** Is called after each check, on the supervisor's thread. It must neither block nor use the disk. */
    public interface Listener {
        /** Receives the findings. The intervals add up to the time in which the process has run. */
        void onCheck(Findings findings, long intervalMs);
    }

    private Supervisor(long timeoutMs) {
        this.timeoutMs = timeoutMs;
        intervalMs = Math.max(1, Math.min(MAX_INTERVAL_MS, timeoutMs / SAMPLES_PER_TIMEOUT));
    }

    /** Starts a supervisor without threads to watch. */
    public static Supervisor start(long timeoutMs) {
        var supervisor = new Supervisor(timeoutMs);
        supervisor.thread.setDaemon(true);
        supervisor.thread.start();
        return supervisor;
    }

    /** Watches the threads of a component from now on, and returns it. */
    public <T extends Supervised> T add(T component) {
        components.add(component);
        return component;
    }

    /** Adds a listener. */
    public void addListener(Listener listener) {
        listeners.add(listener);
    }

    /** Returns the result of the last check. */
    public Findings findings() {
        return findings;
    }

    /** Returns the names of the supervised threads that have started. */
    public List<String> threadNames() {
        return components.stream()
                .flatMap(component -> component.threads().stream())
                .flatMap(progress -> Stream.ofNullable(progress.thread()))
                .map(Thread::getName)
                .toList();
    }

    private void run() {
        while (!isClosed) {
            long startNs = System.nanoTime();
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(intervalMs));
            try {
                check(Math.min(intervalMs, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs)));
            } catch (RuntimeException | Error e) {
                logFailure(e);
            }
        }
    }

    /** The supervisor must outlive a lack of memory, which may also make logging fail. */
    private static void logFailure(Throwable failure) {
        try {
            log.error("The threads could not be checked", failure);
        } catch (OutOfMemoryError e) {
            // The next check follows anyway.
        }
    }

    private void check(long elapsedMs) {
        findNewThreads();
        List<String> troubles = new ArrayList<>();
        boolean isAnyStuck = false;
        boolean canFollow = true;
        for (Map.Entry<Progress, WatchedThread> each : watched.entrySet()) {
            Condition condition = each.getValue().check(elapsedMs, isStopping, this::isWatched);
            String trouble = each.getValue().trouble();
            if (trouble != null) {
                troubles.add(trouble);
                isAnyStuck |= condition == Condition.STUCK;
                canFollow &= each.getKey().has(Trait.NOT_NEEDED_TO_FOLLOW);
            }
        }
        findings = new Findings(List.copyOf(troubles), isAnyStuck, canFollow);
        listeners.forEach(listener -> listener.onCheck(findings, elapsedMs));
        // This comes last, because the log may be on the disk that hangs.
        watched.values().forEach(WatchedThread::logChange);
    }

    private void findNewThreads() {
        for (Supervised component : components) {
            for (Progress progress : component.threads()) {
                Thread started = progress.thread();
                if (started != null && !watched.containsKey(progress)) {
                    watched.put(progress, new WatchedThread(progress, started, timeoutMs));
                }
            }
        }
    }

    private boolean isWatched(long threadId) {
        return watched.values().stream().anyMatch(each -> each.threadId() == threadId);
    }

    /**
     * Closes a component on another thread, which is supervised too, and logs its exception. Waits as long as it takes,
     * unless a thread is dead or stuck.
     *
     * @return false if the component was abandoned. It continues to close if the stuck thread resumes
     */
    public boolean tryClose(AutoCloseable component) {
        isStopping = true;
        var progress = new Progress(Trait.IDLE_WHEN_PARKED);
        Thread closing = progress.newThread("splashdam-stop", true, () -> closeQuietly(component));
        add(() -> List.of(progress));
        try {
            closing.start();
        } catch (OutOfMemoryError noThread) {
            closeQuietly(component);
        }
        return awaitEnd(closing);
    }

    private static void closeQuietly(AutoCloseable component) {
        Progress.advance();
        try {
            component.close();
        } catch (Exception | LinkageError e) {
            log.error("A component of the broker could not be closed", e);
        }
    }

    private boolean awaitEnd(Thread closing) {
        boolean wasInterrupted = false;
        long troubledMs = 0;
        while (closing.isAlive()
                && troubledMs < Math.min(timeoutMs, findings.isAnyStuck() ? MAX_GRACE_MS : timeoutMs)) {
            try {
                closing.join(intervalMs);
                troubledMs += findings.isSound() ? 0 : intervalMs;
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
        return !closing.isAlive();
    }

    /** Ends the checks. The last findings remain. */
    @Override
    public void close() {
        isStopping = true;
        isClosed = true;
        LockSupport.unpark(thread);
        try {
            thread.join(MAX_GRACE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
