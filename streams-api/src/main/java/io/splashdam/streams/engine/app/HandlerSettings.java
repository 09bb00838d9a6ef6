package io.splashdam.streams.engine.app;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.dsl.ConfiguredExtractor;
import io.splashdam.streams.errors.DeserializationExceptionHandler;
import io.splashdam.streams.errors.ExceptionHandlers;
import io.splashdam.streams.errors.LogAndContinueExceptionHandler;
import io.splashdam.streams.errors.LogAndContinueProcessingExceptionHandler;
import io.splashdam.streams.errors.LogAndContinueProductionExceptionHandler;
import io.splashdam.streams.errors.ProcessingExceptionHandler;
import io.splashdam.streams.errors.ProductionExceptionHandler;
import io.splashdam.streams.processor.TimestampExtractor;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.Configurable;
import org.jspecify.annotations.Nullable;

/** Creates exception handlers from settings whose values are {@code fail}, {@code continue} or a class name. */
public final class HandlerSettings {
    private static final String KAFKAS = "org.apache.kafka.streams";
    private static final String OURS = KafkaStreams.class.getPackageName();

    private HandlerSettings() {}

    /**
     * Creates the configured handlers.
     *
     * @throws IllegalArgumentException if a class does not exist or does not implement the handler's interface
     */
    static ExceptionHandlers of(Map<String, String> settings, Map<String, ?> asGiven) {
        ExceptionHandlers failing = ExceptionHandlers.failing();
        return new ExceptionHandlers(
                handler(
                        settings,
                        "deserialization.exception.handler",
                        DeserializationExceptionHandler.class,
                        failing.deserialization(),
                        LogAndContinueExceptionHandler::new),
                handler(
                        settings,
                        "processing.exception.handler",
                        ProcessingExceptionHandler.class,
                        failing.processing(),
                        LogAndContinueProcessingExceptionHandler::new),
                handler(
                        settings,
                        "production.exception.handler",
                        ProductionExceptionHandler.class,
                        failing.production(),
                        LogAndContinueProductionExceptionHandler::new),
                settings.get("errors.dead.letter.queue.topic.name"),
                asGiven);
    }

    private static <T> T handler(
            Map<String, String> settings, String key, Class<T> kind, T failing, Supplier<? extends T> continuing) {
        String old = settings.get("default." + key);
        String chosen = settings.getOrDefault(key, old == null ? "fail" : old);
        return switch (chosen) {
            case "fail" -> failing;
            case "continue" -> continuing.get();
            default -> instantiate(key, chosen, kind);
        };
    }

    /** Creates the {@code default.timestamp.extractor}. The names of Kafka's built-in extractors are accepted too. */
    static @Nullable TimestampExtractor timestampExtractor(@Nullable String chosen, Map<String, ?> asGiven) {
        if (chosen == null) {
            return null;
        }
        Supplier<TimestampExtractor> factory = () -> {
            var extractor = instantiate(
                    StreamsConfig.DEFAULT_TIMESTAMP_EXTRACTOR_CLASS_CONFIG, chosen, TimestampExtractor.class);
            if (extractor instanceof Configurable configurable) {
                configurable.configure(asGiven);
            }
            return extractor;
        };
        boolean isBuiltIn = chosen.startsWith(KAFKAS + ".processor.") || chosen.startsWith(OURS + ".processor.");
        return isBuiltIn ? factory.get() : new ConfiguredExtractor(factory);
    }

    /** Creates an instance of a class. The name of a class of Kafka Streams means the class of the same name here. */
    public static <T> T instantiate(String key, String chosen, Class<T> kind) {
        Class<?> ours = chosen.startsWith(KAFKAS) ? loadClass(OURS + chosen.substring(KAFKAS.length())) : null;
        Class<?> found = ours != null ? ours : loadClass(chosen);
        if (found == null || !kind.isAssignableFrom(found)) {
            throw new IllegalArgumentException(key + "=" + chosen + ": "
                    + (found == null ? "there is no such class" : "is not a " + kind.getName())
                    + "; expected a class that implements " + kind.getName());
        }
        try {
            return kind.cast(found.getConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(
                    key + "=" + chosen + ": it needs a public constructor without parameters (" + e + ")", e);
        }
    }

    /** Loads a class, or returns null if it does not exist. */
    static @Nullable Class<?> loadClass(String name) {
        ClassLoader ofTheApplication = Thread.currentThread().getContextClassLoader();
        try {
            return Class.forName(
                    name, true, ofTheApplication != null ? ofTheApplication : HandlerSettings.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            return null;
        }
    }
}
