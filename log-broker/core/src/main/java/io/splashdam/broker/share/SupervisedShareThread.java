package io.splashdam.broker.share;

import io.splashdam.broker.coordinator.ClockReading;
import io.splashdam.broker.supervision.Progress;
import io.splashdam.broker.supervision.Supervised;
import io.splashdam.broker.supervision.SupervisedExecutor;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Runs the share partitions on a supervised thread, which starts with the first task. Thread-safe. */
final class SupervisedShareThread implements ShareThread, Supervised {
    private final SupervisedExecutor executor = new SupervisedExecutor(
                    "splashdam-share-partitions", Progress.Trait.NOT_NEEDED_TO_FOLLOW)
            .discardingLateTasks();
    private final Supplier<ClockReading> clock;

    SupervisedShareThread(Supplier<ClockReading> clock) {
        this.clock = clock;
        executor.setRemoveOnCancelPolicy(true);
    }

    @Override
    public ClockReading now() {
        return clock.get();
    }

    @Override
    public void execute(Runnable task) {
        executor.execute(task);
    }

    @Override
    public Runnable schedule(Runnable task, long delayMs) {
        Future<?> scheduled = executor.schedule(task, delayMs, TimeUnit.MILLISECONDS);
        return () -> scheduled.cancel(false);
    }

    @Override
    public List<Progress> threads() {
        return executor.threads();
    }

    void stop() {
        executor.stop();
    }
}
