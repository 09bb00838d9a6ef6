package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.kstream.GlobalKTable;
import org.jspecify.annotations.Nullable;

/** Implements {@link GlobalKTable} by adding nodes to the graph. Owned by the thread that builds the topology. */
public final class DslGlobalTable<K, V> implements GlobalKTable<K, V> {
    private final String store;
    private final boolean isNamed;

    public DslGlobalTable(String store, boolean isNamed) {
        this.store = store;
        this.isNamed = isNamed;
    }

    String store() {
        return store;
    }

    @Override
    public @Nullable String queryableStoreName() {
        return isNamed ? store : null;
    }
}
