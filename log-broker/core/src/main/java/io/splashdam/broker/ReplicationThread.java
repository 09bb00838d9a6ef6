package io.splashdam.broker;

import io.splashdam.broker.follower.Scheduler;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the timers and tasks of replication or of the scrubber on one thread. */
final class ReplicationThread implements Scheduler {
    private static final Logger log = LoggerFactory.getLogger(ReplicationThread.class);

    private final ScheduledThreadPoolExecutor executor;

    ReplicationThread(String name) {
        executor = new ScheduledThreadPoolExecutor(
                1, task -> BackgroundThreads.daemon(task, name), new ThreadPoolExecutor.DiscardPolicy());
    }

    @Override
    public long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    @Override
    public void schedule(long delayMs, Runnable task) {
        var unused = executor.schedule(() -> run(task), delayMs, TimeUnit.MILLISECONDS);
    }

    private static void run(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            log.error("Unexpected error on the replication thread", e);
        }
    }

    void stop() throws InterruptedException {
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        BackgroundThreads.stop(executor);
    }
}
