package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.streams.DslStoreFormat;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.stores.StoreTypes;
import io.splashdam.streams.engine.time.Emit;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.state.DslKeyValueParams;
import io.splashdam.streams.state.DslSessionParams;
import io.splashdam.streams.state.DslStoreSuppliers;
import io.splashdam.streams.state.DslWindowParams;
import io.splashdam.streams.state.HeadersBytesStoreSupplier;
import io.splashdam.streams.state.StoreSupplier;
import java.time.Duration;
import java.util.Map;
import java.util.function.BiFunction;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/** Derives the specification of a store from a {@link Materialized}. */
public final class MaterializedStores {
    private MaterializedStores() {}

    /** Returns the specification of a key-value store with its type and the settings of the changelog. */
    static StoreSpec logged(Materialized<?, ?, ?> how, StoreSpec spec) {
        return logged(how, spec, keyValueType(how, spec.name()));
    }

    /** Returns the specification of a window store with its type and the settings of the changelog. */
    static StoreSpec ofWindows(Materialized<?, ?, ?> how, StoreSpec spec, long sizeMs, boolean isSliding, Emit emit) {
        Duration retention = Duration.ofMillis(spec.shape().retentionMs());
        return logged(
                how,
                spec,
                type(
                        how,
                        DslStoreFormat.TIMESTAMPED,
                        (suppliers, format) -> suppliers.windowStore(new DslWindowParams(
                                spec.name(),
                                retention,
                                Duration.ofMillis(sizeMs),
                                false,
                                emit.strategy(),
                                isSliding,
                                format))));
    }

    /** Returns the specification of a session store with its type and the settings of the changelog. */
    static StoreSpec ofSessions(Materialized<?, ?, ?> how, StoreSpec spec, Emit emit) {
        Duration retention = Duration.ofMillis(spec.shape().retentionMs());
        return logged(
                how,
                spec,
                type(
                        how,
                        DslStoreFormat.PLAIN,
                        (suppliers, format) -> suppliers.sessionStore(
                                new DslSessionParams(spec.name(), retention, emit.strategy(), format))));
    }

    /** Returns the type of a key-value store. */
    public static StoreType keyValueType(Materialized<?, ?, ?> how, String store) {
        return type(
                how,
                DslStoreFormat.TIMESTAMPED,
                (suppliers, format) -> suppliers.keyValueStore(new DslKeyValueParams(store, format)));
    }

    /** Returns the specification with headers if the table's supplier provides them. */
    public static StoreSpec withHeadersOfSupplier(Materialized<?, ?, ?> how, StoreSpec spec) {
        return how.storeSupplier() instanceof HeadersBytesStoreSupplier ? spec.withHeaders() : spec;
    }

    private static StoreType type(
            Materialized<?, ?, ?> how,
            DslStoreFormat format,
            BiFunction<DslStoreSuppliers, DslStoreFormat, StoreSupplier<?>> request) {
        StoreSupplier<?> supplier = how.storeSupplier();
        return supplier != null
                ? StoreTypes.of(supplier)
                : new StoreTypes.Chosen(
                        how.storeType(),
                        suppliers -> request.apply(suppliers, format),
                        suppliers -> request.apply(suppliers, DslStoreFormat.HEADERS));
    }

    private static StoreSpec logged(Materialized<?, ?, ?> how, StoreSpec spec, StoreType type) {
        return withHeadersOfSupplier(how, spec)
                .withType(type)
                .withLogging(how.isLogged())
                .withChangelogConfig(how.isLogged() ? how.changelogConfig() : Map.of());
    }

    /**
     * Checks that a table has no time to live.
     *
     * @throws TopologyException if it has one; the message contains the remedy
     */
    public static void withoutTtl(Materialized<?, ?, ?> how, String table, String remedy) {
        if (how.unwrap(StoreShape.class).isExpiring()) {
            throw new TopologyException(table + " cannot have a time to live; " + remedy);
        }
    }

    /** Returns the retention of a window or session store in milliseconds. It is at least {@code neededMs}. */
    static long retentionMs(Materialized<?, ?, ?> how, long neededMs, String store, String needs) {
        withoutTtl(how, "the table of windows " + store, "use withRetention: windows end by their own time");
        Duration retention = how.retention();
        if (retention == null) {
            return neededMs;
        }
        if (retention.toMillis() < neededMs) {
            throw new IllegalArgumentException("Store " + store + " has a retention of " + retention.toMillis()
                    + " ms, but needs " + neededMs + " ms (" + needs + "); raise it with withRetention()");
        }
        return retention.toMillis();
    }

    /** Returns the serde of a store of counts. */
    static Serde<Long> countSerde(Materialized<?, Long, ?> how) {
        Serde<Long> chosen = how.valueSerde();
        return chosen != null ? chosen : Serdes.Long();
    }

    /** Returns true if counts are stored as eight bytes, so that they can be incremented without a serde. */
    static boolean isStandardLong(@Nullable Serde<?> serde) {
        return Codecs.isSame(serde, Serdes.Long());
    }
}
