package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.SharedValues;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.stores.SharedStore;

/** Reads values from a global table. Owned by the task's thread. */
final class SharedLookup implements TableView.Lookup {
    private final SharedStore shared;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final boolean keepsObjects;
    private final ByteSink buffer = new ByteSink(64);

    SharedLookup(SharedStore shared, Codec<?> keySerde, Codec<?> valueSerde) {
        this.shared = shared;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
        this.keepsObjects = valueSerde.whyConverted() == null;
    }

    @Override
    public TableView.Found find(Field key, TableView.Version version, long timestampMs) {
        byte[] wanted = key.toArray(keySerde, buffer);
        SharedValues.Value value = shared.read(store -> store.sharedValues().get(wanted));
        byte[] bytes = value.bytes();
        if (bytes == null) {
            return TableView.Found.NOTHING;
        }
        TableView.Found found = TableView.Found.in(bytes, 0, bytes.length, valueSerde);
        if (!keepsObjects) {
            return found;
        }
        Object object = value.object();
        if (object == null) {
            object = found.value().get();
            if (object != null && valueSerde.isImmutable(object)) {
                value.setObject(object);
            }
        }
        return found.withValue(object);
    }

    @Override
    public Field anyKey() {
        return shared.read(store -> StoredFields.anyKey(store, new byte[0], keySerde));
    }
}
