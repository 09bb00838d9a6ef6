package io.splashdam.server.net;

import io.splashdam.broker.limit.HeapBusyException;
import io.splashdam.broker.supervision.Progress;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the work of one connection in the turns of its client ({@link TurnQueue}), and measures it. Owned by the event
 * loop. An exception of a task closes the connection.
 */
public final class Turns {
    /** Closed connections do not count for {@code max.connections}, so only this many may wait for a turn. */
    private static final int MAX_CLOSED_WAITING = 256;

    /** How much work is still done for a connection that has closed. */
    private static final long MAX_WORK_AFTER_CLOSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** The frames of a connection that has closed wait for this many checks in all, whatever they wait for. */
    private static final int MAX_FRAME_CHECKS = 100;

    private static final long FRAME_CHECK_MS = 100;

    private final Connection connection;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>(1);
    private TurnQueue queue;
    private int depth;
    private long startNs;
    private long workAfterCloseNs;
    private int frameChecks;
    private boolean isCancelled;

    /** Ends a connection whose socket has closed, when there are no more tasks. */
    private @Nullable Runnable last;

    Turns(Connection connection, TurnQueue queue) {
        this.connection = connection;
        this.queue = queue;
    }

    /** Runs a task on the event loop, as soon as it is the client's turn. Thread-safe. */
    public void execute(Runnable task) {
        connection.execute(() -> {
            if (isOver() && !isCancelled) {
                defer(task);
            } else {
                run(task);
            }
        });
    }

    /** Runs a task on the event loop, before those that wait for a turn. It counts as the client's. Thread-safe. */
    public void executeFirst(Runnable task) {
        connection.execute(() -> run(task));
    }

    /**
     * Calls {@code step} until it returns false. If that takes longer than a turn, it continues in later turns, and the
     * connection pauses meanwhile. Must be called while a frame is processed. A step that throws a {@link
     * HeapBusyException} is repeated.
     *
     * @param done is called once, with false if a step has thrown an exception or the connection has closed before the end
     */
    public void repeat(BooleanSupplier step, Consumer<Boolean> done) {
        boolean hasMore = !isCancelled;
        try {
            while (hasMore) {
                boolean isHeapBusy = false;
                try {
                    hasMore = step.getAsBoolean();
                } catch (HeapBusyException e) {
                    isHeapBusy = true;
                    backOff();
                }
                if (isHeapBusy || (hasMore && System.nanoTime() - startNs >= TurnQueue.TURN_NS)) {
                    connection.pause();
                    defer(() -> {
                        repeat(step, done);
                        connection.resume();
                    });
                    return;
                }
            }
        } catch (RuntimeException | Error unexpected) {
            done.accept(false);
            throw unexpected;
        }
        done.accept(!isCancelled);
    }

    void backOff() {
        queue.backOff();
    }

    boolean isOver() {
        return queue.isOver();
    }

    void defer(Runnable task) {
        tasks.add(task);
        queue.add(this);
    }

    void beginWork() {
        Progress.advance();
        if (depth++ == 0) {
            startNs = System.nanoTime();
        }
    }

    /** Charges nested work at once, because one task may process many frames. */
    void endWork() {
        depth--;
        long nowNs = System.nanoTime();
        queue.charge(nowNs - startNs);
        workAfterCloseNs += last == null ? 0 : nowNs - startNs;
        startNs = nowNs;
    }

    void runNext() {
        run(tasks.remove());
        if (!tasks.isEmpty()) {
            queue.add(this);
        }
        if (last != null) {
            // After what the task has handed to the event loop, such as resuming the connection.
            Runnable ending = last;
            last = null;
            connection.execute(() -> afterTasks(ending));
        }
    }

    /** Runs {@code ending} after the waiting tasks and frames, or at once if they need too much memory or time. */
    void afterTasks(Runnable ending) {
        boolean isTooMuch = queue.size() > MAX_CLOSED_WAITING || workAfterCloseNs > MAX_WORK_AFTER_CLOSE_NS;
        boolean awaitsFrames = connection.hasWaitingFrames() && frameChecks < MAX_FRAME_CHECKS;
        if ((tasks.isEmpty() && !awaitsFrames) || isTooMuch || !connection.mayFinishWork()) {
            if (!tasks.isEmpty() || connection.hasWaitingFrames()) {
                connection.onRequestsDropped();
            }
            ending.run();
        } else if (tasks.isEmpty()) {
            frameChecks++;
            queue.waitOutside(() -> afterTasks(ending), FRAME_CHECK_MS);
        } else {
            last = ending;
        }
    }

    /** Continues in the turns of another client, after a login. */
    void moveTo(TurnQueue other) {
        queue.remove(this);
        queue = other;
        if (!tasks.isEmpty()) {
            queue.add(this);
        }
    }

    /** Runs the waiting tasks at once, so that they notice the closed connection and release what they hold. */
    void cancel() {
        isCancelled = true;
        queue.remove(this);
        while (!tasks.isEmpty()) {
            run(tasks.remove());
        }
    }

    private void run(Runnable task) {
        beginWork();
        try {
            task.run();
        } catch (RuntimeException | Error unexpected) {
            connection.fail(unexpected);
        } finally {
            endWork();
        }
    }
}
