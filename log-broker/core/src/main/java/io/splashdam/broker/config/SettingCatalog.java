package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Setting;
import io.splashdam.broker.config.setting.Unit;
import org.jspecify.annotations.Nullable;

/** Gives the controller of a cluster access to the definitions of the settings that it stores. */
public final class SettingCatalog {
    private SettingCatalog() {}

    /** Returns the broker setting with the default of a topic setting, in the same unit, or null if there is none. */
    public static @Nullable String brokerSettingOf(String topicSetting) {
        TopicSettings.TopicSetting known = TopicSettings.all().get(topicSetting);
        return known == null || known.brokerSettings().isEmpty()
                ? null
                : known.brokerSettings().get(0).name();
    }

    /**
     * Returns the value of a topic, group or broker setting in Kafka's notation, for example 1024 for {@code 1kb}.
     * Returns invalid values and those of unknown settings as they are.
     */
    public static String inKafkaNotation(String name, String value) {
        TopicSettings.TopicSetting topic = TopicSettings.all().get(name);
        GroupSettings.GroupSetting group = GroupSettings.all().get(name);
        Setting setting = topic != null
                ? topic.setting()
                : group != null ? group.setting() : BrokerSettings.all().get(name);
        try {
            return setting == null ? value : setting.canonical(value);
        } catch (ConfigException e) {
            return value;
        }
    }

    /** Parses a size such as {@code 10mb}. Returns null if the text is invalid. */
    public static @Nullable Long bytesOf(String text) {
        return Unit.BYTES.parse(text);
    }
}
