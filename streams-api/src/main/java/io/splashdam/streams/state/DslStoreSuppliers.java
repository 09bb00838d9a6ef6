package io.splashdam.streams.state;

import java.util.Map;
import org.apache.kafka.common.Configurable;

/**
 * Chooses the stores of the DSL's tables, windows and joins (KIP-954); see {@link BuiltInDslStoreSuppliers}. It is
 * called whenever a task opens its stores, possibly by several threads at a time.
 */
public interface DslStoreSuppliers extends Configurable {
    /** Receives the settings of the application if they name this class in {@code dsl.store.suppliers.class}. */
    @Override
    default void configure(Map<String, ?> configs) {}

    /** Returns the supplier of a key-value store. */
    KeyValueBytesStoreSupplier keyValueStore(DslKeyValueParams params);

    /** Returns the supplier of a window store. */
    WindowBytesStoreSupplier windowStore(DslWindowParams params);

    /** Returns the supplier of a session store. */
    SessionBytesStoreSupplier sessionStore(DslSessionParams params);
}
