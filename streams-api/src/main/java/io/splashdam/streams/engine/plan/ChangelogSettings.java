package io.splashdam.streams.engine.plan;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.topology.Profile;
import java.util.HashMap;
import java.util.Map;

/** Computes the topic settings of a changelog as Kafka Streams does, except for {@link #expiresByStreamTime} and {@link EventTimeTopics}. */
public final class ChangelogSettings {
    private static final String RETENTION = "retention.ms";
    private static final String POLICY = "cleanup.policy";

    private ChangelogSettings() {}

    /** @param general the settings for all internal topics; they cannot shorten the time for which a store needs its records */
    public static Map<String, String> of(StoreSpec store, long additionalRetentionMs, Map<String, String> general) {
        Map<String, String> required = store.shape().changelogConfig(additionalRetentionMs);
        Map<String, String> settings = EventTimeTopics.settings(required);
        settings.put("message.timestamp.type", "CreateTime");
        settings.putAll(general);
        settings.replaceAll((key, value) -> key.equals(POLICY) ? value : required.getOrDefault(key, value));
        settings.putAll(store.changelogConfig());
        if (expiresByStreamTime(store, general)) {
            settings.put(RETENTION, "-1");
            settings.putIfAbsent("retention.bytes", "-1");
        }
        return settings;
    }

    /** Returns the settings that the user has chosen, and the time for which the store needs its records. */
    public static Map<String, String> required(
            StoreSpec store, long additionalRetentionMs, Map<String, String> general) {
        Map<String, String> required = new HashMap<>(general);
        store.shape().changelogConfig(additionalRetentionMs).forEach((key, value) -> {
            if (!key.equals(POLICY)) {
                required.put(key, value);
            }
        });
        required.putAll(store.changelogConfig());
        return required;
    }

    /**
     * Returns true if {@code ChangelogExpiry} deletes the old records instead of the broker. The broker compares their
     * timestamps with its clock, so it would delete open windows while the application processes old events.
     */
    public static boolean expiresByStreamTime(StoreSpec store, Map<String, String> general) {
        String policy = store.changelogConfig().getOrDefault(POLICY, general.getOrDefault(POLICY, "delete"));
        return !Profile.isKafkaStreams()
                && store.shape().changelogConfig(0).containsKey(RETENTION)
                && !store.changelogConfig().containsKey(RETENTION)
                && policy.contains("delete");
    }
}
