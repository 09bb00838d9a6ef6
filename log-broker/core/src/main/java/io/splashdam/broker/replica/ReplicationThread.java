package io.splashdam.broker.replica;

import io.splashdam.broker.follower.Scheduler;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Progress.Trait;
import io.splashdam.broker.supervision.Supervised;
import io.splashdam.broker.supervision.SupervisedExecutor;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the timers and tasks of replication or of the scrubber on one thread. */
public final class ReplicationThread implements Scheduler, Supervised {
    private final SupervisedExecutor executor;

    public ReplicationThread(String name, Trait... traits) {
        executor = new SupervisedExecutor(name, traits).discardingLateTasks();
    }

    @Override
    public long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    @Override
    public void schedule(long delayMs, Runnable task) {
        var _ = executor.schedule(task, delayMs, TimeUnit.MILLISECONDS);
    }

    @Override
    public List<Progress> threads() {
        return executor.threads();
    }

    public void stop() {
        executor.stop();
    }
}
