package io.splashdam.streams.state;

import io.splashdam.streams.DslStoreFormat;

/** Holds the classes that {@code dsl.store.suppliers.class} may name. */
public class BuiltInDslStoreSuppliers {
    /** Stores on disk. */
    public static final DslStoreSuppliers ROCKS_DB = new RocksDBDslStoreSuppliers();

    /** Stores on the heap. */
    public static final DslStoreSuppliers IN_MEMORY = new InMemoryDslStoreSuppliers();

    /** Keeps stores on disk. */
    public static class RocksDBDslStoreSuppliers implements DslStoreSuppliers {
        @Override
        public KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params) {
            if (params.dslStoreFormat() == DslStoreFormat.HEADERS) {
                return Stores.persistentTimestampedKeyValueStoreWithHeaders(params.name());
            }
            return params.isTimestamped()
                    ? Stores.persistentTimestampedKeyValueStore(params.name())
                    : Stores.persistentKeyValueStore(params.name());
        }

        @Override
        public WindowBytesStoreSupplier windowStore(DslWindowParams params) {
            if (params.dslStoreFormat() == DslStoreFormat.HEADERS) {
                return Stores.persistentTimestampedWindowStoreWithHeaders(
                        params.name(), params.retentionPeriod(), params.windowSize(), params.retainDuplicates());
            }
            return params.isTimestamped()
                    ? Stores.persistentTimestampedWindowStore(
                            params.name(), params.retentionPeriod(), params.windowSize(), params.retainDuplicates())
                    : Stores.persistentWindowStore(
                            params.name(), params.retentionPeriod(), params.windowSize(), params.retainDuplicates());
        }

        @Override
        public SessionBytesStoreSupplier sessionStore(DslSessionParams params) {
            return params.storeFormat() == DslStoreFormat.HEADERS
                    ? Stores.persistentSessionStoreWithHeaders(params.name(), params.retentionPeriod())
                    : Stores.persistentSessionStore(params.name(), params.retentionPeriod());
        }
    }

    /** Keeps stores on the heap. They are restored from their changelogs at each start. */
    public static class InMemoryDslStoreSuppliers implements DslStoreSuppliers {
        @Override
        public KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params) {
            return Stores.inMemoryKeyValueStore(params.name());
        }

        @Override
        public WindowBytesStoreSupplier windowStore(DslWindowParams params) {
            return Stores.inMemoryWindowStore(
                    params.name(), params.retentionPeriod(), params.windowSize(), params.retainDuplicates());
        }

        @Override
        public SessionBytesStoreSupplier sessionStore(DslSessionParams params) {
            return Stores.inMemorySessionStore(params.name(), params.retentionPeriod());
        }
    }
}
