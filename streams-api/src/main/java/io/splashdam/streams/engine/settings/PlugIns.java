package io.splashdam.streams.engine.settings;

import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.dsl.ConfiguredExtractor;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.ConfiguredSerde;
import io.splashdam.streams.engine.serde.RegistrySerde;
import io.splashdam.streams.errors.DeserializationExceptionHandler;
import io.splashdam.streams.errors.ExceptionHandlers;
import io.splashdam.streams.errors.ProcessingExceptionHandler;
import io.splashdam.streams.errors.ProductionExceptionHandler;
import io.splashdam.streams.processor.TimestampExtractor;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Creates the objects whose classes the settings name. If a setting contains an object, that one is used. The methods
 * throw a {@link ConfigException} if a class has the wrong type or cannot be instantiated. Thread-safe.
 */
final class PlugIns {
    private static final String KAFKAS = "org.apache.kafka.streams";
    private static final String OURS = StreamsConfig.class.getPackageName();

    private final StreamsConfig config;
    private final Map<String, Object> given;

    PlugIns(StreamsConfig config, Map<String, Object> given) {
        this.config = config;
        this.given = given;
    }

    /** Loads a class. The name of a class of Kafka Streams means the class of the same name here. */
    static Class<?> load(String key, String name) {
        String trimmed = name.trim();
        return (Class<?>) ConfigDef.parseType(
                key,
                trimmed.startsWith(KAFKAS + ".") && hasClass(OURS + trimmed.substring(KAFKAS.length()))
                        ? OURS + trimmed.substring(KAFKAS.length())
                        : trimmed,
                ConfigDef.Type.CLASS);
    }

    private static boolean hasClass(String name) {
        return PlugIns.class.getClassLoader().getResource(name.replace('.', '/') + ".class") != null;
    }

    ExceptionHandlers handlers() {
        return new ExceptionHandlers(
                create(currentOrOld("deserialization.exception.handler"), DeserializationExceptionHandler.class),
                create("processing.exception.handler", ProcessingExceptionHandler.class),
                create(currentOrOld("production.exception.handler"), ProductionExceptionHandler.class),
                config.getString(StreamsConfig.ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME_CONFIG),
                given);
    }

    private String currentOrOld(String key) {
        return given.containsKey(key) ? key : "default." + key;
    }

    /** Returns {@code default.timestamp.extractor}, or null if it is not set. */
    @Nullable
    TimestampExtractor timestampExtractor() {
        String key = StreamsConfig.DEFAULT_TIMESTAMP_EXTRACTOR_CLASS_CONFIG;
        if (!given.containsKey(key)) {
            return null;
        }
        Supplier<TimestampExtractor> factory = () -> configured(key, TimestampExtractor.class);
        boolean isBuiltIn = config.getClass(key).getName().startsWith(OURS + ".processor.");
        return isBuiltIn ? factory.get() : new ConfiguredExtractor(factory);
    }

    /** Returns a default serde, or null if it is not set. */
    @Nullable
    Serde<?> serde(String key) {
        Object chosen = given.get(key);
        if (chosen == null || chosen instanceof Serde<?>) {
            return (Serde<?>) chosen;
        }
        Serde<?> serde = configuredSerde(key);
        // The engine replaces standard serdes and those of splashdam-schemas, so that their instances do not matter.
        return Codecs.forTopic(serde, "").usesHeaders() && !RegistrySerde.isOne(serde)
                ? new ConfiguredSerde<>(() -> configuredSerde(key))
                : serde;
    }

    // The topology determines the type.
    @SuppressWarnings("unchecked")
    private Serde<Object> configuredSerde(String key) {
        Serde<Object> serde = create(key, Serde.class);
        serde.configure(given, key.equals(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG));
        return serde;
    }

    /** Creates an object, and passes the settings to it if it is {@link Configurable}. */
    <T> T configured(String key, Class<T> kind) {
        T created = create(key, kind);
        if (created instanceof Configurable configurable) {
            configurable.configure(given);
        }
        return created;
    }

    <T> T create(String key, Class<T> kind) {
        if (kind.isInstance(given.get(key))) {
            return kind.cast(given.get(key));
        }
        Object chosen = config.values().get(key);
        Class<?> type = chosen instanceof Class<?> loaded ? loaded : load(key, String.valueOf(chosen));
        if (!kind.isAssignableFrom(type)) {
            throw new ConfigException(key, type.getName(), "expected a class that implements " + kind.getName());
        }
        try {
            return kind.cast(type.getConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            ConfigException invalid = new ConfigException(
                    key, type.getName(), "it needs a public constructor without parameters (" + e + ")");
            invalid.initCause(e);
            throw invalid;
        }
    }
}
