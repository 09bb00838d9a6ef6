package io.splashdam.kraft.metadata;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.SettingCatalog;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.config.setting.ConfigDescription;
import io.splashdam.broker.config.setting.ConfigSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.metadata.KafkaConfigSchema;
import org.apache.kafka.server.config.ConfigSynonym;

/** Describes Splashdam's settings to Kafka's controller, which needs their types and defaults. */
public final class SettingSchema {
    private SettingSchema() {}

    /** Returns the definitions of all settings that the controller stores. */
    public static KafkaConfigSchema create() {
        BrokerConfig defaults = BrokerConfig.defaults();
        List<ConfigDescription> topic = TopicConfig.defaults().describe();
        Map<String, List<ConfigSynonym>> synonyms = new HashMap<>();
        for (ConfigDescription setting : topic) {
            String brokerSetting = SettingCatalog.brokerSettingOf(setting.name());
            if (brokerSetting != null) {
                synonyms.put(setting.name(), List.of(new ConfigSynonym(brokerSetting)));
            }
        }
        return new KafkaConfigSchema(
                Map.of(
                        ConfigResource.Type.TOPIC,
                        define(topic),
                        ConfigResource.Type.BROKER,
                        define(defaults.describe()),
                        ConfigResource.Type.GROUP,
                        define(defaults.describeGroup(Map.of()))),
                synonyms);
    }

    private static ConfigDef define(List<ConfigDescription> settings) {
        ConfigDef definitions = new ConfigDef();
        for (ConfigDescription setting : settings) {
            definitions.define(
                    setting.name(),
                    ConfigDef.Type.valueOf(setting.type().name()),
                    setting.value(),
                    ConfigDef.Importance.MEDIUM,
                    setting.documentation());
        }
        return definitions;
    }

    /** Returns the defaults for topics that a node was started with, by the name of the broker setting. */
    public static Map<String, Object> topicDefaults(BrokerConfig config) {
        Map<String, Object> defaults = new HashMap<>();
        for (ConfigDescription setting : TopicConfig.of(config, Map.of()).describe()) {
            String brokerSetting = SettingCatalog.brokerSettingOf(setting.name());
            if (brokerSetting != null && setting.value() != null && setting.source() == ConfigSource.STATIC_BROKER) {
                defaults.put(brokerSetting, setting.value());
            }
        }
        // The first active controller of a cluster stores this value as the default of all brokers.
        defaults.put("min.insync.replicas", String.valueOf(TopicConfig.minInSyncReplicasOfNewCluster(config)));
        return defaults;
    }
}
