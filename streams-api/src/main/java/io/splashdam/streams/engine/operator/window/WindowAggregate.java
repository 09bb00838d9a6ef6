package io.splashdam.streams.engine.operator.window;

import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.RawWindowStore;
import io.splashdam.streams.engine.operator.Drops;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.WaitingCount;
import io.splashdam.streams.engine.operator.table.AggregateStore;
import io.splashdam.streams.engine.operator.table.Count;
import io.splashdam.streams.engine.operator.table.Ranking;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.Windows;
import io.splashdam.streams.kstream.internals.WindowSize;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates the records of each key and window into one value. If the user's function returns null, the value is
 * deleted.
 */
public final class WindowAggregate implements Operator {
    private final WindowedTable table;
    private final WindowSlots slots;

    private final Drops drops;

    /** Null if the records are counted, for which neither keys nor values are deserialized. */
    private final @Nullable Folding folding;

    private final @Nullable ClosedWindowEmitter closed;

    /** Null unless the records are rows of windows, which are ranked. */
    private @Nullable Ranking ranking;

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

    private WindowAggregate(
            OperatorContext context,
            AggregateStore store,
            Windows<?> windows,
            WindowedChanges changes,
            @Nullable Folding folding) {
        Codec<?> keys = context.keyCodec(store.name(), store.keySerde());
        Codec<?> values = context.valueCodec(store.name(), store.valueSerde());
        this.table = new WindowedTable(
                context, store, keys, Codecs.timeWindowed(keys, WindowSize.of(windows)), values, changes);
        RawWindowStore windowed = new RawWindowStore(table.store());

        this.drops = context.drops();
        this.slots = new WindowSlots(windows, windowed, table, context, changes.isLateForwarded());
        this.closed = table.isOnClose() ? new ClosedWindowEmitter(windowed, table, windows) : null;
        this.folding = folding;
        table.declareWindows(context.clock(), windowed::latestStartMs, slots::firstOpenMs);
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

    /** Returns a factory for an operator that counts records in {@code store}, whose values have the serde of longs. */
    public static OperatorFactory counting(AggregateStore store, Windows<?> windows, WindowedChanges changes) {
        return new OperatorFactory() {
            @Override
            public Operator create(OperatorContext context) {
                return new WindowAggregate(context, store, windows, changes, null);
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

    /** Returns a factory for an operator that ranks the regrouped rows of a table of windows in each window. */
    public static OperatorFactory ranking(
            AggregateStore store, Windows<?> windows, WindowedChanges changes, Ranking.Spec spec) {
        return context -> {
            // The fingerprint of a pipeline has the captured values in the order in which this function uses them.
            Ranking ranking = new Ranking(context, spec);
            WindowAggregate operator = new WindowAggregate(context, store, windows, changes, null);
            operator.ranking = ranking;
            return operator;
        };
    }

    @Override
    public void process(Row in) {
        if (in.key().isNull()) {
            drops.addIncomplete(in);
            return;
        }
        slots.advance(in);
        if (closed == null) {
            aggregate(in);
        } else {
            closed.emitAfter(() -> aggregate(in), slots.closedUpToMs(), in);
        }
    }

    private void aggregate(Row in) {
        if (ranking != null) {
            rank(in, ranking);
            return;
        }
        int count = slots.find(in, null);
        for (int i = 0; i < count; i++) {
            update(in, slots.slot(i), slots.ownWindow(i));
        }
    }

    private void rank(Row in, Ranking into) {
        // A later suppress learns only from a result that a window has closed.
        boolean hasClosed = into.closeBefore(slots.firstOpenMs());
        Ranking.Change change = into.read(in);
        Window window = ((Windowed<?>) change.row().key()).window();
        if (slots.find(in, window) > 0 && (into.update(change, table.key(in), window.start()) || hasClosed)) {
            int slot = slots.slot(0);
            put(in, slot, null, into.top(), table.oldValue(slot, null));
        }
    }

    @Override
    public void readAhead(NextKeys keys) {
        slots.readAhead(keys);
    }

    private void update(Row in, int slot, @Nullable Window own) {
        Field old;
        Object next;
        if (folding == null) {
            old = table.oldValue(slot, 0L);
            next = Count.count(table.store(), slot) + 1;
        } else {
            Object stored = table.value(slot);
            Object aggregate = stored != null ? stored : folding.initial().get();
            old = table.oldValue(slot, aggregate);
            next = folding.fold()
                    .apply(Objects.requireNonNull(in.key().get()), in.value().get(), aggregate);
        }
        put(in, slot, own, Field.of(next), old);
    }

    private void put(Row in, int slot, @Nullable Window own, Field next, Field old) {
        RawStore store = table.store();
        long timestampMs = in.timestampMs();
        if (store.isPresent(slot)) {
            timestampMs = Math.max(timestampMs, store.timestampMs(slot));
        }
        table.put(slot, next, timestampMs);
        table.changed(slot, in, own, next, old, timestampMs);
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        slots.onWatermark(watermarkMs);
        return slots.closeWindows(closed);
    }

    @Override
    public boolean catchUp(long timeMs) {
        slots.onWatermark(timeMs);
        return closed != null && closed.emit(slots.closedUpToMs());
    }

    @Override
    public void countWaiting(WaitingCount count) {
        if (closed != null) {
            closed.countOpen(count, slots.graceMs());
        }
    }

    @Override
    public long nextClosingMs() {
        return slots.nextClosingMs();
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
        if (ranking != null) {
            ranking.flush();
        }
        slots.keepTime();
        table.flush();
    }
}
