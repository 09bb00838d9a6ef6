package io.splashdam.broker.supervision;

import io.splashdam.broker.observe.EventLine;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows the {@link Supervisor} what one thread does. The thread calls {@link #advance} at each step of its work, and
 * {@link #idle} before it waits for work or for another supervised thread. Both read no clock, and do nothing on other
 * threads. A thread is idle until its first step.
 */
public final class Progress {
    private static final Logger log = LoggerFactory.getLogger(Supervisor.class);
    private static final ThreadLocal<@Nullable Progress> CURRENT = new ThreadLocal<>();

    private final Set<Trait> traits;
    private final @Nullable Runnable wakeUp;

    /** Odd while the thread works. Written only by that thread. */
    private final AtomicLong step = new AtomicLong();

    private volatile @Nullable Thread thread;
    private volatile @Nullable Throwable failure;
    private volatile boolean hasEnded;
    private volatile boolean isTroubled;

    /** Lists the ways in which a thread can differ from the usual one. */
    public enum Trait {
        /** A single step may take long, such as the force of a whole segment. */
        LONG_STEPS,
        /** The thread waits in code that does not call {@link #idle}. */
        IDLE_WHEN_PARKED,
        /** The broker can copy records from other brokers without this thread. */
        NOT_NEEDED_TO_FOLLOW
    }

    /** Creates the progress of a thread that tells when it is idle. */
    public Progress(Trait... traits) {
        this(null, traits);
    }

    /**
     * Creates the progress of an event loop. Its wait for sockets looks like a system call that hangs.
     *
     * @param wakeUp makes the thread call {@link #advance} soon; must not block
     */
    public Progress(@Nullable Runnable wakeUp, Trait... traits) {
        this.wakeUp = wakeUp;
        this.traits = Set.of(traits);
    }

    /** Notes that the current thread begins another step. */
    public static void advance() {
        Progress current = CURRENT.get();
        if (current != null) {
            current.step.setRelease((current.step.getPlain() + 1) | 1);
        }
    }

    /** Notes that the current thread may wait for any time, until it calls {@link #advance}. */
    public static void idle() {
        Progress current = CURRENT.get();
        if (current != null) {
            current.step.setRelease(current.step.getPlain() + (current.step.getPlain() & 1));
        }
    }

    /** Returns a thread that has not been started. It counts as dead if the task throws. */
    public Thread newThread(String name, boolean isDaemon, Runnable task) {
        Thread created = new Thread(() -> run(task), name);
        created.setDaemon(isDaemon);
        return created;
    }

    /** Runs the whole work of the current thread. */
    public void run(Runnable task) {
        attach();
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            // It is not thrown again, because the handler of uncaught exceptions may end the JVM.
            fail(e);
        } finally {
            hasEnded = true;
        }
    }

    /** Makes the current thread the supervised one. Without {@link #run}, it counts as dead whenever it ends. */
    public void attach() {
        CURRENT.set(this);
        thread = Thread.currentThread();
    }

    /** Notes and logs that the current thread has lost its work for good, even if it still runs. */
    public void fail(Throwable cause) {
        failure = cause;
        logDeath(Thread.currentThread(), cause);
    }

    static void logDeath(Thread dead, @Nullable Throwable cause) {
        EventLine line = EventLine.of("thread.died").with("thread", dead.getName());
        log.error(line.with("remedy", "restart the node").toString(), cause);
    }

    /** Returns the thread, or null if it has not started. */
    public @Nullable Thread thread() {
        return thread;
    }

    /** Returns whether the supervisor has found the thread dead or stuck. */
    public boolean isTroubled() {
        return isTroubled;
    }

    /** Returns whether the thread has a trait. */
    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    void setTroubled(boolean troubled) {
        isTroubled = troubled;
    }

    long step() {
        return step.get();
    }

    @Nullable
    Runnable wakeUp() {
        return wakeUp;
    }

    @Nullable
    Throwable failure() {
        return failure;
    }

    boolean hasEnded() {
        return hasEnded;
    }
}
