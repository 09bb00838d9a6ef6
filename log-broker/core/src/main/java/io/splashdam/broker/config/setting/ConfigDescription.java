package io.splashdam.broker.config.setting;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes a setting in a response to DescribeConfigs (API key 32).
 *
 * @param value the value in Kafka's notation, without units; null if it is a secret or not set
 * @param source the level at which the value was set
 * @param isReadOnly whether the setting can only be changed by a restart
 * @param synonyms all values that are set for the setting, in order of precedence; the first one is in effect
 */
public record ConfigDescription(
        String name,
        @Nullable String value,
        ConfigSource source,
        ConfigType type,
        boolean isReadOnly,
        boolean isSensitive,
        List<Synonym> synonyms,
        String documentation) {

    /** Copies the synonyms, so that the record is immutable. */
    public ConfigDescription {
        synonyms = List.copyOf(synonyms);
    }

    /**
     * Holds a value of the setting at one level, possibly under a different name. It applies if no synonym before it is
     * set.
     */
    public record Synonym(String name, @Nullable String value, ConfigSource source) {}
}
