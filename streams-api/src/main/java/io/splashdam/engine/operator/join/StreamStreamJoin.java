package io.splashdam.engine.operator.join;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.OperatorFailure;
import io.splashdam.engine.operator.OperatorFailureHandler;
import io.splashdam.engine.operator.Output;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.TaskProgress;
import io.splashdam.engine.serde.Codec;
import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyValueStore;
import io.splashdam.state.SlotList;
import io.splashdam.state.WindowStore;
import io.splashdam.streams.kstream.JoinWindows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Implements one side of a stream-stream join. Each record of this side is joined with the records of the other side
 * that lie in its window. In a left or outer join, a record without a match is held until no match can arrive any more
 * (KAFKA-10847). It is then joined with null.
 *
 * <p>Owned by the task's thread.
 */
public final class StreamStreamJoin implements Operator {
    private final Output output;
    private final TaskProgress taskProgress;
    private final String name;
    private final @Nullable OperatorFailureHandler operatorFailureHandler;
    private final RecordBatch alone = new RecordBatch();
    private final SideConfig plan;
    private final WindowStore others;
    private final @Nullable WaitingRecords waiting;
    private final JoinTime time;
    private final Codec<?> keySerde;
    /** Writes keys as the other side stores them. The bytes may differ, because a serde receives the store's topic. */
    private final Codec<?> otherKeySerde;

    private final Codec<?> valueSerde;
    private final Codec<?> otherSerde;
    private final long beforeMs;
    private final long afterMs;
    private final ByteSink key = new ByteSink(64);
    private final ByteSink value = new ByteSink(256);
    private final RecordBatch out = new RecordBatch();
    private final SlotList found = new SlotList();
    /** For each row, the index after its last match in {@link #found}. */
    private int[] ends = new int[RecordBatch.FULL_RECORDS];

    private byte[] keyBytes = {};
    private int keyAt;
    private int keyLength;

    /**
     * Represents the user's function. Returns the joined value of a left and a right value, one of which may be null.
     */
    @FunctionalInterface
    public interface Joiner {
        /** Returns the joined value. */
        @Nullable
        Object apply(@Nullable Object key, @Nullable Object left, @Nullable Object right);
    }

    /**
     * Holds the configuration of one side.
     *
     * @param isLeft true for the stream on which the join was called
     * @param isOuter true if records of this side are forwarded even without a match
     * @param waiting the store of the records without a match, which both sides share; null in an inner join,
     *     and if such records are forwarded at once
     */
    public record SideConfig(
            JoinWindows windows,
            boolean isLeft,
            boolean isOuter,
            JoinBuffer.Side left,
            JoinBuffer.Side right,
            @Nullable String waiting,
            Joiner joiner) {
        JoinBuffer.Side mine() {
            return isLeft ? left : right;
        }

        JoinBuffer.Side other() {
            return isLeft ? right : left;
        }
    }

    private StreamStreamJoin(OperatorContext context, SideConfig plan) {
        this.output = context.output();
        this.taskProgress = context.progress();
        this.name = context.name();
        this.operatorFailureHandler = context.failureHandler();
        this.plan = plan;
        this.others = new WindowStore(context.store(plan.other().store()));
        this.waiting = plan.waiting() == null ? null : new WaitingRecords(context.store(plan.waiting()));
        this.time = plan.waiting() == null ? new JoinTime() : context.shared(plan.waiting(), JoinTime::new);
        this.keySerde = context.keyCodec(plan.mine().store(), plan.mine().keySerde());
        this.otherKeySerde = context.keyCodec(plan.other().store(), plan.other().keySerde());
        this.valueSerde = context.valueCodec(plan.mine().store(), plan.mine().valueSerde());
        this.otherSerde = context.valueCodec(plan.other().store(), plan.other().valueSerde());
        JoinWindows windows = plan.windows();
        others.keepIndex(windows.size());
        this.beforeMs = plan.isLeft() ? windows.beforeMs() : windows.afterMs();
        this.afterMs = plan.isLeft() ? windows.afterMs() : windows.beforeMs();
    }

    /** Returns a factory for one side of the join. */
    public static OperatorFactory of(SideConfig plan) {
        return context -> new StreamStreamJoin(context, plan);
    }

