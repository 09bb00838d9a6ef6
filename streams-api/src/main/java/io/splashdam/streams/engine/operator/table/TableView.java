package io.splashdam.streams.engine.operator.table;

import io.splashdam.state.StoreShape;
import io.splashdam.state.store.Expiry;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.KeySlots;
import io.splashdam.streams.engine.operator.NextKeys;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.StoreValues;
import io.splashdam.streams.engine.stores.SharedStore;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lets other operators read a table. If the table is not kept in a store, the view reads the upstream table and applies
 * the function in between. An operator that opens a view must be connected to its {@link #stores}.
 */
public interface TableView {
    /** Returns the names of the stores that a lookup uses. */
    List<String> stores();

    /** Returns {@link #stores}, or the store of a global table. */
    default List<String> readStores() {
        return stores();
    }

    /** Returns true if a lookup returns the values of a key-value store as its serde reads them. */
    default boolean isStored() {
        return false;
    }

    /** Creates a lookup for one task. */
    Lookup open(OperatorContext context);

    /** Selects the value that a lookup returns for a timestamp. */
    enum Version {
        /** The latest value. */
        LATEST,
        /**
         * The latest value, unless it has expired at the time to which the lookup has {@linkplain Lookup#advance
         * advanced}.
         */
        UNEXPIRED,
        /** Like {@link #UNEXPIRED}, but the version that was valid at the timestamp if the table is versioned. */
        AS_OF;

        /** Returns the version that a table without history requests from its upstream tables. */
        public Version withoutHistory() {
            return this == AS_OF ? UNEXPIRED : this;
        }
    }

    /** The result of a lookup. Its value is valid until the store changes. A row that has just expired has the time of its expiry. */
    record Found(Field value, long timestampMs) {
        /** The result for a key without a value. */
        public static final Found NOTHING = new Found(Field.NULL, TaskProgress.NONE);

        /** Returns the value of a loaded slot, which begins with its timestamp. */
        static Found in(StoreValues values, int slot) {
            RawStore store = values.store();
            return store.isPresent(slot)
                    ? new Found(StoredFields.view(values, slot), store.timestampMs(slot))
                    : NOTHING;
        }

        static Found in(byte[] bytes, int at, int length, Codec<?> codec) {
            int prefixBytes = TableState.TIMESTAMP_BYTES;
            return new Found(
                    Field.of(bytes, at + prefixBytes, length - prefixBytes, codec), TableState.readLong(bytes, at));
        }

        Found withValue(@Nullable Object mapped) {
            return new Found(Field.of(mapped), timestampMs);
        }
    }

    /** Looks up keys. Owned by the task's thread. */
    interface Lookup {
        /** Finds the value of a key, which must not be null. */
        Found find(Field key, Version version, long timestampMs);

        /** Finds the latest value of a key, which must not be null. */
        default Found findLatest(Field key) {
            return find(key, Version.LATEST, TaskProgress.NONE);
        }

        /** Returns true if the table no longer knows whether it had a value for a windowed key, which must not be null. */
        default boolean hasExpired(Field key) {
            return false;
        }

        /** Advances the time of the table's store to the timestamp of a record that is about to be joined. */
        default void advance(long timestampMs) {}

        /** Returns any key of the table's store as an example, or {@link Field#NULL} if none is known. */
        default Field anyKey() {
            return Field.NULL;
        }

        /** Implements {@link Operator#readAhead}. */
        default void readAhead(NextKeys keys) {}
    }

    /** Returns a view of a table that is kept in a store. */
    static TableView ofStore(AggregateStore store) {
        return new TableView() {
            @Override
            public boolean isStored() {
                return true;
            }

            @Override
            public List<String> stores() {
                return List.of(store.name());
            }

            @Override
            public Lookup open(OperatorContext context) {
                RawStore opened = context.store(store.name());
                Codec<?> keySerde = context.keyCodec(store.name(), store.keySerde());
                Codec<?> valueSerde = context.valueCodec(store.name(), store.valueSerde());
                return opened.spec().shape().kind() == StoreShape.Kind.VERSIONED
                        ? new VersionedLookup(opened, keySerde, valueSerde)
                        : new StoreLookup(opened, keySerde, valueSerde, CachedChanges.of(context, opened));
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
            public List<String> readStores() {
                return List.of(name);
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

    /** Returns a view of a table of windows or sessions. */
    static TableView ofWindows(AggregateStore store) {
        return new TableView() {
            @Override
            public List<String> stores() {
                return List.of(store.name());
            }

            @Override
            public Lookup open(OperatorContext context) {
                RawStore opened = context.store(store.name());
                Codec<?> keys = context.keyCodec(store.name(), store.keySerde());
                return new WindowedLookup(
                        context,
                        opened,
                        WindowedLookup.keyCodec(context, opened, keys),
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
        private final RawStore store;
        private final Codec<?> keySerde;
        private final StoreValues values;
        private final CachedChanges cached;
        private final KeySlots slots;

        StoreLookup(RawStore store, Codec<?> keySerde, Codec<?> valueSerde, CachedChanges cached) {
            this.store = store;
            this.cached = cached;
            this.keySerde = keySerde;
            this.slots = new KeySlots(store, keySerde);
            this.values = new StoreValues(store, valueSerde);
        }

        @Override
        public Found find(Field key, Version version, long timestampMs) {
            int slot = slots.slot(key);
            store.load();
            if (version == Version.LATEST && store.isPresent(slot)) {
                cached.onJoined(slot);
            }
            if (version == Version.LATEST || !store.isPresent(slot) || store.isUnexpired(slot)) {
                return Found.in(values, slot);
            }
            return new Found(Field.NULL, Objects.requireNonNull(store.expiry()).expiresAtMs(store.timestampMs(slot)));
        }

        @Override
        public void advance(long timestampMs) {
            Expiry expiry = store.expiry();
            if (expiry != null) {
                expiry.advanceToRecord(timestampMs);
            }
        }

        @Override
        public Field anyKey() {
            return StoredFields.anyKey(store, new byte[0], keySerde);
        }

        @Override
        public void readAhead(NextKeys keys) {
            keys.load(store, keySerde);
        }
    }

    /** Maps the values of another lookup. */
    record MappedLookup(Lookup upstream, BiFunction<@Nullable Object, Object, @Nullable Object> mapper)
            implements Lookup {
        @Override
        public Found find(Field key, Version version, long timestampMs) {
            Found found = upstream.find(key, version, timestampMs);
            Object value = found.value().get();
            return value == null ? Found.NOTHING : found.withValue(mapper.apply(key.get(), value));
        }

        @Override
        public boolean hasExpired(Field key) {
            return upstream.hasExpired(key);
        }

        @Override
        public void advance(long timestampMs) {
            upstream.advance(timestampMs);
        }

        @Override
        public Field anyKey() {
            return upstream.anyKey();
        }

        @Override
        public void readAhead(NextKeys keys) {
            upstream.readAhead(keys);
        }
    }
}
