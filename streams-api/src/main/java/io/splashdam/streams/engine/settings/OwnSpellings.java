package io.splashdam.streams.engine.settings;

import io.splashdam.broker.config.setting.NumericSetting;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.errors.LogAndContinueExceptionHandler;
import io.splashdam.streams.errors.LogAndContinueProcessingExceptionHandler;
import io.splashdam.streams.errors.LogAndContinueProductionExceptionHandler;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * Also accepts the values that only Splashdam has: sizes with a unit, {@code exactly_once}, {@code fail} and {@code
 * continue} for handlers, and objects in place of their classes. It translates them to Kafka's before it parses them.
 */
final class OwnSpellings extends ConfigDef {
    private static final Map<String, Class<?>> CONTINUING = Map.of(
            "deserialization.exception.handler", LogAndContinueExceptionHandler.class,
            "processing.exception.handler", LogAndContinueProcessingExceptionHandler.class,
            "production.exception.handler", LogAndContinueProductionExceptionHandler.class);

    private final Predicate<String> applies;

    /** @param applies selects the settings that may have these values, by their names */
    OwnSpellings(Predicate<String> applies) {
        this.applies = applies;
    }

    @Override
    public Map<String, Object> parse(Map<?, ?> settings) {
        Map<Object, Object> translated = new HashMap<>(settings);
        for (ConfigKey key : configKeys().values()) {
            if (applies.test(key.name)) {
                translated.computeIfPresent(key.name, (name, value) -> translate(key, value));
            }
        }
        return super.parse(translated);
    }

    private static Object translate(ConfigKey key, Object value) {
        if (key.type == Type.CLASS) {
            return type(key, value);
        }
        if (!(value instanceof String text)) {
            // Kafka Streams defines task.assignor.class as a string.
            return value instanceof Class<?> type && key.type == Type.STRING ? type.getName() : value;
        }
        if (key.type == Type.LONG && (key.name.contains(".bytes") || key.name.equals("state.memory"))) {
            return bytes(key.name, text);
        }
        String lowerCase = text.trim().toLowerCase(Locale.ROOT);
        return switch (key.name) {
            case "processing.guarantee" -> lowerCase.equals("exactly_once") ? StreamsConfig.EXACTLY_ONCE_V2 : lowerCase;
            case "default.dsl.store" -> lowerCase.equals("rocksdb") ? StreamsConfig.ROCKS_DB : lowerCase;
            case "exchange" -> lowerCase;
            default -> text;
        };
    }

    private static Object type(ConfigKey key, Object value) {
        if (!(value instanceof String text)) {
            return value instanceof Class ? value : value.getClass();
        }
        Class<?> continuing = CONTINUING.get(key.name.replaceFirst("^default\\.", ""));
        if (continuing != null && text.trim().equals("continue")) {
            return continuing;
        }
        if (continuing != null && text.trim().matches("(?!fail$)[a-z]*")) {
            throw new ConfigException(key.name, text, "expected fail, continue or the name of a class");
        }
        return continuing != null && text.trim().equals("fail") ? key.defaultValue : PlugIns.load(key.name, text);
    }

    private static long bytes(String name, String text) {
        try {
            return NumericSetting.bytes(name, text, 0);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(e.getMessage());
        }
    }
}