    @Override
    public void process(RecordBatch in) {
        find(in);
        out.clear();
        out.keys().borrow(in.keys());
        for (int row = 0; row < in.count(); row++) {
            in.currentRow(row);
            if (!taskProgress.usesWatermarks()) {
                time.advance(in.timestampMs(row));
            }
            if (in.values().isNull(row)) {
                taskProgress.recordDropped();
            } else if (!in.keys().isNull(row)) {
                join(in, row);
            } else if (plan.isOuter()) {
                emit(in, row, null, in.values().get(row), null, in.timestampMs(row));
            } else {
                taskProgress.recordDropped();
            }
        }
        output.forward(out);
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        // Records of this side before the watermark are not expected any more, so older records of the other side are
        // no longer needed.
        others.advance(watermarkMs);
        boolean isFurther = time.onWatermark(plan.isLeft(), watermarkMs);
        if (waiting == null || !isFurther) {
            return false;
        }
        out.clear();
        boolean hasForwarded = releaseWaiting(waiting, null, 0);
        output.forward(out);
        out.clear();
        return hasForwarded;
    }

    /**
     * Does nothing in an inner join, which holds no records back. Its stored records may still match the records of a
     * later run.
     */
    @Override
    public boolean endInput() {
        long latestMs = others.latestStartMs();
        if (waiting == null) {
            return false;
        }
        if (latestMs >= 0) {
            others.advance(latestMs + others.entries().spec().shape().retentionMs() + 1);
        }
        out.clear();
        time.endInput();
        boolean hasForwarded = releaseWaiting(waiting, null, 0);
        output.forward(out);
        out.clear();
        return others.storeStreamTime() | hasForwarded;
    }

    @Override
    public void flush() {
        if (taskProgress.usesWatermarks()) {
            others.storeStreamTime();
        }
    }

    @Override
    public void afterFailure() {
        output.forward(out);
        out.clear();
    }

    /**
     * Finds the matches of all rows with one lookup in the backend. The result stays valid, because this operator does
     * not change the other side's store.
     */
    private void find(RecordBatch in) {
        found.clear();
        if (ends.length < in.count()) {
            ends = new int[Math.max(in.count(), 2 * ends.length)];
        }
        for (int row = 0; row < in.count(); row++) {
            if (!in.values().isNull(row) && !in.keys().isNull(row)) {
                readKey(in, row, otherKeySerde);
                long timestampMs = in.timestampMs(row);
                others.find(
                        keyBytes,
                        keyAt,
                        keyLength,
                        Math.max(0L, timestampMs - beforeMs),
                        Math.max(0L, timestampMs + afterMs),
                        found);
            }
            ends[row] = found.count();
        }
        others.entries().load();
    }

    private void readKey(RecordBatch in, int row, Codec<?> serde) {
        Column keys = in.keys();
        if (keys.hasBytes(row, serde)) {
            keyBytes = keys.bytes();
            keyAt = keys.at(row);
            keyLength = keys.length(row);
            return;
        }
        in.currentRow(row);
        key.clear();
        keys.serialize(row, serde, key);
        keyBytes = key.array();
        keyAt = 0;
        keyLength = key.size();
    }

    private void join(RecordBatch in, int row) {
        long timestampMs = in.timestampMs(row);
        if (waiting != null && !taskProgress.usesWatermarks() && timestampMs == time.streamTimeMs()) {
            releaseWaiting(waiting, in, row);
        }
        boolean hasMatched = false;
        KeyValueStore entries = others.entries();
        for (int i = row == 0 ? 0 : ends[row - 1]; i < ends[row]; i++) {
            int slot = found.slot(i);
            if (entries.isPresent(slot)) {
                if (waiting != null && !hasMatched) {
                    readKey(in, row, otherKeySerde);
                }
                hasMatched = true;
                if (waiting != null) {
                    waiting.removeMatched(
                            found.timeMs(i), !plan.isLeft(), Arrays.copyOfRange(keyBytes, keyAt, keyAt + keyLength));
                }
                Object other =
                        otherSerde.deserialize(entries.arena(), entries.valueAt(slot), entries.valueLength(slot));
                emit(in, row, in.keys().get(row), in.values().get(row), other, Math.max(timestampMs, found.timeMs(i)));
            }
        }
        if (!hasMatched && plan.isOuter()) {
            await(in, row);
        }
    }

    private void await(RecordBatch in, int row) {
        long timestampMs = in.timestampMs(row);
        if (waiting == null || Math.max(0L, timestampMs + afterMs) < time.streamTimeMs()) {
            emit(in, row, in.keys().get(row), in.values().get(row), null, timestampMs);
        } else {
            time.addWaiting(timestampMs);
            readKey(in, row, keySerde);
            value.clear();
            in.values().serialize(row, valueSerde, value);
            waiting.add(
                    timestampMs,
                    plan.isLeft(),
                    Arrays.copyOfRange(keyBytes, keyAt, keyAt + keyLength),
                    value.array(),
                    value.size());
        }
    }

