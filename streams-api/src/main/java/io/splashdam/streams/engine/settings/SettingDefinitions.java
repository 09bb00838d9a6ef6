package io.splashdam.streams.engine.settings;

import io.splashdam.broker.config.setting.NearestKey;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.settings.SettingTable.Definition;
import io.splashdam.streams.engine.topology.Profile;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.config.ConfigDef;

/** Finds the definitions of the settings, from which docs/reference/streams-settings.md is generated. Thread-safe. */
public final class SettingDefinitions {
    /** An unknown name is treated as a typing error if its edit distance to a known one is below this limit. */
    private static final int MISTYPED_BELOW = 5;

    private static final Map<String, Definition> OWN = new OwnSettings().definitions();
    private static final Map<String, Definition> OF_KAFKA_STREAMS = new KafkaStreamsSettings().definitions();

    /** The definitions of both artifacts, by their names. */
    static final Map<String, Definition> ALL = all();

    private SettingDefinitions() {}

    private static Map<String, Definition> all() {
        Map<String, Definition> all = new TreeMap<>(new FurtherSettings().definitions());
        all.putAll(OF_KAFKA_STREAMS);
        all.putAll(OWN);
        return Collections.unmodifiableMap(all);
    }

    /** Returns the definitions of {@link StreamsConfig}. The replacement of Kafka Streams has only Kafka's. */
    public static ConfigDef ofProfile() {
        return select(name -> !Profile.isKafkaStreams() || !isOwn(name));
    }

    /** Returns true if Kafka Streams does not have a setting that is defined here. */
    static boolean isOwn(String name) {
        return OWN.containsKey(name);
    }

    /** Returns the values of Splashdam's own settings. Both artifacts have them. */
    static Map<String, Object> ownValues(Map<String, Object> given) {
        return select(SettingDefinitions::isOwn).parse(given);
    }

    private static ConfigDef select(Predicate<String> names) {
        ConfigDef selected = new OwnSpellings(name -> !Profile.isKafkaStreams() || isOwn(name));
        ALL.forEach((name, definition) -> {
            if (names.test(name)) {
                selected.define(definition.key());
            }
        });
        return selected;
    }

    /**
     * Returns a message for each name that looks misspelled, by the name. Other unknown names are for Kafka's clients,
     * or the application's own.
     */
    static Map<String, String> misspelled(Set<String> given) {
        // The clients have many similar names, so that their settings are no candidates.
        Set<String> candidates = new HashSet<>(OF_KAFKA_STREAMS.keySet());
        candidates.addAll(OWN.keySet());
        candidates.add(AppSettings.OFFSET_RESET);
        Map<String, String> messages = new TreeMap<>();
        for (String name : given) {
            boolean isKnown = candidates.contains(name)
                    || ALL.containsKey(name)
                    || name.startsWith(StreamsConfig.TOPIC_PREFIX)
                    || name.startsWith(UnusedSettings.CUSTOM_PREFIX);
            String nearest =
                    isKnown ? null : NearestKey.find(name, candidates, Math.min(MISTYPED_BELOW, name.length() / 3));
            if (nearest != null) {
                messages.put(name, name + " is not a setting; did you mean " + nearest + "?");
            }
        }
        return messages;
    }
}
