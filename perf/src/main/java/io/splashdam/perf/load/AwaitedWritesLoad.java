package io.splashdam.perf.load;

import io.splashdam.shell.measure.Meter;
import java.util.Collections;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Writes from threads that share one client, and that each wait until their record is acknowledged. */
public record AwaitedWritesLoad(
        String name, String durability, int threads, RecordContents contents, SharedClient client) implements Load {
    @Override
    public void run(LoadPlan plan, Meter meter) throws InterruptedException {
        Schedule.run(plan, meter, Collections.<Schedule.Producer>nCopies(threads, schedule -> {
            while (schedule.awaitNext()) {
                byte[] value = contents.values().value(schedule.index());
                client.write.apply(contents.keys().key(schedule.index()), value).get();
                meter.onCompleted(1, value.length, System.nanoTime() - schedule.dueNs());
            }
        }));
    }

    @Override
    public void close() {
        client.close.run();
    }

    /** Writes a key and a value. */
    public record SharedClient(BiFunction<byte @Nullable [], byte[], Future<?>> write, Runnable close) {}
}
