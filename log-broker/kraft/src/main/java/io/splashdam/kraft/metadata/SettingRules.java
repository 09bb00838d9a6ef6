package io.splashdam.kraft.metadata;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.config.setting.ConfigException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.controller.ConfigurationValidator;

/** Validates the settings of topics, brokers and groups with the rules of a single node. Immutable. */
public final class SettingRules implements ConfigurationValidator {
    private final BrokerConfig config;

    /** Creates the rules for a node with these defaults. */
    public SettingRules(BrokerConfig config) {
        this.config = config;
    }

    @Override
    public void validate(ConfigResource resource) {
        boolean isValid = switch (resource.type()) {
            case TOPIC, GROUP -> !resource.name().isEmpty();
            case BROKER -> resource.name().matches("\\d*");
            default -> false;
        };
        if (!isValid) {
            throw new InvalidRequestException("There are no settings for " + resource.type() + " '" + resource.name()
                    + "'. Specify a topic, a group or the id of a broker.");
        }
    }

    @Override
    public void validate(ConfigResource resource, Map<String, String> settings, Map<String, String> previous) {
        validate(resource);
        try {
            canonical(resource.type(), settings);
        } catch (ConfigException e) {
            throw new InvalidConfigurationException(e.getMessage());
        }
    }

    /**
     * Returns settings in canonical form.
     *
     * @throws ConfigException if a setting or their combination is invalid
     */
    Map<String, String> canonical(ConfigResource.Type type, Map<String, String> settings) {
        if (type == ConfigResource.Type.TOPIC) {
            return TopicConfig.of(config, settings).overrides();
        }
        List<ConfigChange> changes = new ArrayList<>();
        new TreeMap<>(settings)
                .forEach((name, value) -> changes.add(new ConfigChange(ConfigChange.Op.SET, name, value)));
        if (type == ConfigResource.Type.GROUP) {
            return config.group().changed(Map.of(), changes);
        }
        Map<String, String> canonical = config.alterDynamicSettings(Map.of(), changes);
        new DynamicBrokerConfig(config).preview(canonical, Map.of());
        return canonical;
    }
}
