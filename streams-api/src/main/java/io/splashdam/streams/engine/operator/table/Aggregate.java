package io.splashdam.streams.engine.operator.table;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.Row;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Aggregates the records of each key into one value. If the user's function returns null, the key is deleted. */
public final class Aggregate implements Operator {
    private final TableState state;
    private final @Nullable Supplier<?> initializer;
    private final Fold fold;
    private final boolean isFlushing;

    private Aggregate(TableState state, @Nullable Supplier<?> initializer, Fold fold, boolean isFlushing) {
        this.isFlushing = isFlushing;
        this.state = state;
        this.initializer = initializer;
        this.fold = fold;
    }

    /**
     * Represents the user's function. Returns the new aggregate of a key after one more record; {@code aggregate} is
     * null if there is none yet.
     */
    @FunctionalInterface
    public interface Fold {
        /** Returns the new aggregate, or null to delete the key. */
        @Nullable
        Object apply(Object key, Object value, @Nullable Object aggregate);
    }

    /**
     * Returns a factory for an aggregation that forwards all of its changes itself.
     *
     * @param initializer creates the first aggregate of a key; null if {@code fold} creates it
     */
    public static OperatorFactory of(
            AggregateStore store, TableRequirements requirements, @Nullable Supplier<?> initializer, Fold fold) {
        return of(store, requirements, initializer, fold, true);
    }

    /**
     * Returns a factory for an aggregation.
     *
     * @param isFlushing false if another operator on the same store forwards its changes at a commit
     */
    public static OperatorFactory of(
            AggregateStore store,
            TableRequirements requirements,
            @Nullable Supplier<?> initializer,
            Fold fold,
            boolean isFlushing) {
        return context -> new Aggregate(new TableState(context, store, requirements), initializer, fold, isFlushing);
    }

    @Override
    public void process(Row in) {
        int slot = state.slot(in, true);
        if (slot == TableState.DROPPED) {
            return;
        }
        long timestampMs = Math.max(in.timestampMs(), state.timestampMs(slot, Long.MIN_VALUE));
        Object key = in.key().get();
        Object added = in.value().get();
        if (key == null || added == null) {
            throw new IllegalStateException("Expected key and value, but one of them is null");
        }
        Object aggregate = state.value(slot);
        if (aggregate == null && initializer != null) {
            aggregate = initializer.get();
        }
        Field old = state.oldValue(slot, aggregate);
        state.update(slot, in, Field.of(fold.apply(key, added, aggregate)), old, timestampMs);
    }

    @Override
    public void readAhead(NextKeys keys) {
        state.readAhead(keys);
    }

    @Override
    public boolean onWatermark(long watermarkMs) {
        return state.onWatermark(watermarkMs);
    }

    @Override
    public void flush() {
        if (isFlushing) {
            state.flush();
        }
    }
}
