package io.splashdam.broker.config;

import io.splashdam.broker.config.security.AuthenticationSettings;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.ConfigType;
import io.splashdam.broker.config.setting.NearestKey;
import io.splashdam.broker.config.setting.Secret;
import io.splashdam.broker.config.setting.Setting;
import io.splashdam.broker.config.setting.Settings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Defines the settings of a broker that can be changed at runtime (KIP-226). Changes take effect immediately, and can
 * be made for one broker or for all. {@link ReadOnlyReasons} explains why further settings that are dynamic in Kafka
 * are read-only.
 */
final class DynamicSettings {
    private static final Set<String> NAMES = collectNames();

    private DynamicSettings() {}

    private static Set<String> collectNames() {
        Set<String> names = new HashSet<>();
        for (TopicSettings.TopicSetting topic : TopicSettings.all().values()) {
            topic.brokerSettings().stream().limit(1).forEach(setting -> names.add(setting.name()));
        }
        names.add(BrokerSettings.MAX_CONNECTIONS.name());
        names.add(BrokerSettings.MAX_CONNECTIONS_PER_IP.name());
        names.add(QuotaConfig.CONNECTION_RATE.name());
        names.add(QuotaConfig.OVERRIDES.name());
        names.add(BrokerSettings.PRODUCER_ID_EXPIRATION_MS.name());
        names.add(BrokerSettings.CLEANER_BACKOFF_MS.name());
        names.add(BrokerSettings.CLEANER_DEDUPE_BUFFER_BYTES.name());
        names.add(BrokerSettings.CLEANER_IO_BUFFER_BYTES.name());
        names.add(BrokerSettings.CLEANER_MAX_BYTES_PER_SECOND.name());
        names.add(ClusterSettings.LEADER_THROTTLED_RATE.name());
        names.add(ClusterSettings.FOLLOWER_THROTTLED_RATE.name());
        names.add(ClusterSettings.LOG_DIRS_THROTTLED_RATE.name());
        return Set.copyOf(names);
    }

    static Set<String> names() {
        return NAMES;
    }

    static boolean contains(Setting setting) {
        return NAMES.contains(setting.name()) || AuthenticationSettings.isDynamic(setting.name());
    }

    /**
     * Applies changes to the dynamic settings, and returns the result.
     *
     * @param effective the current values, which are the starting point for changes of lists
     * @throws ConfigException if a setting is unknown, read-only or invalid
     */
    static Map<String, String> changed(Map<String, String> dynamic, List<ConfigChange> changes, Settings effective) {
        Map<String, String> changed = new HashMap<>(dynamic);
        for (ConfigChange change : changes) {
            Setting setting = required(change.name(), change.value());
            if (change.op() == ConfigChange.Op.DELETE) {
                changed.remove(setting.name());
                continue;
            }
            String value = change.value();
            if (value == null) {
                throw new ConfigException(change.name(), "null", "specify a value, or delete the setting");
            }
            if (value.matches("(?s).*?\\$\\{\\w+:.*")) {
                throw new ConfigException(
                        change.name(),
                        Secret.HIDDEN,
                        "config providers are not supported in requests; set the value directly");
            }
            changed.put(
                    setting.name(),
                    switch (change.op()) {
                        case SET, DELETE -> setting.canonical(value);
                        case APPEND, SUBTRACT -> changedList(change.op(), setting, value, changed, effective);
                    });
        }
        return changed;
    }

    private static String changedList(
            ConfigChange.Op op, Setting setting, String value, Map<String, String> changed, Settings effective) {
        if (setting.type() != ConfigType.LIST) {
            throw new ConfigException(
                    setting.name(),
                    setting.isSensitive() ? Secret.HIDDEN : value,
                    "only lists can be appended to or subtracted from; set it instead");
        }
        String now = changed.getOrDefault(setting.name(), effective.required(setting));
        Set<String> elements = new LinkedHashSet<>(Settings.elements(now));
        List<String> given = Settings.elements(setting.canonical(value));
        if (op == ConfigChange.Op.APPEND) {
            elements.addAll(given);
        } else {
            given.forEach(elements::remove);
        }
        return String.join(",", elements);
    }

    private static Setting required(String name, @Nullable String value) {
        String shown = value == null ? "" : Secret.shown(name, value);
        Setting setting = BrokerSettings.find(name);
        if (setting != null && contains(setting)) {
            return setting;
        }
        String reason = ReadOnlyReasons.of(name);
        if (reason != null) {
            throw new ConfigException(name, shown, "cannot change while the broker runs: " + reason);
        }
        if (setting != null) {
            throw new ConfigException(
                    name,
                    shown,
                    "is only read at startup: change it in the broker's configuration file, and restart the broker");
        }
        if (KafkaKeys.isKnown(name)) {
            throw new ConfigException(name, shown, "is a Kafka setting that has no effect in Splashdam");
        }
        String nearest = NearestKey.find(name, NAMES);
        throw new ConfigException(
                name,
                shown,
                nearest == null
                        ? "there is no setting with this name that can be changed at runtime"
                        : "there is no such setting; did you mean " + nearest + "?");
    }
}
