package io.splashdam.streams.engine.operator.window;

import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the time up to which an aggregation has forwarded final results, so that none is forwarded again after a
 * restart. Kafka Streams keeps it in the metadata of the task's offsets. That is possible only if the task commits an
 * offset with the results, so the store keeps it otherwise.
 *
 * <p>Owned by the task's thread.
 */
final class EmittedTime {
    private final TaskProgress progress;
    private final String store;
    private final LongSupplier readStored;
    private final LongConsumer writeStored;
    private long timeMs;
    private boolean isRestored;

    EmittedTime(TaskProgress progress, String store, LongSupplier readStored, LongConsumer writeStored) {
        this.progress = progress;
        this.store = progress.storedName(store);
        this.readStored = readStored;
        this.writeStored = writeStored;
        String name = this.store;
        progress.operatorTimes()
                .inherit(
                        name + OperatorTimes.EMITTED,
                        movedMs -> progress.emittedMs().merge(name, movedMs, Math::max));
    }

    /** Returns the time in milliseconds, or {@link TaskProgress#NONE}. */
    long get() {
        if (!isRestored) {
            isRestored = true;
            timeMs = Math.max(readStored.getAsLong(), progress.emittedMs().getOrDefault(store, TaskProgress.NONE));
        }
        return timeMs;
    }

    /** @param origin the origin of the row that has advanced the time; null if there is none */
    void set(long emittedMs, @Nullable Origin origin) {
        timeMs = emittedMs;
        progress.emittedMs().put(store, emittedMs);
        if (origin == null || !origin.hasRecord() || !origin.hasOwnOffset() || !progress.hasCommitMetadata()) {
            writeStored.accept(emittedMs);
        }
    }
}
