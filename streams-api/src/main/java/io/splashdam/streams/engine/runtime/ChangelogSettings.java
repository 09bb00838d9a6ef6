package io.splashdam.streams.engine.runtime;

import io.splashdam.state.StoreSpec;
import java.util.HashMap;
import java.util.Map;

/** Computes the topic settings of a changelog, as Kafka Streams does. */
public final class ChangelogSettings {
    private ChangelogSettings() {}

    /** @param general the settings for all internal topics; they cannot shorten the time for which a store needs its records */
    public static Map<String, String> of(StoreSpec store, long additionalRetentionMs, Map<String, String> general) {
        Map<String, String> required = store.shape().changelogConfig(additionalRetentionMs);
        Map<String, String> settings = new HashMap<>(required);
        settings.put("message.timestamp.type", "CreateTime");
        settings.putAll(general);
        settings.replaceAll((key, value) -> key.equals("cleanup.policy") ? value : required.getOrDefault(key, value));
        settings.putAll(store.changelogConfig());
        return settings;
    }
}
