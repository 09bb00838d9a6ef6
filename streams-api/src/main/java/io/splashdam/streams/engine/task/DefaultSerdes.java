package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.serde.ConfiguredSerde;
import io.splashdam.streams.engine.serde.InheritedSerde;
import io.splashdam.streams.engine.serde.RegistryBinding;
import io.splashdam.streams.engine.serde.RegistryBinding.Role;
import io.splashdam.streams.engine.serde.RowSerde;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.serde.JsonSerde;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Holds the application's default serdes and its settings.
 *
 * @param key used where the topology has no key serde; null if there is no default
 * @param value used where the topology has no value serde; null if there is no default
 * @param appConfigs the settings of the application, which processors can read
 * @param registry gives the serdes of {@code splashdam-schemas} the registry of the application
 */
public record DefaultSerdes(
        @Nullable Serde<?> key, @Nullable Serde<?> value, Map<String, Object> appConfigs, RegistryBinding registry) {
    /** Copies the settings, so that they cannot be changed. */
    public DefaultSerdes {
        appConfigs = Map.copyOf(appConfigs);
    }

    /** Creates default serdes whose registry is that of the settings. */
    public DefaultSerdes(@Nullable Serde<?> key, @Nullable Serde<?> value, Map<String, Object> appConfigs) {
        this(key, value, appConfigs, new RegistryBinding(appConfigs, !Profile.isKafkaStreams()));
    }

    /** Creates default serdes without application settings. */
    public DefaultSerdes(@Nullable Serde<?> key, @Nullable Serde<?> value) {
        this(key, value, Map.of());
    }

    /**
     * Returns {@code chosen}, or the default serde for keys if it is null. Throws a {@link TopologyException} that
     * names {@code node} if there is neither.
     */
    public Serde<?> key(String node, @Nullable Serde<?> chosen) {
        return registry.bind(present("key", node, chosen, key), Role.KEY);
    }

    /**
     * Returns {@code chosen}, or the default serde for values if it is null. Throws a {@link TopologyException} that
     * names {@code node} if there is neither.
     */
    public Serde<?> value(String node, @Nullable Serde<?> chosen) {
        if (chosen instanceof RowSerde<?, ?> rows) {
            Serde<?> keys = key(node, rows.keys());
            keys = rows.inWindows() == null ? keys : rows.inWindows().apply(keys);
            return new RowSerde<>(keys, value(node, rows.values()), null);
        }
        return registry.bind(present("value", node, chosen, value), Role.VALUE);
    }

    /** Returns a key serde for inspection only, because it has no registry. Null if there is none. */
    public @Nullable Serde<?> keyOrDefault(@Nullable Serde<?> chosen) {
        return chosen != null ? chosen : key;
    }

    /** Returns the key serde of a source whose records reach a store in the same task. */
    Serde<?> placedKey(String node, @Nullable Serde<?> chosen) {
        return registry.bind(present("key", node, chosen, key), Role.PLACED_KEY);
    }

    /**
     * Returns the key serde of an output topic, for which a default precedes an {@link InheritedSerde}.
     *
     * @param isOfStore true if the keys are those of a store
     */
    Serde<?> outputKey(String node, @Nullable Serde<?> chosen, boolean isOfStore) {
        return registry.bind(
                present("key", node, chosen instanceof InheritedSerde && key != null ? null : chosen, key),
                isOfStore ? Role.RESULT_KEY : Role.OUTPUT_KEY);
    }

    /** Returns the value serde of an output topic, for which a default precedes an {@link InheritedSerde}. */
    Serde<?> outputValue(String node, @Nullable Serde<?> chosen) {
        if (chosen instanceof RowSerde) {
            return JsonSerde.of(Object.class);
        }
        return registry.bind(
                present("value", node, chosen instanceof InheritedSerde && value != null ? null : chosen, value),
                Role.OUTPUT_VALUE);
    }

    private static Serde<?> present(String what, String node, @Nullable Serde<?> chosen, @Nullable Serde<?> byDefault) {
        Serde<?> serde = chosen != null ? chosen : ConfiguredSerde.newInstanceOf(byDefault);
        if (serde == null) {
            throw new TopologyException(node + " has no " + what + " serde; name one with Consumed, Grouped,"
                    + " Repartitioned, Materialized or Produced, or "
                    + (Profile.isKafkaStreams()
                            ? "set default." + what + ".serde"
                            : "declare your classes with StreamsBuilder.withTypes"));
        }
        return serde;
    }
}
