package io.splashdam.streams.engine.app;

import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.ConfiguredSerde;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Creates the default serdes from settings whose values are a serde, a class or a class name.
 */
final class SerdeSettings {

    private SerdeSettings() {}

    /**
     * Returns the configured serde, or null if the setting is absent.
     *
     * @throws IllegalArgumentException if the class is not a serde or cannot be instantiated
     */
    static @Nullable Serde<?> serde(String key, Map<String, ?> settings) {
        Object chosen = settings.get(key);
        if (chosen == null || chosen instanceof Serde<?>) {
            return (Serde<?>) chosen;
        }
        String name = chosen instanceof Class<?> type ? type.getName() : chosen.toString();
        Serde<?> serde = configured(key, name, settings);
        // The engine replaces standard serdes, so that their instances do not matter.
        return Codecs.forTopic(serde, "").usesHeaders()
                ? new ConfiguredSerde<>(() -> configured(key, name, settings))
                : serde;
    }

    // The topology determines the type.
    @SuppressWarnings("unchecked")
    private static Serde<Object> configured(String key, String name, Map<String, ?> settings) {
        Serde<Object> serde = (Serde<Object>) instantiate(key, name);
        serde.configure(settings, key.equals(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG));
        return serde;
    }

    private static Serde<?> instantiate(String key, String name) {
        Class<?> type = HandlerSettings.loadClass(name);
        if (type == null || !Serde.class.isAssignableFrom(type)) {
            throw new IllegalArgumentException(
                    key + "=" + name + ": " + (type == null ? "there is no such class" : "is not a serde")
                            + "; expected a class that implements " + Serde.class.getName());
        }
        try {
            return (Serde<?>) type.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    key + "=" + name + ": this serde cannot be made from its class alone; put the serde itself into the"
                            + " Properties, or call withDefaultSerdes",
                    e);
        }
    }
}
