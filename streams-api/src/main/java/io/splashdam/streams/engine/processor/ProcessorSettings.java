package io.splashdam.streams.engine.processor;

import io.splashdam.streams.StreamsConfig;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Provides the settings that a processor sees. */
final class ProcessorSettings {
    private static final long EXACTLY_ONCE_COMMIT_INTERVAL_MS = 100;

    private ProcessorSettings() {}

    /**
     * Returns the given settings with the types of {@link StreamsConfig}, and the defaults of all others. Settings
     * without an application id were not parsed from properties, so that the defaults may not apply to them.
     */
    static Map<String, Object> of(Map<String, Object> given) {
        if (!given.containsKey(StreamsConfig.APPLICATION_ID_CONFIG)) {
            return given;
        }
        Map<String, Object> all = new HashMap<>(given);
        for (ConfigDef.ConfigKey key : StreamsConfig.configDef().configKeys().values()) {
            if (given.containsKey(key.name)) {
                all.put(key.name, typed(key, given.get(key.name)));
            } else if (key.hasDefault()) {
                all.put(key.name, key.defaultValue);
            }
        }
        if (StreamsConfig.EXACTLY_ONCE_V2.equals(all.get(StreamsConfig.PROCESSING_GUARANTEE_CONFIG))
                && !given.containsKey(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG)) {
            all.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, EXACTLY_ONCE_COMMIT_INTERVAL_MS);
        }
        return Collections.unmodifiableMap(all);
    }

    private static Object typed(ConfigDef.ConfigKey key, Object value) {
        try {
            return ConfigDef.parseType(key.name, value, key.type);
        } catch (ConfigException e) {
            // Only Splashdam accepts this value, for example a serde object.
            return value;
        }
    }
}
