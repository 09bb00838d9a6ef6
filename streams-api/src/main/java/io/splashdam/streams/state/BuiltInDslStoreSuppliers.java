package io.splashdam.streams.state;

/** What {@code dsl.store.suppliers.class} may name: {@code BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class}. */
public final class BuiltInDslStoreSuppliers {
    public static final DslStoreSuppliers ROCKS_DB = new RocksDBDslStoreSuppliers();
    public static final DslStoreSuppliers IN_MEMORY = new InMemoryDslStoreSuppliers();

    private BuiltInDslStoreSuppliers() {}

    /** On disk. */
    public static final class RocksDBDslStoreSuppliers implements DslStoreSuppliers {}

    /** On the heap, filled from the changelog at each start. */
    public static final class InMemoryDslStoreSuppliers implements DslStoreSuppliers {}
}
