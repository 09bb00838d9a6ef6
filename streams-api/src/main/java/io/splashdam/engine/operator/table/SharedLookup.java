package io.splashdam.engine.operator.table;

import io.splashdam.engine.operator.Field;
import io.splashdam.engine.serde.Codec;
import io.splashdam.engine.stores.SharedStore;
import io.splashdam.state.ByteSink;

/** Reads values from a global table. Owned by the task's thread. */
final class SharedLookup implements TableView.Lookup {
    private final SharedStore shared;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final ByteSink buffer = new ByteSink(64);

    SharedLookup(SharedStore shared, Codec<?> keySerde, Codec<?> valueSerde) {
        this.shared = shared;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
    }

    @Override
    public TableView.Found find(Field key, TableView.Version version, long timestampMs) {
        Field bytes = key.serialized(keySerde, buffer);
        return shared.read(store -> {
            int slot = store.slot(bytes.bytes(), bytes.at(), bytes.length());
            store.load();
            // Another thread may change the value as soon as this function has returned.
            TableView.Found found = TableView.Found.in(store, slot, valueSerde);
            return new TableView.Found(found.value().copy(), found.timestampMs());
        });
    }
}
