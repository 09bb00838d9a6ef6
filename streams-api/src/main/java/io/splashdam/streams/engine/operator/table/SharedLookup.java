package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.stores.SharedStore;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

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
        byte[] wanted = Arrays.copyOfRange(bytes.bytes(), bytes.at(), bytes.at() + bytes.length());
        byte[] value = shared.<byte @Nullable []>read(store -> store.get(wanted));
        return value == null ? TableView.Found.NOTHING : TableView.Found.in(value, 0, value.length, valueSerde);
    }

    @Override
    public Field anyKey() {
        return shared.read(store -> StoredFields.anyKey(store, new byte[0], keySerde));
    }
}
