package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.VersionedStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.StoreValues;

/** Reads a versioned table. Owned by the task's thread. */
final class VersionedLookup implements TableView.Lookup {
    private final RawStore store;
    private final VersionedStore versions;
    private final Codec<?> keySerde;
    private final StoreValues values;
    private final ByteSink buffer = new ByteSink(64);

    VersionedLookup(RawStore store, Codec<?> keySerde, Codec<?> valueSerde) {
        this.store = store;
        this.versions = new VersionedStore(store);
        this.keySerde = keySerde;
        this.values = new StoreValues(store, valueSerde);
    }

    @Override
    public TableView.Found find(Field key, TableView.Version version, long timestampMs) {
        byte[] bytes = key.toArray(keySerde, buffer);
        int slot = versions.latestSlot(bytes, 0, bytes.length);
        store.load();
        if (version != TableView.Version.AS_OF || (store.isPresent(slot) && store.timestampMs(slot) <= timestampMs)) {
            return TableView.Found.in(values, slot);
        }
        VersionedStore.Version ended = versions.getEnded(bytes, timestampMs);
        return ended == null
                ? TableView.Found.NOTHING
                : new TableView.Found(Field.of(ended.value(), values.codec()), ended.validFromMs());
    }

    @Override
    public Field anyKey() {
        return StoredFields.anyKey(store, VersionedStore.latestKey(null), keySerde);
    }
}
