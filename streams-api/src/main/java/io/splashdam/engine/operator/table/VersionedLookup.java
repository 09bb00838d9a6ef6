package io.splashdam.engine.operator.table;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.serde.Codec;
import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyValueStore;
import io.splashdam.state.VersionedStore;
import java.util.Arrays;

/**
 * Reads a versioned table. The latest versions for a batch are read with one lookup, and earlier versions key by key.
 * The values are copied.
 *
 * <p>Owned by the task's thread.
 */
final class VersionedLookup implements TableView.Lookup {
    private final KeyValueStore store;
    private final VersionedStore versions;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final ByteSink key = new ByteSink(64);
    private final Column values = new Column(64);
    private int[] slots = new int[64];
    private long[] timestampsMs = new long[64];

    VersionedLookup(KeyValueStore store, Codec<?> keySerde, Codec<?> valueSerde) {
        this.store = store;
        this.versions = new VersionedStore(store);
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
    }

    @Override
    public void find(Column keys, int count) {
        loadLatest(keys, count);
        for (int row = 0; row < count; row++) {
            if (slots[row] < 0 || !store.isPresent(slots[row])) {
                values.addNull();
            } else {
                addLatest(row);
            }
        }
    }

    @Override
    public void findAsOf(Column keys, RecordBatch times) {
        loadLatest(keys, times.count());
        for (int row = 0; row < times.count(); row++) {
            int slot = slots[row];
            if (slot < 0) {
                values.addNull();
            } else if (store.isPresent(slot)
                    && TableState.readLong(store.arena(), store.valueAt(slot)) <= times.timestampMs(row)) {
                addLatest(row);
            } else {
                addEnded(row, times.timestampMs(row));
            }
        }
    }

    private void loadLatest(Column keys, int count) {
        if (slots.length < count) {
            slots = new int[2 * count];
            timestampsMs = new long[2 * count];
        }
        for (int row = 0; row < count; row++) {
            slots[row] = keys.isNull(row) ? -1 : slot(keys, row);
        }
        store.load();
        values.clear();
        values.serde(valueSerde);
    }

    private int slot(Column keys, int row) {
        if (keys.hasBytes(row, keySerde)) {
            return versions.latestSlot(keys.bytes(), keys.at(row), keys.length(row));
        }
        key.clear();
        keys.serialize(row, keySerde, key);
        return versions.latestSlot(key.array(), 0, key.size());
    }

    private void addLatest(int row) {
        int slot = slots[row];
        int at = store.valueAt(slot);
        timestampsMs[row] = TableState.readLong(store.arena(), at);
        values.addBytes(
                store.arena(), at + TableState.TIMESTAMP_BYTES, store.valueLength(slot) - TableState.TIMESTAMP_BYTES);
    }

    private void addEnded(int row, long asOfMs) {
        int keyAt = store.keyAt(slots[row]);
        VersionedStore.Version found = versions.getEnded(
                Arrays.copyOfRange(
                        store.arena(), keyAt + VersionedStore.prefixBytes(), keyAt + store.keyLength(slots[row])),
                asOfMs);
        if (found == null) {
            values.addNull();
        } else {
            timestampsMs[row] = found.validFromMs();
            values.addBytes(found.value(), 0, found.value().length);
        }
    }

    @Override
    public Column values() {
        return values;
    }

    @Override
    public long timestampMs(int row) {
        return timestampsMs[row];
    }
}