    private void emit(
            RecordBatch in,
            int row,
            @Nullable Object keyObject,
            @Nullable Object mine,
            @Nullable Object other,
            long timestampMs) {
        Object joined = plan.isLeft()
                ? plan.joiner().apply(keyObject, mine, other)
                : plan.joiner().apply(keyObject, other, mine);
        out.keys().addRow(in.keys(), row);
        endRow(joined, timestampMs, in, row);
    }

    private void emitReleased(
            @Nullable Object keyObject, @Nullable Object joined, long timestampMs, @Nullable RecordBatch in, int row) {
        out.keys().addObject(keyObject);
        endRow(joined, timestampMs, in, row);
    }

    private void endRow(@Nullable Object joined, long timestampMs, @Nullable RecordBatch in, int row) {
        out.values().addObject(joined);
        out.endRow(timestampMs, in == null ? OperatorFailure.NO_ORIGIN : in.origin(row));
        out.setLastHeaders(in == null ? List.of() : in.headers(row));
        if (out.isFull()) {
            output.forward(out);
            out.clear();
            if (in != null) {
                out.keys().borrow(in.keys());
            }
        }
    }

    /**
     * Forwards the waiting records that cannot get a match any more, in the order of their timestamps. Stops when both
     * sides have a record that can still get one.
     *
     * @param in the batch whose record has advanced stream time; null if a watermark has advanced it
     */
    private boolean releaseWaiting(WaitingRecords records, @Nullable RecordBatch in, int row) {
        if (time.isFirstCheck()) {
            resume(records);
        }
        long graceMs = plan.windows().gracePeriodMs();
        if (!time.mayHaveExpired(afterMs + graceMs)) {
            return false;
        }
        time.earliestWaiting(Long.MAX_VALUE);
        boolean isLeftOpen = false;
        boolean isRightOpen = false;
        List<WaitingRecords.Waiting> released = new ArrayList<>();
        try (WaitingRecords.Cursor cursor = records.cursor()) {
            while (cursor.next()) {
                WaitingRecords.Waiting next = cursor.waiting();
                time.earliestWaiting(next.timestampMs());
                if (isLeftOpen && isRightOpen) {
                    break;
                }
                long openMs = next.isLeft()
                        ? plan.windows().afterMs()
                        : plan.windows().beforeMs();
                if (next.timestampMs() + openMs + graceMs >= time.streamTimeMs()) {
                    isLeftOpen |= next.isLeft();
                    isRightOpen |= !next.isLeft();
                } else {
                    release(next, in, row);
                    released.add(next);
                }
            }
        }
        released.forEach(records::delete);
        return !released.isEmpty();
    }

    private void resume(WaitingRecords records) {
        try (WaitingRecords.Cursor cursor = records.cursor()) {
            if (cursor.next()) {
                time.addWaiting(cursor.waiting().timestampMs());
            }
        }
    }

    private void release(WaitingRecords.Waiting waited, @Nullable RecordBatch in, int row) {
        byte[] keyBytes = waited.key();
        Object keyObject = keySerdeOf(waited).deserialize(keyBytes, 0, keyBytes.length);
        Codec<?> serde = waited.isLeft() == plan.isLeft() ? valueSerde : otherSerde;
        for (byte[] bytes : waited.values()) {
            Object value = serde.deserialize(bytes, 0, bytes.length);
            Object joined;
            try {
                joined = waited.isLeft()
                        ? plan.joiner().apply(keyObject, value, null)
                        : plan.joiner().apply(keyObject, null, value);
            } catch (RuntimeException e) {
                skip(waited, bytes, serde, e);
                continue;
            }
            emitReleased(keyObject, joined, waited.timestampMs(), in, row);
        }
    }

    private Codec<?> keySerdeOf(WaitingRecords.Waiting waited) {
        return waited.isLeft() == plan.isLeft() ? keySerde : otherKeySerde;
    }

    /**
     * Reports a waiting record for which the joiner threw an exception. That record is skipped, not the one whose
     * arrival ended the wait.
     */
    private void skip(WaitingRecords.Waiting waited, byte[] valueBytes, Codec<?> serde, RuntimeException cause) {
        if (operatorFailureHandler == null) {
            throw cause;
        }
        alone.clear();
        alone.keys().serde(keySerdeOf(waited));
        alone.values().serde(serde);
        alone.keys().addBytes(waited.key(), 0, waited.key().length);
        alone.values().addBytes(valueBytes, 0, valueBytes.length);
        alone.endRow(waited.timestampMs(), OperatorFailure.NO_ORIGIN);
        operatorFailureHandler.handleFailure(name, alone, 0, cause);
    }
}
