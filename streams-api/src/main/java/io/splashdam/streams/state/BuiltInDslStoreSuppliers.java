package io.splashdam.streams.state;

/** Holds the classes that {@code dsl.store.suppliers.class} may name. */
public class BuiltInDslStoreSuppliers {
    /** Stores on disk. */
    public static final DslStoreSuppliers ROCKS_DB = new RocksDBDslStoreSuppliers();

    /** Stores on the heap. */
    public static final DslStoreSuppliers IN_MEMORY = new InMemoryDslStoreSuppliers();

    /** Keeps stores on disk. */
    public static class RocksDBDslStoreSuppliers implements DslStoreSuppliers {}

    /** Keeps stores on the heap. They are restored from their changelogs at each start. */
    public static class InMemoryDslStoreSuppliers implements DslStoreSuppliers {}
}
