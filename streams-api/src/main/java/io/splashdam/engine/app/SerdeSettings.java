package io.splashdam.engine.app;

import io.splashdam.state.serde.Serde;
import io.splashdam.state.serde.Serdes;
import io.splashdam.streams.AppConfig;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates the default serdes from settings whose values are a serde, a class or a class name. The names of Kafka's
 * built-in serdes are accepted too.
 */
final class SerdeSettings {
    private static final String KAFKAS = "org.apache.kafka.common.serialization.Serdes$";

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
        Serde<?> serde = instantiate(
                key, name.startsWith(KAFKAS) ? Serdes.class.getName() + name.substring(KAFKAS.length() - 1) : name);
        serde.configure(settings, key.equals(AppConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG));
        return serde;
    }

    private static Serde<?> instantiate(String key, String name) {
        Class<?> type = HandlerSettings.loadClass(name);
        if (type == null || !Serde.class.isAssignableFrom(type)) {
            throw new IllegalArgumentException(key + "=" + name + ": "
                    + (type == null ? "there is no such class" : "is not an io.splashdam.state.serde.Serde")
                    + "; expected a serde of io.splashdam.state.serde.Serdes, or a class that implements Serde");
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
