package io.splashdam.streams.engine.processor;

import io.splashdam.streams.StreamsConfig;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** Provides the settings that a processor sees. */
final class ProcessorSettings {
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
        all.putAll(new StreamsConfig(given).values());
        return Collections.unmodifiableMap(all);
    }
}
