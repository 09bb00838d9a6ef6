package io.splashdam.kraft.metadata;

import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.config.setting.ConfigException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.image.ConfigurationsImage;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings in the metadata that this broker can apply. A controller of Apache Kafka, or one with other defaults,
 * may have accepted more. Those are left out, because one of them must not stop the broker. Not thread-safe.
 */
final class UsableSettings {
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

    private final BrokerConfig config;
    private final ConfigResource thisBroker;
    private final BiConsumer<ConfigResource, String> onIgnored;
    private Map<ConfigResource, Checked> checked = Map.of();

    private record Checked(Map<String, String> given, Map<String, String> usable) {
        boolean isIgnored(String name) {
            return given.containsKey(name) && !usable.containsKey(name);
        }
    }

    UsableSettings(BrokerConfig config, BiConsumer<ConfigResource, String> onIgnored) {
        this.config = config;
        this.onIgnored = onIgnored;
        thisBroker = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(config.nodeId()));
    }

    /** Checks the resources that have changed, or all of them if the defaults of this broker have changed. */
    void update(ConfigurationsImage image) {
        var dynamic = new DynamicBrokerConfig(config);
        var staticRules = new SettingRules(config);
        Checked all = check(ALL_BROKERS, image, given -> staticRules.canonical(ConfigResource.Type.BROKER, given));
        Checked own = check(thisBroker, image, given -> {
            Map<String, String> canonical = staticRules.canonical(ConfigResource.Type.BROKER, given);
            dynamic.preview(all.usable(), canonical);
            return canonical;
        });
        boolean hasSameDefaults = all.equals(checked.get(ALL_BROKERS)) && own.equals(checked.get(thisBroker));
        var rules = new SettingRules(dynamic.preview(all.usable(), own.usable()));
        Map<ConfigResource, Checked> next = new HashMap<>(Map.of(ALL_BROKERS, all, thisBroker, own));
        for (ConfigResource resource : image.resourceData().keySet()) {
            if (resource.type() == ConfigResource.Type.TOPIC || resource.type() == ConfigResource.Type.GROUP) {
                Checked before = checked.get(resource);
                next.put(
                        resource,
                        hasSameDefaults && before != null && before.given().equals(image.configMapForResource(resource))
                                ? before
                                : check(resource, image, given -> rules.canonical(resource.type(), given)));
            }
        }
        checked = next;
    }

    private Checked check(ConfigResource resource, ConfigurationsImage image, UnaryOperator<Map<String, String>> rule) {
        Map<String, String> given = image.configMapForResource(resource);
        Checked result = new Checked(given, Map.copyOf(validPart(given, rule)));
        Checked before = checked.get(resource);
        for (String name : given.keySet()) {
            if (result.isIgnored(name) && (before == null || !before.isIgnored(name))) {
                onIgnored.accept(resource, name);
            }
        }
        return result;
    }

    private static Map<String, String> validPart(Map<String, String> given, UnaryOperator<Map<String, String>> rule) {
        Map<String, String> whole = applyOrNull(rule, given);
        if (whole != null) {
            return whole;
        }
        Map<String, String> valid = Map.of();
        for (Map.Entry<String, String> setting : new TreeMap<>(given).entrySet()) {
            Map<String, String> candidate = new HashMap<>(valid);
            candidate.put(setting.getKey(), setting.getValue());
            valid = Objects.requireNonNullElse(applyOrNull(rule, candidate), valid);
        }
        return valid;
    }

    private static @Nullable Map<String, String> applyOrNull(
            UnaryOperator<Map<String, String>> rule, Map<String, String> settings) {
        try {
            return rule.apply(settings);
        } catch (ConfigException e) {
            return null;
        }
    }

    Map<String, String> ofTopic(String name) {
        Checked topic = checked.get(new ConfigResource(ConfigResource.Type.TOPIC, name));
        return topic == null ? Map.of() : topic.usable();
    }

    /** Returns the settings of all resources of a type by their names. Those of other brokers are not kept. */
    Map<String, Map<String, String>> ofType(ConfigResource.Type type) {
        Map<String, Map<String, String>> settings = new HashMap<>();
        checked.forEach((resource, result) -> {
            if (resource.type() == type && !result.usable().isEmpty()) {
                settings.put(resource.name(), result.usable());
            }
        });
        return Collections.unmodifiableMap(settings);
    }
}
