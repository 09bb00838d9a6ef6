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
import io.splashdam.engine.serde.SerdeMismatch;
import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyValueStore;
import io.splashdam.state.WindowStore;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.Windows;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates the records of each key and window into one value. If the user's function returns null, the value is
 * deleted.
 */
public final class WindowAggregate implements Operator {
    private final WindowedTable table;
    private final WindowSlots slots;
    private final Codec<Object> valueSerde;
    private final Folding folding;
    private final @Nullable ClosedWindowEmitter closed;
    private final ByteSink value = new ByteSink(256);

    /**
     * Represents the user's function. Returns the new aggregate after one more record. {@code value} may be null;
     * {@code aggregate} is null if there is none yet.
     */
    @FunctionalInterface
    public interface Fold {
        /** Returns the new aggregate, or null to delete it. */
        @Nullable
        Object apply(Object key, @Nullable Object value, @Nullable Object aggregate);
    }

    // The topology determines the types. If they do not match, the exception names this operator.
    @SuppressWarnings("unchecked")
    private WindowAggregate(
            OperatorContext context,
            AggregateStore store,
            Windows<?> windows,
            WindowedChanges changes,
            Folding folding) {
        Codec<?> keys = context.keyCodec(store.name(), store.keySerde());
        this.valueSerde = (Codec<Object>) context.valueCodec(store.name(), store.valueSerde());
        this.table =
                new WindowedTable(context, store, keys, Codecs.timeWindowed(keys, windows.size()), valueSerde, changes);
        WindowStore windowed = new WindowStore(table.store());
        this.slots = new WindowSlots(
                windows, windowed, table, context.progress(), LateRecords.of(context, changes.isLateForwarded()));
        this.closed = table.isOnClose() ? new ClosedWindowEmitter(windowed, table, (TimeWindows) windows) : null;
        this.folding = folding;
    }

    /**
     * Holds the user's functions.
     *
     * @param initial returns the aggregate of a window without records; returns null if {@code fold} creates the first
     *     aggregate
     */
    public record Folding(Supplier<@Nullable Object> initial, Fold fold) {}

    /** Returns a factory for an operator that keeps its windows in {@code store}. */
    public static OperatorFactory of(
            AggregateStore store, Windows<?> windows, WindowedChanges changes, Folding folding) {
        return context -> new WindowAggregate(context, store, windows, changes, folding);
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
            in.currentRow(row);
            for (int i = slots.from(row); i < slots.to(row); i++) {
                update(in, row, slots.slot(i), slots.ownWindow(i));
            }
        }
    }

    private void update(RecordBatch in, int row, int slot, @Nullable Window own) {
        KeyValueStore store = table.store();
        long timestampMs = in.timestampMs(row);
        Object aggregate = null;
        if (store.isPresent(slot)) {
            int at = store.valueAt(slot);
            timestampMs = Math.max(timestampMs, TableState.readLong(store.arena(), at));
            aggregate = valueSerde.deserialize(
                    store.arena(),
                    at + TableState.TIMESTAMP_BYTES,
                    store.valueLength(slot) - TableState.TIMESTAMP_BYTES);
        }
        Object key = in.keys().get(row);
        if (key == null) {
            throw new IllegalStateException("Expected a key, but it is null");
        }
        if (aggregate == null) {
            aggregate = folding.initial().get();
        }
        table.copyOldValue(slot, aggregate);
        Object next = folding.fold().apply(key, in.values().get(row), aggregate);
        if (next == null) {
            store.delete(slot);
        } else {
            value.clear();
            value.writeLong(timestampMs);
            SerdeMismatch.write(valueSerde, next, value);
            store.put(slot, value.array(), 0, value.size());
        }
        if (own == null) {
            table.changed(slot, timestampMs, in, row);
        } else {
            table.changed(new Windowed<>(key, own), slot, timestampMs, in, row);
        }
    }

    @Override
    public void afterFailure() {
        table.forward();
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
