package io.splashdam.engine.dsl;

import org.jspecify.annotations.Nullable;

/**
 * A table of which the application holds all partitions: streams join it by any key, without a repartitioning.
 *
 * <pre>{@code
 * GlobalKTable<String, City> cities = builder.globalTable("cities", Consumed.with(Serdes.String(), city));
 * users.join(cities, (id, user) -> user.cityId(), (user, city) -> user + " in " + city);
 * }</pre>
 *
 * It is filled before the first record is processed and kept up to date by a thread of its own; it is no part of a commit.
 */
public final class GlobalKTable<K, V> {
    private final String store;
    private final boolean isNamed;

    public GlobalKTable(String store, boolean isNamed) {
        this.store = store;
        this.isNamed = isNamed;
    }

    String store() {
        return store;
    }

    /** The name under which the running application can be asked; null for a table without one. */
    public @Nullable String queryableStoreName() {
        return isNamed ? store : null;
    }
}
