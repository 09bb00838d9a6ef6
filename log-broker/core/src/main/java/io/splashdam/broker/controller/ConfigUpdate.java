package io.splashdam.broker.controller;

import io.splashdam.broker.config.setting.ConfigChange;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Describes a change of the settings of a topic, a broker or a group. A single node stores the result. A cluster's
 * broker sends the individual changes to the controller, because its own image may lack concurrent updates.
 *
 * @param changes the individual changes, or null if the result replaces all settings
 * @param result returns the new settings in canonical form for the current ones. It throws a {@code ConfigException} if
 *     they are invalid
 */
public record ConfigUpdate(@Nullable List<ConfigChange> changes, UnaryOperator<Map<String, String>> result) {
    /** Returns an update that replaces all settings. */
    public static ConfigUpdate replacement(Supplier<Map<String, String>> settings) {
        return new ConfigUpdate(null, current -> settings.get());
    }
}
