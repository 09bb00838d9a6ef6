package io.splashdam.broker.config;

import io.splashdam.broker.config.TopicSettings.TopicSetting;
import io.splashdam.broker.config.security.AuthenticationSettings;
import io.splashdam.broker.config.setting.ConfigDescription;
import io.splashdam.broker.config.setting.ConfigDescription.Synonym;
import io.splashdam.broker.config.setting.ConfigSource;
import io.splashdam.broker.config.setting.Setting;
import io.splashdam.broker.config.setting.Settings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the descriptions of settings for DescribeConfigs, including the synonyms of each setting. */
final class ConfigDescriptions {
    /**
     * The synonyms of the broker's settings: all names for the same value, the one with the highest precedence first.
     */
    private static final Map<String, List<Setting>> SYNONYMS = synonyms();

    private ConfigDescriptions() {}

    static List<ConfigDescription> ofBroker(Settings broker) {
        List<ConfigDescription> descriptions = new ArrayList<>();
        for (Setting setting : BrokerSettings.all().values()) {
            if (setting != TopicSettings.INTERNAL_SEGMENT_BYTES) {
                descriptions.add(ofBroker(setting, broker));
            }
        }
        for (String key : broker.givenKeys()) {
            Setting ofListener = AuthenticationSettings.prefixed(key);
            if (ofListener != null) {
                descriptions.add(ofBroker(ofListener, broker));
            }
        }
        descriptions.sort(Comparator.comparing(ConfigDescription::name));
        return descriptions;
    }

    /** Returns only the dynamic settings of all brokers. */
    static List<ConfigDescription> ofAllBrokers(Settings broker) {
        List<ConfigDescription> descriptions = new ArrayList<>();
        for (Setting setting : BrokerSettings.all().values()) {
            for (Settings.Given given : broker.all(List.of(setting))) {
                if (given.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER) {
                    descriptions.add(dynamicDefault(given));
                }
            }
        }
        descriptions.sort(Comparator.comparing(ConfigDescription::name));
        return descriptions;
    }

    private static ConfigDescription dynamicDefault(Settings.Given given) {
        Setting setting = given.setting();
        String value = shown(setting, given.value());
        return new ConfigDescription(
                setting.name(),
                value,
                given.source(),
                setting.type(),
                false,
                setting.isSensitive(),
                List.of(new Synonym(setting.name(), value, given.source())),
                setting.documentation());
    }

    private static ConfigDescription ofBroker(Setting setting, Settings broker) {
        List<Synonym> synonyms = atBroker(SYNONYMS.getOrDefault(setting.name(), List.of(setting)), broker).stream()
                // As in Kafka, synonyms with a higher precedence than the setting itself are omitted.
                .dropWhile(synonym -> !synonym.name().equals(setting.name()))
                .toList();
        return new ConfigDescription(
                setting.name(),
                shown(setting, broker.text(setting)),
                broker.source(setting),
                setting.type(),
                !DynamicSettings.contains(setting),
                setting.isSensitive(),
                synonyms,
                setting.documentation());
    }

    /**
     * Describes the settings of a topic.
     *
     * @param overrides the values that are set for the topic, in canonical form
     */
    static List<ConfigDescription> ofTopic(Settings topic, Map<String, String> overrides, Settings broker) {
        List<ConfigDescription> descriptions = new ArrayList<>();
        for (TopicSetting topicSetting : TopicSettings.all().values()) {
            Setting setting = topicSetting.setting();
            List<Synonym> synonyms = new ArrayList<>();
            if (overrides.containsKey(setting.name())) {
                synonyms.add(new Synonym(
                        setting.name(), shown(setting, overrides.get(setting.name())), ConfigSource.DYNAMIC_TOPIC));
            }
            synonyms.addAll(atBroker(topicSetting.brokerSettings(), broker));
            descriptions.add(new ConfigDescription(
                    setting.name(),
                    shown(setting, topic.text(setting)),
                    synonyms.isEmpty() ? ConfigSource.DEFAULT : synonyms.get(0).source(),
                    setting.type(),
                    false,
                    setting.isSensitive(),
                    synonyms,
                    setting.documentation()));
        }
        descriptions.sort(Comparator.comparing(ConfigDescription::name));
        return descriptions;
    }

    /**
     * Describes the settings of a consumer group.
     *
     * @param own the values that are set for the group, in canonical form
     */
    static List<ConfigDescription> ofGroup(Map<String, String> own, Settings broker) {
        List<ConfigDescription> descriptions = new ArrayList<>();
        for (GroupSettings.GroupSetting each : GroupSettings.all().values()) {
            Setting setting = each.setting();
            List<Synonym> synonyms = new ArrayList<>();
            String value = own.get(setting.name());
            if (value != null) {
                synonyms.add(new Synonym(setting.name(), value, ConfigSource.GROUP));
            }
            synonyms.addAll(atBroker(Stream.ofNullable(each.brokerSetting()).toList(), broker));
            descriptions.add(new ConfigDescription(
                    setting.name(),
                    synonyms.isEmpty() ? setting.defaultText() : synonyms.get(0).value(),
                    synonyms.isEmpty() ? ConfigSource.DEFAULT : synonyms.get(0).source(),
                    setting.type(),
                    false,
                    false,
                    synonyms,
                    setting.documentation()));
        }
        descriptions.sort(Comparator.comparing(ConfigDescription::name));
        return descriptions;
    }

    /** Returns the values that are set for the broker, followed by the defaults. Both are in order of precedence. */
    private static List<Synonym> atBroker(List<Setting> names, Settings broker) {
        List<Synonym> synonyms = new ArrayList<>();
        for (Settings.Given given : broker.all(names)) {
            Setting name = given.setting();
            synonyms.add(new Synonym(name.name(), shown(name, given.value()), given.source()));
        }
        for (Setting name : names) {
            if (name.defaultText() != null) {
                synonyms.add(new Synonym(name.name(), shown(name, name.defaultText()), ConfigSource.DEFAULT));
            }
        }
        return synonyms;
    }

    private static @Nullable String shown(Setting setting, @Nullable String text) {
        return setting.isSensitive() ? null : text;
    }

    private static Map<String, List<Setting>> synonyms() {
        Map<String, List<Setting>> synonyms = new HashMap<>();
        for (TopicSetting topicSetting : TopicSettings.all().values()) {
            List<Setting> names = topicSetting.brokerSettings();
            for (int i = 0; i < names.size(); i++) {
                synonyms.put(names.get(i).name(), names.subList(i, names.size()));
            }
        }
        return synonyms;
    }
}
