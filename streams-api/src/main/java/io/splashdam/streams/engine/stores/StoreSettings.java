package io.splashdam.streams.engine.stores;

import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.state.BuiltInDslStoreSuppliers;
import io.splashdam.streams.state.DslStoreSuppliers;
import io.splashdam.streams.state.RocksDBConfigSetter;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** Reads the settings that name classes for stores. */
public final class StoreSettings {
    private static final String SUPPLIERS = "dsl.store.suppliers.class";

    private StoreSettings() {}

    /**
     * Checks that the classes can be loaded.
     *
     * @throws ConfigException if one is missing or has another type
     */
    public static void check(Map<String, ?> settings) {
        type(settings, SUPPLIERS, DslStoreSuppliers.class);
        type(settings, "rocksdb.config.setter", RocksDBConfigSetter.class);
    }

    /**
     * Returns a configured instance of {@code dsl.store.suppliers.class}, or else the stores of {@code
     * default.dsl.store}, or else null.
     */
    public static @Nullable DslStoreSuppliers dslStores(Map<String, ?> settings) {
        Class<? extends DslStoreSuppliers> type = type(settings, SUPPLIERS, DslStoreSuppliers.class);
        if (type != null) {
            DslStoreSuppliers created = newInstance(type);
            created.configure(settings);
            return created;
        }
        Object name = settings.get("default.dsl.store");
        if (name == null) {
            return null;
        }
        return name.toString().equalsIgnoreCase("in_memory")
                ? Materialized.StoreType.IN_MEMORY
                : Materialized.StoreType.ROCKS_DB;
    }

    static <T> @Nullable Class<? extends T> type(Map<String, ?> settings, String key, Class<T> expected) {
        Object value = settings.get(key);
        if (value == null) {
            return null;
        }
        // Both artifacts accept the names of Kafka's built-in classes.
        for (Class<?> builtIn : BuiltInDslStoreSuppliers.class.getClasses()) {
            if (expected.isAssignableFrom(builtIn)
                    && value.toString().endsWith(".state.BuiltInDslStoreSuppliers$" + builtIn.getSimpleName())) {
                return builtIn.asSubclass(expected);
            }
        }
        Class<?> type = (Class<?>) ConfigDef.parseType(key, value, ConfigDef.Type.CLASS);
        if (!expected.isAssignableFrom(type)) {
            throw new ConfigException(key, type.getName(), "expected a class that implements " + expected.getName());
        }
        return type.asSubclass(expected);
    }

    static <T> T newInstance(Class<T> type) {
        try {
            return type.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new StreamsException(
                    "Cannot create an instance of " + type.getName()
                            + "; it must be public and have a public constructor without arguments",
                    e);
        }
    }
}
