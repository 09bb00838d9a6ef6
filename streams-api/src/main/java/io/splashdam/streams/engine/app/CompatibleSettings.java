package io.splashdam.streams.engine.app;

import io.splashdam.streams.StreamsConfig;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;

/** Checks settings as Kafka Streams does, but also accepts the values that only Splashdam has. */
final class CompatibleSettings {
    /** Names of handlers and of the guarantee, and sizes with a unit. */
    private static final String OWN_TEXTS = "(?i)fail|continue|exactly_once|\\d+ *[kmg]i?b?";

    private static final String OWN_KEYS = ".*exception\\.handler|processing\\.guarantee|.*cache\\.max\\.bytes.*";

    private CompatibleSettings() {}

    /**
     * Returns the settings, with the variables of {@code config.providers} replaced.
     *
     * @throws ConfigException if a setting is invalid
     */
    static Map<String, Object> checked(Map<String, Object> given) {
        Map<String, Object> common = new HashMap<>(given);
        common.entrySet().removeIf(setting -> isOwn(setting.getKey(), setting.getValue()));
        // The test driver needs no brokers.
        boolean hasNoBrokers = common.putIfAbsent(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, "none:1") == null;
        Map<String, Object> resolved = new HashMap<>(given);
        resolved.putAll(new StreamsConfig(common).originals());
        if (hasNoBrokers) {
            resolved.remove(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG);
        }
        return resolved;
    }

    private static boolean isOwn(String key, Object value) {
        return value instanceof Serde<?>
                || (key.matches(OWN_KEYS) && value.toString().matches(OWN_TEXTS));
    }
}
