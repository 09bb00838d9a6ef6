package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.ByteSink;
import io.splashdam.state.StoreShape;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.StoreValues;

/** Reads a table of windows or sessions by its windowed keys. Owned by the task's thread. */
final class WindowedLookup implements TableView.Lookup {
    private final RawStore store;
    private final StoreShape shape;
    private final Codec<?> windowedSerde;
    private final StoreValues values;
    private final ByteSink windowed = new ByteSink(64);
    private final ByteSink stored = new ByteSink(64);

    WindowedLookup(RawStore store, Codec<?> windowedSerde, Codec<?> valueSerde) {
        this.store = store;
        this.shape = store.spec().shape();
        this.windowedSerde = windowedSerde;
        this.values = new StoreValues(store, valueSerde);
    }

    /** The timestamp of a session is its end. */
    @Override
    public TableView.Found find(Field key, TableView.Version version, long timestampMs) {
        int slot = slot(key);
        store.load();
        if (!store.isPresent(slot) || store.spec().layout().hasTimestamp()) {
            return TableView.Found.in(values, slot);
        }
        int front = shape.prefixBytes();
        return new TableView.Found(
                StoredFields.view(values, slot),
                shape.timeMs(store.keys(), store.keyAt(slot) + front, store.keyLength(slot) - front));
    }

    private int slot(Field key) {
        windowed.clear();
        key.serialize(windowedSerde, windowed);
        if (shape.kind() == StoreShape.Kind.WINDOW) {
            windowed.writeInt(0);
        }
        stored.clear();
        stored.writeLong(shape.segmentOf(windowed.array(), 0, windowed.size()));
        stored.write(windowed.array(), 0, windowed.size());
        return store.slot(stored.array(), 0, stored.size());
    }
}
