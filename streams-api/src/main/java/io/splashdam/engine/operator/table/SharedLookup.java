package io.splashdam.engine.operator.table;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.serde.Codec;
import io.splashdam.engine.stores.SharedStore;
import io.splashdam.state.ByteSink;
import io.splashdam.state.KeyValueStore;

/**
 * Reads values from a global table. All keys of a batch are read in one step, and the values are copied.
 *
 * <p>Owned by the task's thread.
 */
final class SharedLookup implements TableView.Lookup {
    private final SharedStore shared;
    private final Codec<?> keySerde;
    private final Codec<?> valueSerde;
    private final ByteSink keys = new ByteSink(256);
    /** For each row, the end of its key in {@link #keys}. Negative if the row has no key. */
    private int[] ends = new int[64];

    private final Column values = new Column(64);
    private long[] timestampsMs = new long[64];

    SharedLookup(SharedStore shared, Codec<?> keySerde, Codec<?> valueSerde) {
        this.shared = shared;
        this.keySerde = keySerde;
        this.valueSerde = valueSerde;
    }

    @Override
    public void find(Column wanted, int count) {
        if (ends.length < count) {
            ends = new int[2 * count];
            timestampsMs = new long[2 * count];
        }
        keys.clear();
        for (int row = 0; row < count; row++) {
            if (wanted.isNull(row)) {
                ends[row] = -1;
            } else {
                wanted.serialize(row, keySerde, keys);
                ends[row] = keys.size();
            }
        }
        values.clear();
        values.serde(valueSerde);
        shared.read(store -> copy(store, count));
    }

    private int copy(KeyValueStore store, int count) {
        int[] slots = new int[count];
        int at = 0;
        for (int row = 0; row < count; row++) {
            slots[row] = ends[row] < 0 ? -1 : store.slot(keys.array(), at, ends[row] - at);
            at = Math.max(at, ends[row]);
        }
        store.load();
        for (int row = 0; row < count; row++) {
            int slot = slots[row];
            if (slot < 0 || !store.isPresent(slot)) {
                values.addNull();
            } else {
                int valueAt = store.valueAt(slot);
                timestampsMs[row] = TableState.readLong(store.arena(), valueAt);
                values.addBytes(
                        store.arena(),
                        valueAt + TableState.TIMESTAMP_BYTES,
                        store.valueLength(slot) - TableState.TIMESTAMP_BYTES);
            }
        }
        return count;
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
