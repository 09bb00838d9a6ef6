package io.splashdam.engine.operator.table;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.OperatorContext;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.serde.Codec;
import io.splashdam.engine.stores.SharedStore;
import io.splashdam.state.ByteSink;
import io.splashdam.state.Expiry;
import io.splashdam.state.KeyValueStore;
import io.splashdam.state.StoreShape;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Lets other operators read a table. If the table is not kept in a store, the view reads the upstream table and applies
 * the function in between. An operator that opens a view must be connected to its {@link #stores}.
 */
public interface TableView {
    /** Returns the names of the stores that a lookup uses. */
    List<String> stores();

    /** Creates a lookup for one task. */
    Lookup open(OperatorContext context);

    /** Looks up whole batches of keys. Owned by the task's thread. */
    interface Lookup {
        /**
         * Finds the values of {@code count} keys. A null key has no value. The result is valid until the next lookup or
         * the next change of the store.
         */
        void find(Column keys, int count);

        /**
         * Looks up keys like {@link #find}, but ignores values that have expired at the timestamps of the records.
         * {@code times} has one record for each key.
         */
        default void findUnexpired(Column keys, RecordBatch times) {
            find(keys, times.count());
        }

        /**
         * Looks up keys like {@link #findUnexpired}, but returns the versions that were valid at the timestamps of the
         * records if the table is versioned.
         */
        default void findAsOf(Column keys, RecordBatch times) {
            findUnexpired(keys, times);
        }

        /** Advances the time of the table's store with the timestamps of records that are about to be joined. */
        default void advance(RecordBatch times) {}

        /** Returns the found values: one row for each key, and null if the table has no value. */
        Column values();

        /** Returns the timestamp of a value that is not null. */
        long timestampMs(int row);
    }

    /** Returns a view of a table that is kept in a store. */
    static TableView ofStore(AggregateStore store) {
        return new TableView() {
            @Override
            public List<String> stores() {
                return List.of(store.name());
            }

            @Override
            public Lookup open(OperatorContext context) {
                KeyValueStore opened = context.store(store.name());
                Codec<?> keySerde = context.keyCodec(store.name(), store.keySerde());
                Codec<?> valueSerde = context.valueCodec(store.name(), store.valueSerde());
                return opened.spec().shape().kind() == StoreShape.Kind.VERSIONED
                        ? new VersionedLookup(opened, keySerde, valueSerde)
                        : new StoreLookup(opened, keySerde, valueSerde);
            }
        };
    }

    /** Returns a view of a global table. Its store is shared by all tasks, so no operator is connected to it. */
    static TableView ofShared(String name) {
        return new TableView() {
            @Override
            public List<String> stores() {
                return List.of();
            }

            @Override
            public Lookup open(OperatorContext context) {
                SharedStore shared = context.sharedStore(name);
                if (shared == null) {
                    throw new IllegalStateException("Expected a global store " + name + ", but there is none");
                }
                return new SharedLookup(shared, context.storeKeyCodec(name), context.storeValueCodec(name));
            }
        };
    }

    /**
     * Returns a view of a table of windows or sessions.
     *
     * @param windowedSerde the serde of the windowed keys; null for the application's default
     */
    static TableView ofWindows(AggregateStore store, @Nullable Serde<?> windowedSerde) {
        return new TableView() {
            @Override
            public List<String> stores() {
                return List.of(store.name());
            }

            @Override
            public Lookup open(OperatorContext context) {
                return new WindowedLookup(
                        context.store(store.name()),
                        context.keyCodec(store.name(), windowedSerde),
                        context.valueCodec(store.name(), store.valueSerde()));
            }
        };
    }

    /**
     * Returns a view whose values are mapped from those of this one.
     *
     * @param mapper may return null, and is never called with a null value
     */
    default TableView mapped(BiFunction<@Nullable Object, Object, @Nullable Object> mapper) {
        TableView above = this;
        return new TableView() {
            @Override
            public List<String> stores() {
                return above.stores();
            }

            @Override
            public Lookup open(OperatorContext context) {
                return new MappedLookup(above.open(context), mapper);
            }
        };
    }

    /** Reads a store whose values begin with their timestamp. */
    final class StoreLookup implements Lookup {
        private final KeyValueStore store;
        private final Codec<?> keySerde;
        private final Codec<?> valueSerde;
        private final ByteSink key = new ByteSink(64);
        private final Column values = new Column(64);
        private int[] slots = new int[64];

        StoreLookup(KeyValueStore store, Codec<?> keySerde, Codec<?> valueSerde) {
            this.store = store;
            this.keySerde = keySerde;
            this.valueSerde = valueSerde;
        }

        @Override
        public void find(Column keys, int count) {
            find(keys, count, null);
        }

        @Override
        public void findUnexpired(Column keys, RecordBatch times) {
            find(keys, times.count(), times);
        }

        @Override
        public void advance(RecordBatch times) {
            Expiry expiry = store.expiry();
            for (int row = 0; expiry != null && row < times.count(); row++) {
                expiry.advanceToRecord(times.timestampMs(row));
            }
        }

        private void find(Column keys, int count, @Nullable RecordBatch times) {
            if (slots.length < count) {
                slots = new int[Math.max(count, 2 * slots.length)];
            }
            if (!keys.findSlots(store, keySerde, count, slots)) {
                for (int row = 0; row < count; row++) {
                    slots[row] = slot(keys, row);
                }
            }
            store.load();
            values.clear();
            values.borrow(store.arena(), valueSerde);
            Expiry expiry = times == null ? null : store.expiry();
            for (int row = 0; row < count; row++) {
                int slot = slots[row];
                if (expiry != null && times != null) {
                    expiry.advanceToRecord(times.timestampMs(row));
                }
                if (slot < 0 || !store.isPresent(slot) || (expiry != null && expiry.isExpired(slot))) {
                    values.addNull();
                } else {
                    values.addSlice(
                            store.valueAt(slot) + TableState.TIMESTAMP_BYTES,
                            store.valueLength(slot) - TableState.TIMESTAMP_BYTES);
                }
            }
        }

        private int slot(Column keys, int row) {
            if (keys.isNull(row)) {
                return -1;
            }
            if (keys.hasBytes(row, keySerde)) {
                return store.slot(keys.bytes(), keys.at(row), keys.length(row));
            }
            key.clear();
            keys.serialize(row, keySerde, key);
            return store.slot(key.array(), 0, key.size());
        }

        @Override
        public Column values() {
            return values;
        }

        @Override
        public long timestampMs(int row) {
            return TableState.readLong(values.bytes(), values.at(row) - TableState.TIMESTAMP_BYTES);
        }
    }

    /** Maps the values of another lookup. */
    final class MappedLookup implements Lookup {
        private final Lookup upstream;
        private final BiFunction<@Nullable Object, Object, @Nullable Object> mapper;
        private final Column values = new Column(64);

        MappedLookup(Lookup upstream, BiFunction<@Nullable Object, Object, @Nullable Object> mapper) {
            this.upstream = upstream;
            this.mapper = mapper;
        }

        @Override
        public void find(Column keys, int count) {
            upstream.find(keys, count);
            map(keys, count);
        }

        @Override
        public void findUnexpired(Column keys, RecordBatch times) {
            upstream.findUnexpired(keys, times);
            map(keys, times.count());
        }

        @Override
        public void findAsOf(Column keys, RecordBatch times) {
            upstream.findAsOf(keys, times);
            map(keys, times.count());
        }

        @Override
        public void advance(RecordBatch times) {
            upstream.advance(times);
        }

        private void map(Column keys, int count) {
            values.clear();
            for (int row = 0; row < count; row++) {
                Object value = upstream.values().get(row);
                values.addObject(value == null ? null : mapper.apply(keys.get(row), value));
            }
        }

        @Override
        public Column values() {
            return values;
        }

        @Override
        public long timestampMs(int row) {
            return upstream.timestampMs(row);
        }
    }
}
