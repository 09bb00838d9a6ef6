package io.splashdam.engine.operator.window;

import io.splashdam.engine.operator.LateRecords;
import io.splashdam.engine.operator.Operator;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.OperatorFactory;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.operator.table.AggregateStore;
import io.splashdam.engine.operator.table.TableState;
import io.splashdam.engine.serde.Codec;
import io.splashdam.engine.serde.Codecs;
import io.splashdam.engine.serde.HeadersCodec;
import io.splashdam.engine.serde.StandardCodecs;
import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyValueStore;
import io.splashdam.state.WindowStore;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windows;
import org.jspecify.annotations.Nullable;

/**
 * Counts the records of each key and window. The counters are incremented in the store's bytes, without creating an
 * object for each record (StoreCountBenchmark).
 */
public final class WindowCount implements Operator {
    private static final int VALUE_BYTES = TableState.TIMESTAMP_BYTES + Long.BYTES;

    private static final Codec<Long> WITH_HEADERS = new HeadersCodec<>(StandardCodecs.LONG);

    private final boolean hasHeaders;
    private final WindowedTable table;
    private final WindowSlots slots;
    private final @Nullable ClosedWindowEmitter closed;

    private WindowCount(OperatorContext context, AggregateStore store, Windows<?> windows, WindowedChanges changes) {
        Codec<?> keys = context.keyCodec(store.name(), store.keySerde());
        hasHeaders = context.store(store.name()).spec().layout().hasHeaders();
        table = new WindowedTable(
                context,
                store,
                keys,
                Codecs.timeWindowed(keys, windows.size()),
                hasHeaders ? WITH_HEADERS : StandardCodecs.LONG,
                changes);
        WindowStore windowed = new WindowStore(table.store());
        slots = new WindowSlots(
                windows, windowed, table, context.progress(), LateRecords.of(context, changes.isLateForwarded()));
        closed = table.isOnClose() ? new ClosedWindowEmitter(windowed, table, (TimeWindows) windows) : null;
    }

    /** Returns a factory for an operator that keeps its counters in {@code store}. */
    public static OperatorFactory of(AggregateStore store, Windows<?> windows, WindowedChanges changes) {
        return new OperatorFactory() {
            @Override
            public Operator create(OperatorContext context) {
                return new WindowCount(context, store, windows, changes);
            }

            @Override
            public boolean ignoresValues() {
                return !changes.isLateForwarded();
            }

            @Override
            public boolean runsUserCode() {
                return false;
            }
        };
    }

    @Override
    public void process(RecordBatch in) {
        ClosedWindowEmitter onClose = closed;
        if (onClose == null) {
            process(in, 0, in.count());
        } else {
            for (int row = 0; row < in.count(); row++) {
                slots.advance(in, row);
                onClose.emit(slots.closedUpToMs(), in, row);
                process(in, row, row + 1);
            }
        }
        table.forward();
    }

    private void process(RecordBatch in, int from, int to) {
        slots.find(in, from, to);
        for (int row = from; row < to; row++) {
            for (int i = slots.from(row); i < slots.to(row); i++) {
                increment(in, row, slots.slot(i));
            }
        }
    }

    private void increment(RecordBatch in, int row, int slot) {
        KeyValueStore store = table.store();
        table.copyOldValue(slot, 0L);
        boolean isPresent = store.isPresent(slot);
        if (hasHeaders) {
            incrementWithHeaders(in, row, slot);
            return;
        }
        int at = store.reserve(slot, VALUE_BYTES);
        byte[] arena = store.arena();
        long timestampMs = in.timestampMs(row);
        long count = 1;
        if (isPresent) {
            timestampMs = Math.max(timestampMs, TableState.readLong(arena, at));
            count += TableState.readLong(arena, at + TableState.TIMESTAMP_BYTES);
        }
        TableState.writeLong(arena, at, timestampMs);
        TableState.writeLong(arena, at + TableState.TIMESTAMP_BYTES, count);
        table.changed(slot, timestampMs, in, row);
    }

    /** The counter cannot be changed in place, because headers of any length precede it. */
    private void incrementWithHeaders(RecordBatch in, int row, int slot) {
        KeyValueStore store = table.store();
        long timestampMs = in.timestampMs(row);
        long count = 1;
        if (store.isPresent(slot)) {
            timestampMs = Math.max(timestampMs, TableState.readLong(store.arena(), store.valueAt(slot)));
            count += TableState.readLong(store.arena(), store.valueAt(slot) + store.valueLength(slot) - Long.BYTES);
        }
        ByteSink value = new ByteSink(VALUE_BYTES + 1);
        value.writeLong(timestampMs);
        WITH_HEADERS.serialize(count, value);
        store.put(slot, value.array(), 0, value.size());
        table.changed(slot, timestampMs, in, row);
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        slots.onWatermark(watermarkMs);
        return slots.closeWindows(closed);
    }

    @Override
    public boolean endInput() {
        if (!slots.endInput()) {
            return false;
        }
        boolean hasForwarded = slots.closeWindows(closed);
        return slots.writeTime() | hasForwarded;
    }

    @Override
    public void flush() {
        slots.keepTime();
        table.flush();
    }
}
