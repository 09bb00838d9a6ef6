package io.splashdam.streams.engine.operator.join;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StateCursor;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.OperatorFailureHandler;
import io.splashdam.streams.engine.operator.Output;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.operator.WaitingCount;
import io.splashdam.streams.engine.operator.table.BufferedChange;
import io.splashdam.streams.engine.operator.table.TableHistory;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.time.EventClock;
import io.splashdam.streams.engine.topology.KeyLayout;
import io.splashdam.streams.engine.watermark.HeldTimes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Delays the records of a stream before they are joined with a versioned table, so that late changes of the table are
 * taken into account (KIP-923). A record is joined when stream time or the watermark has passed its timestamp by {@code graceMs}.
 * Records are joined in the order of their timestamps and keys. A record that arrives after this delay is joined at
 * once.
 *
 * <p>The delay also ends before the table's history passes a record. No change can affect the result after that, and the
 * version that the record needs would be gone. Kafka Streams waits for the next record of the stream, and loses the match.
 *
 * <pre>
 *   0:1 time:8 key number:4   ─► {@link BufferedChange}, as in Kafka Streams
 * </pre>
 *
 * <p>Owned by the task's thread. The delayed records are kept in the store, not on the heap.
 */
public final class GraceBuffer implements Operator {
    private static final int NUMBER_BYTES = Integer.BYTES;
    private static final int KEY_AT = 1 + Long.BYTES;
    public static final KeyLayout KEYS = KeyLayout.between(KEY_AT, NUMBER_BYTES);

    private final String name;
    private final @Nullable OperatorFailureHandler operatorFailureHandler;
    private final Operator join;
    private final RawStore store;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final long graceMs;
    private final EventClock clock;
    private final List<TableHistory> histories;
    private final ByteSink key = new ByteSink(64);
    private final ByteSink value = new ByteSink(256);
    private boolean isRestored;
    private long streamTimeMs = TaskProgress.NONE;
    /** The time that later windows get. Unlike {@link #streamTimeMs}, it does not advance with the table. */
    private long ofStreamMs = TaskProgress.NONE;

    /** The timestamp of the latest delayed record, if there is one. */
    private long latestMs = TaskProgress.NONE;

    private int number;
    /** No delayed record has a timestamp before this one. */
    private long firstHeldMs;

    private GraceBuffer(OperatorContext context, GraceConfig held, TableView table, Operator join) {
        this.name = context.name();
        this.operatorFailureHandler = context.failureHandler();

        this.join = join;
        this.store = context.store(held.store());
        this.keySerde = context.keyCodec(held.store(), held.keySerde());
        this.valueSerde = context.valueCodec(held.store(), held.valueSerde());
        this.graceMs = held.graceMs();
        this.clock = context.clock();
        clock.declareHeld(this::oldestHeldMs);
        clock.declareTime(() -> ofStreamMs, () -> ofStreamMs - graceMs, graceMs - 1);
        this.histories = TableHistory.of(context, table);
        Output output = context.output();
        histories.forEach(
                history -> history.beforeAdvance(startMs -> output.callOperator(() -> releaseBefore(startMs))));
    }

    /**
     * Describes the store of the delayed records and the length of the delay. If a serde is null, the application's
     * default is used.
     */
    public record GraceConfig(
            String store,
            @Nullable Serde<?> keySerde,
            @Nullable Serde<?> valueSerde,
            long graceMs) {}

    /**
     * Returns a factory for an operator that delays the records of a join.
     *
     * @param join the join, which gets the records after the delay
     */
    public static OperatorFactory of(GraceConfig held, TableView table, OperatorFactory join) {
        return context -> new GraceBuffer(context, held, table, join.create(context));
    }

    @Override
    public void process(Row in) {
        restore();
        ofStreamMs = in.key().isNull() || in.value().isNull() ? ofStreamMs : clock.after(ofStreamMs, in.timestampMs());
        if (in.key().isNull() || in.value().isNull() || in.timestampMs() < streamTimeMs - graceMs) {
            join.process(in);
        } else {
            hold(in);
            release();
        }
    }

    /** Records advance the time too, because the history of the table does not wait for the watermark. */
    @Override
    public boolean onWatermark(long watermarkMs) {
        restore();
        streamTimeMs = Math.max(streamTimeMs, watermarkMs);
        return latestMs != TaskProgress.NONE && release();
    }

    @Override
    public boolean catchUp(long timeMs) {
        ofStreamMs = Math.max(ofStreamMs, timeMs);
        return onWatermark(timeMs);
    }

    private void releaseBefore(long historyStartMs) {
        restore();
        if (endOfDelaysBefore(historyStartMs) > streamTimeMs) {
            onWatermark(endOfDelaysBefore(historyStartMs));
        }
    }

