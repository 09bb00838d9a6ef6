package io.splashdam.broker.ring;

import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A preallocated event of the ring buffer. It holds one of three things: an append, an atomic group or a task. Its
 * fields are cleared as soon as it has been read, so that it keeps no buffer from being garbage collected.
 */
final class Slot {
    private @Nullable Partition partition;
    private @Nullable ByteBuffer batches;
    private @Nullable AppendCallback reply;
    private AppendRule rule = AppendRule.ACKS_ALL;
    private @Nullable AtomicGroup group;
    private @Nullable AtomicGroupCallback atomicGroupCallback;
    private int groupBytes;
    private @Nullable AppendTask task;

    static void append(
            Slot slot, long sequence, Partition partition, ByteBuffer batches, CallbackAndRule callbackAndRule) {
        slot.partition = partition;
        slot.batches = batches;
        slot.reply = callbackAndRule.reply();
        slot.rule = callbackAndRule.rule();
    }

    /**
     * The callback and the rule of an append in one object, because the Disruptor's translators take at most three
     * arguments.
     */
    record CallbackAndRule(AppendCallback reply, AppendRule rule) {}

    static void group(Slot slot, long sequence, AtomicGroup group, AtomicGroupCallback reply, Integer bytes) {
        slot.group = group;
        slot.atomicGroupCallback = reply;
        slot.groupBytes = bytes;
    }

    static void task(Slot slot, long sequence, AppendTask task) {
        slot.task = task;
    }

    /** Passes the content of the slot to the append stage, and clears the slot. */
    void dispatchTo(AppendStage stage) {
        Partition toPartition = partition;
        ByteBuffer bytes = batches;
        AppendCallback toReply = reply;
        AtomicGroup toGroup = group;
        AtomicGroupCallback toGroupCallback = atomicGroupCallback;
        AppendTask toTask = task;
        AppendRule toRule = rule;
        int size = groupBytes;
        partition = null;
        batches = null;
        reply = null;
        group = null;
        atomicGroupCallback = null;
        task = null;
        if (toPartition != null && bytes != null && toReply != null) {
            stage.append(toPartition, bytes, toRule, toReply);
        } else if (toGroup != null && toGroupCallback != null) {
            stage.appendGroup(toGroup, size, toGroupCallback);
        } else if (toTask != null) {
            stage.run(toTask);
        }
    }
}
