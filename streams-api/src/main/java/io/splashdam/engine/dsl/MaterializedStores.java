package io.splashdam.engine.dsl;

import io.splashdam.engine.serde.Codecs;
import io.splashdam.engine.stores.StoreTypes;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.streams.DslStoreFormat;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.state.DslKeyValueParams;
import io.splashdam.streams.state.DslSessionParams;
import io.splashdam.streams.state.DslWindowParams;
import java.time.Duration;
import java.util.Map;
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
    static StoreSpec ofWindows(
            Materialized<?, ?, ?> how, StoreSpec spec, long sizeMs, boolean isSliding, EmitStrategy emit) {
        DslWindowParams params = new DslWindowParams(
                spec.name(),
                Duration.ofMillis(spec.shape().retentionMs()),
                Duration.ofMillis(sizeMs),
                false,
                emit,
                isSliding,
                DslStoreFormat.TIMESTAMPED);
        return logged(
                how,
                spec,
                StoreTypes.ofDsl(how.storeSupplier(), how.storeType(), suppliers -> suppliers.windowStore(params)));
    }

    /** Returns the specification of a session store with its type and the settings of the changelog. */
    static StoreSpec ofSessions(Materialized<?, ?, ?> how, StoreSpec spec, EmitStrategy emit) {
        DslSessionParams params =
                new DslSessionParams(spec.name(), Duration.ofMillis(spec.shape().retentionMs()), emit);
        return logged(
                how,
                spec,
                StoreTypes.ofDsl(how.storeSupplier(), how.storeType(), suppliers -> suppliers.sessionStore(params)));
    }

    /** Returns the type of a key-value store. */
    public static StoreType keyValueType(Materialized<?, ?, ?> how, String store) {
        DslKeyValueParams params = new DslKeyValueParams(store, DslStoreFormat.TIMESTAMPED);
        return StoreTypes.ofDsl(how.storeSupplier(), how.storeType(), suppliers -> suppliers.keyValueStore(params));
    }

    private static StoreSpec logged(Materialized<?, ?, ?> how, StoreSpec spec, StoreType type) {
        return spec.withType(type)
                .withLogging(how.isLogged())
                .withChangelogConfig(how.isLogged() ? how.changelogConfig() : Map.of());
    }

    /**
     * Checks that a table has no time to live.
     *
     * @throws TopologyException if it has one; the message contains the remedy
     */
    public static void withoutTtl(Materialized<?, ?, ?> how, String table, String remedy) {
        if (how.shape().isExpiring()) {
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
            throw new IllegalArgumentException(
                    "The retention period of the window store " + store + " must be no smaller than " + needs
                            + ". Got retention=[" + retention.toMillis() + "], needed=[" + neededMs + "]");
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