    /** Returns the stream time at which all records before a time are due. */
    private long endOfDelaysBefore(long timeMs) {
        return timeMs > 0 ? timeMs - 1 + graceMs : TaskProgress.NONE;
    }

    private long oldestHeldMs() {
        restore();
        return latestMs == TaskProgress.NONE ? HeldTimes.NOTHING : firstHeldMs;
    }

    @Override
    public void countWaiting(WaitingCount count) {
        try (StateCursor cursor = new PagedCursor(store, time(Math.max(0, firstHeldMs)))) {
            boolean wantsMore = true;
            while (wantsMore && cursor.next()) {
                wantsMore = count.add(1, ByteBuffer.wrap(cursor.key()).getLong(1) + graceMs);
            }
        }
    }

    @Override
    public long nextClosingMs() {
        try (StateCursor cursor = new PagedCursor(store, time(Math.max(0, firstHeldMs)))) {
            for (int count = 1; cursor.next(); count++) {
                if (count == CLOSING_STEP_RECORDS) {
                    return ByteBuffer.wrap(cursor.key()).getLong(1) + graceMs;
                }
            }
        }
        return Long.MAX_VALUE;
    }

    @Override
    public boolean endInput() {
        restore();
        streamTimeMs = Math.max(streamTimeMs, latestMs);
        if (streamTimeMs == TaskProgress.NONE) {
            return false;
        }
        streamTimeMs += graceMs;
        return release();
    }

    private void hold(Row in) {
        long timeMs = in.timestampMs();
        advance(timeMs);
        firstHeldMs = Math.min(firstHeldMs, timeMs);

        number = (number + 1) & Integer.MAX_VALUE;
        key.clear();
        key.writeByte(0);
        key.writeLong(timeMs);
        in.key().serialize(keySerde, key);
        key.writeInt(number);
        byte[] content = in.value().toArray(valueSerde, value);
        BufferedChange.Source source = BufferedChange.Source.of(in.origin());
        value.clear();
        new BufferedChange(0, timeMs, source, in.headers(), null, null, content).write(value);
        store.put(store.slot(key.array(), 0, key.size()), value.array(), 0, value.size());
    }

    private void advance(long ofDelayedMs) {
        latestMs = Math.max(latestMs, ofDelayedMs);
        streamTimeMs = Math.max(streamTimeMs, clock.timeOf(ofDelayedMs));
    }

    /** Joins the records whose delay has ended. Returns false if there are none. */
    private boolean release() {
        long dueMs = streamTimeMs - graceMs;
        if (firstHeldMs > dueMs) {
            return false;
        }
        List<byte[]> released = new ArrayList<>();
        try (StateCursor cursor = store.range(time(Math.max(0, firstHeldMs)), time(dueMs + 1))) {
            while (cursor.next()) {
                released.add(cursor.key());
                release(cursor.key(), cursor.value());
            }
        }
        released.forEach(store::delete);
        // More records with exactly this timestamp may arrive.
        firstHeldMs = dueMs;
        latestMs = latestMs > dueMs ? latestMs : TaskProgress.NONE;
        return !released.isEmpty();
    }

    /** If the joiner throws an exception, this record is skipped, not the one whose arrival has ended the delay. */
    private void release(byte[] held, byte[] content) {
        BufferedChange record = BufferedChange.read(content, store.name());
        Row row = new Row(
                Field.of(held, KEY_AT, held.length - KEY_AT - NUMBER_BYTES, keySerde),
                Field.of(record.value(), valueSerde),
                record.timestampMs(),
                record.headers(),
                record.source().origin());
        try {
            join.process(row);
        } catch (OperatorFailure e) {
            throw e;
        } catch (Exception e) {
            OperatorFailureHandler.handle(operatorFailureHandler, name, row, e);
        }
    }

    private static byte[] time(long timeMs) {
        return ByteBuffer.allocate(KEY_AT).putLong(1, timeMs).array();
    }

    /** Finds the stream time of an earlier run. It follows from the latest delayed record, and from the table. */
    private void restore() {
        if (isRestored) {
            return;
        }
        isRestored = true;
        histories.forEach(history -> streamTimeMs = Math.max(streamTimeMs, endOfDelaysBefore(history.startMs())));
        try (StateCursor cursor = store.all()) {
            while (cursor.next()) {
                advance(BufferedChange.read(cursor.value(), store.name()).timestampMs());
                byte[] held = cursor.key();
                ofStreamMs = clock.after(ofStreamMs, latestMs);
                number = Math.max(number, ByteBuffer.wrap(held).getInt(held.length - NUMBER_BYTES));
            }
        }
    }

    @Override
    public void flush() {
        join.flush();
    }

    @Override
    public void close() {
        join.close();
    }
}
