package io.splashdam.broker.config.security;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Secret;
import io.splashdam.broker.config.setting.Setting;
import io.splashdam.broker.config.setting.Settings;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Reads settings as they apply to one listener: the value with the longest prefix takes precedence.
 *
 * @param mechanism the SASL mechanism, or empty for settings that do not depend on it
 */
public record ListenerScope(Settings settings, String listener, String mechanism) {
    ListenerScope with(String otherMechanism) {
        return new ListenerScope(settings, listener, otherMechanism);
    }

    /** Returns the setting with the whole prefix of this scope. */
    public Setting prefixed(Setting setting) {
        String scope = mechanism.isEmpty() ? listener : listener + "." + mechanism;
        return setting.named(
                AuthenticationSettings.LISTENER_PREFIX + scope.toLowerCase(Locale.ROOT) + "." + setting.name());
    }

    /** Returns the setting under the name that is in effect. */
    Setting effective(Setting setting) {
        if (settings.isGiven(prefixed(setting))) {
            return prefixed(setting);
        }
        return mechanism.isEmpty() ? setting : with("").effective(setting);
    }

    /** Returns the value, which is empty if it is not set. */
    public String text(Setting setting) {
        return Objects.requireNonNullElse(settings.text(effective(setting)), "");
    }

    public List<String> list(Setting setting) {
        return Settings.elements(text(setting));
    }

    int int32(Setting setting) {
        return settings.int32(effective(setting));
    }

    long int64(Setting setting) {
        return settings.int64(effective(setting));
    }

    boolean bool(Setting setting) {
        return settings.bool(effective(setting));
    }

    public ConfigException invalid(Setting setting, String remedy) {
        return new ConfigException(
                effective(setting).name(),
                setting.isSensitive() ? Secret.HIDDEN : Secret.shownUrl(text(setting)),
                remedy);
    }
}
