package io.splashdam.streams.engine.stores;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.state.BuiltInDslStoreSuppliers;
import io.splashdam.streams.state.DslStoreSuppliers;
import io.splashdam.streams.state.StoreBuilder;
import io.splashdam.streams.state.StoreSupplier;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds the types of stores that involve objects of the application. They are resolved when a task opens its stores.
 */
public final class StoreTypes {
    private StoreTypes() {}

    /** The type of a store that a builder creates for each task, and that processors use directly. */
    public record Built(StoreBuilder<?> builder) implements StoreType {}

    /** The type of a store of the DSL whose entries are in a store of bytes that a supplier creates for each task. */
    public record Supplied(StoreSupplier<?> supplier) implements StoreType {}

    /**
     * The type of a store of the DSL that has no supplier yet.
     *
     * @param suppliers null for those of the application's settings
     * @param request asks them for the supplier
     * @param requestWithHeaders asks them for one with headers; null if the store cannot have headers
     */
    public record Chosen(
            @Nullable DslStoreSuppliers suppliers,
            Function<DslStoreSuppliers, StoreSupplier<?>> request,
            @Nullable Function<DslStoreSuppliers, StoreSupplier<?>> requestWithHeaders)
            implements StoreType {}

    /** Returns the type of a store of the DSL. The supplier decides if there is one. */
    public static StoreType ofDsl(
            @Nullable StoreSupplier<?> supplier,
            @Nullable DslStoreSuppliers suppliers,
            Function<DslStoreSuppliers, StoreSupplier<?>> request) {
        return supplier != null ? of(supplier) : new Chosen(suppliers, request, null);
    }

    /**
     * Returns true if the engine's views cannot read a store. They know neither the interfaces of an application, nor
     * which windows and versions a processor has written directly.
     */
    public static boolean isOpaque(StoreSpec spec) {
        return spec.type() instanceof Built built
                && !(built.builder() instanceof BuiltInStoreBuilder
                        && spec.shape().kind() == StoreShape.Kind.KEY_VALUE);
    }

    /** Returns the built-in type that a store of the DSL gets with some settings, or null if the application supplies it. */
    public static StoreType.@Nullable BuiltIn builtIn(StoreType type, Map<String, ?> settings) {
        if (!(type instanceof Chosen chosen)) {
            return type instanceof StoreType.BuiltIn known ? known : null;
        }
        DslStoreSuppliers suppliers =
                chosen.suppliers() != null ? chosen.suppliers() : StoreSettings.dslStores(settings);
        if (suppliers == null
                || suppliers == Materialized.StoreType.ROCKS_DB
                || suppliers.getClass() == BuiltInDslStoreSuppliers.RocksDBDslStoreSuppliers.class) {
            return StoreType.BuiltIn.PERSISTENT;
        }
        boolean isInMemory = suppliers == Materialized.StoreType.IN_MEMORY
                || suppliers.getClass() == BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class;
        return isInMemory ? StoreType.BuiltIn.IN_MEMORY : null;
    }

    /** Returns the type of a supplier's store. */
    public static StoreType of(StoreSupplier<?> supplier) {
        if (supplier instanceof BuiltInSuppliers.BuiltIn builtIn) {
            return builtIn.storage() == BuiltInSuppliers.Storage.IN_MEMORY
                    ? StoreType.BuiltIn.IN_MEMORY
                    : StoreType.BuiltIn.PERSISTENT;
        }
        return new Supplied(supplier);
    }
}
