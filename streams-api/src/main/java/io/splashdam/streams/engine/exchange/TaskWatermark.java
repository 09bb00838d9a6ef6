package io.splashdam.streams.engine.exchange;

import io.splashdam.broker.record.RowBlock;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.time.CombinedWatermark;
import java.util.Arrays;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * What a task tells the tasks behind a repartition topic.
 *
 * @param timeMs its watermark, or {@link CombinedWatermark#NONE}
 * @param idleAt {@link #ACTIVE}, or else the sum of the offsets up to which the task and all tasks before it have read
 *     their sources. The task is idle only as long as these sources end there
 */
record TaskWatermark(long timeMs, long idleAt) {
    static final long ACTIVE = -1;

    /** A task that has not been heard from. */
    static final TaskWatermark UNKNOWN = new TaskWatermark(CombinedWatermark.NONE, ACTIVE);

    boolean isIdle() {
        return idleAt != ACTIVE;
    }

    boolean isWorthSendingAfter(TaskWatermark sent, boolean isTimeDue) {
        return idleAt != sent.idleAt || (isTimeDue && timeMs > sent.timeMs);
    }

    /** Returns a block with the partition, the difference to the previous time, and {@link #idleAt} of each task. */
    static byte[] encode(Map<Integer, TaskWatermark> byPartition) {
        ByteSink bytes = new BlockBuilder(RowBlock.Kind.WATERMARKS).bytes();
        long previousMs = 0;
        for (Map.Entry<Integer, TaskWatermark> each : byPartition.entrySet()) {
            bytes.writeVarlong(each.getKey());
            bytes.writeVarlong(each.getValue().timeMs - previousMs);
            bytes.writeVarlong(each.getValue().idleAt);
            previousMs = each.getValue().timeMs;
        }
        return Arrays.copyOf(bytes.array(), bytes.size());
    }

    static void decode(RowBlock block, BiConsumer<Integer, TaskWatermark> byPartition) {
        for (long timeMs = 0; block.hasRemaining(); ) {
            int partition = (int) block.nextNumber();
            timeMs += block.nextNumber();
            byPartition.accept(partition, new TaskWatermark(timeMs, block.nextNumber()));
        }
    }
}
