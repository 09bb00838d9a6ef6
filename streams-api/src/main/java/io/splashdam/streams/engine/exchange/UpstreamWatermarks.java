package io.splashdam.streams.engine.exchange;

import io.splashdam.broker.record.RowBlock;
import io.splashdam.streams.engine.time.CombinedWatermark;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/** Holds the last watermark of each task that writes a repartition topic, for the reader of one partition. Pure. */
final class UpstreamWatermarks {
    private final int taskCount;
    private final Map<Integer, TaskWatermark> byPartition = new HashMap<>();

    /** The tasks that have reported idleness, but whose sources have grown since. */
    private final BitSet woken = new BitSet();

    private @Nullable TaskWatermark combined;
    private boolean hasIdle;

    UpstreamWatermarks(int taskCount) {
        this.taskCount = taskCount;
    }

    /** A time never goes back, although a restarted task forgets how far the wall clock had advanced it. */
    void receive(RowBlock block) {
        TaskWatermark.decode(block, (partition, sent) -> {
            byPartition.put(
                    partition,
                    new TaskWatermark(Math.max(sent.timeMs(), of(partition).timeMs()), sent.idleAt()));
            woken.clear(partition);
        });
        combined = null;
    }

    private TaskWatermark of(int partition) {
        return byPartition.getOrDefault(partition, TaskWatermark.UNKNOWN);
    }

    /** Returns the minimum of the active tasks, or the maximum if all are idle. */
    TaskWatermark combined() {
        if (combined == null) {
            combined = combine();
        }
        return combined;
    }

    private TaskWatermark combine() {
        long leastMs = Long.MAX_VALUE;
        long greatestMs = CombinedWatermark.NONE;
        long idleAt = 0;
        int idle = 0;
        for (int partition = 0; partition < taskCount; partition++) {
            TaskWatermark each = of(partition);
            if (each.isIdle() && !woken.get(partition)) {
                idle++;
                idleAt += each.idleAt();
                greatestMs = Math.max(greatestMs, each.timeMs());
            } else {
                leastMs = Math.min(leastMs, each.timeMs());
            }
        }
        hasIdle = idle > 0;
        return idle == taskCount
                ? new TaskWatermark(greatestMs, idleAt)
                : new TaskWatermark(leastMs, TaskWatermark.ACTIVE);
    }

    /** Returns true if the last {@link #combined} relies on the idleness of a task. */
    boolean hasIdle() {
        return hasIdle;
    }

    /** Treats idle tasks as active until their next message, if their sources now end at a greater sum of offsets. */
    void wake(IntToLongFunction endByPartition) {
        for (int partition = 0; partition < taskCount; partition++) {
            if (of(partition).isIdle()
                    && endByPartition.applyAsLong(partition) > of(partition).idleAt()) {
                woken.set(partition);
                combined = null;
            }
        }
    }

    /** Returns a block from which {@link #receive} restores this state. */
    byte[] encode() {
        return TaskWatermark.encode(byPartition);
    }
}
