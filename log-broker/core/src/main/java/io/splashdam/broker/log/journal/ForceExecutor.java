package io.splashdam.broker.log.journal;

import io.splashdam.broker.supervision.Progress;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forces several files in parallel. Owned by one thread. Its own threads are started when they are first needed.
 * They must never be interrupted, because that would close the files.
 */
public final class ForceExecutor implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ForceExecutor.class);

    private final int threads;
    private final BlockingQueue<ForceTask> tasks = new ArrayBlockingQueue<>(1024);
    private int started;
    private boolean isOutOfThreads;

    /** Changes files, and forces them. */
    public interface Force {
        /** Blocks until the disk has the change. */
        void run() throws IOException;
    }

    private static final class ForceTask {
        final @Nullable Force force;
        final Semaphore done;
        volatile @Nullable Throwable failure;

        ForceTask(@Nullable Force force, Semaphore done) {
            this.force = force;
            this.done = done;
        }

        void run() {
            try {
                if (force != null) {
                    force.run();
                }
            } catch (IOException | RuntimeException | Error e) {
                failure = e;
            } finally {
                done.release();
            }
        }
    }

    /** Creates an executor. With 0 threads, the caller runs all forces. */
    public ForceExecutor(int threads) {
        this.threads = threads;
    }

    /** Runs all forces and returns when they have ended. Throws the first failure. */
    public void run(List<Force> forces) throws IOException {
        int count = forces.size();
        if (count == 1 || threads == 0) {
            for (int i = 0; i < count; i++) {
                forces.get(i).run();
                Progress.advance();
            }
            return;
        }
        start(Math.min(threads, count - 1));
        if (started == 0) {
            for (Force force : forces) {
                force.run();
            }
            return;
        }
        Semaphore done = new Semaphore(0);
        ForceTask[] all = new ForceTask[count];
        for (int i = count - 1; i >= 0; i--) {
            all[i] = new ForceTask(forces.get(i), done);
            // The calling thread runs the first force itself, and all that do not fit into the queue.
            if (i == 0 || !tasks.offer(all[i])) {
                all[i].run();
                Progress.advance();
            }
        }
        await(done, count);
        for (ForceTask task : all) {
            rethrow(task.failure);
        }
    }

    /** Ignores interrupts, because a force that has started must be awaited in any case. */
    private static void await(Semaphore done, int count) {
        for (int i = 0; i < count; i++) {
            done.acquireUninterruptibly();
            Progress.advance();
        }
    }

    private static void rethrow(@Nullable Throwable failure) throws IOException {
        if (failure instanceof IOException e) {
            throw e;
        }
        if (failure != null) {
            throw new IOException("Unexpected error while forcing a file", failure);
        }
    }

    /**
     * Starts threads until there are {@code wanted}. If the process cannot create more, the existing ones or the
     * calling thread do the work.
     */
    private void start(int wanted) {
        while (started < wanted && !isOutOfThreads) {
            Thread thread = new Thread(this::work, "splashdam-force-" + started);
            thread.setDaemon(true);
            try {
                thread.start();
                started++;
            } catch (OutOfMemoryError e) {
                isOutOfThreads = true;
                log.warn(
                        "Forcing files with {} threads instead of {}, which is slower: {}. "
                                + "Raise ulimit -u or the pids limit of the container.",
                        started,
                        threads,
                        e.getMessage());
            }
        }
    }

    private void work() {
        while (true) {
            try {
                ForceTask task = tasks.take();
                task.run();
                if (task.force == null) {
                    return;
                }
            } catch (InterruptedException e) {
                throw new IllegalStateException("Expected a thread that forces files never to be interrupted", e);
            }
        }
    }

    @Override
    public void close() {
        Semaphore done = new Semaphore(0);
        int count = started;
        for (; started > 0; started--) {
            tasks.add(new ForceTask(null, done));
        }
        await(done, count);
    }
}
