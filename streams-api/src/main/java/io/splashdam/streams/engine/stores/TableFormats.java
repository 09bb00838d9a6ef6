package io.splashdam.streams.engine.stores;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.state.BuiltInDslStoreSuppliers;
import io.splashdam.streams.state.DslStoreSuppliers;
import io.splashdam.streams.state.HeadersBytesStoreSupplier;
import io.splashdam.streams.state.StoreSupplier;
import java.util.Map;
import java.util.Objects;

/** Applies {@code dsl.store.format} to the stores of tables. */
public final class TableFormats {
    private static final String SETTING = "dsl.store.format";

    private TableFormats() {}

    /**
     * Returns true if the settings request stores with headers.
     *
     * @throws IllegalArgumentException if the setting is invalid
     */
    public static boolean isHeaders(Map<String, ?> settings) {
        String chosen = Objects.toString(settings.get(SETTING), "DEFAULT").trim();
        if (!chosen.equalsIgnoreCase("DEFAULT") && !chosen.equalsIgnoreCase("HEADERS")) {
            throw new IllegalArgumentException(SETTING + " is '" + chosen + "': expected DEFAULT or HEADERS");
        }
        return chosen.equalsIgnoreCase("HEADERS");
    }

    /** Returns an immutable copy of a topology whose tables have the format of the settings. */
    public static ProcessorTopology apply(ProcessorTopology topology, Map<String, ?> settings) {
        return isHeaders(settings)
                ? topology.withStores(spec -> withHeaders(spec, settings))
                : topology.immutableCopy();
    }

    /** As in Kafka Streams, the supplier decides. The built-in suppliers of in-memory stores ignore the format. */
    private static StoreSpec withHeaders(StoreSpec spec, Map<String, ?> settings) {
        if (!(spec.type() instanceof StoreTypes.Chosen chosen) || chosen.requestWithHeaders() == null) {
            return spec;
        }
        DslStoreSuppliers suppliers =
                chosen.suppliers() != null ? chosen.suppliers() : StoreSettings.dslStores(settings);
        StoreSupplier<?> supplier =
                chosen.requestWithHeaders().apply(suppliers != null ? suppliers : BuiltInDslStoreSuppliers.ROCKS_DB);
        StoreSpec typed = spec.withType(new StoreTypes.Chosen(chosen.suppliers(), chosen.requestWithHeaders(), null));
        return supplier instanceof HeadersBytesStoreSupplier ? typed.withHeaders() : typed;
    }
}
