package io.splashdam.broker.config;

import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Reads settings as they apply to one listener: the value with the longest prefix takes precedence.
 *
 * @param mechanism the SASL mechanism, or empty for settings that do not depend on it
 */
record ListenerScope(Settings settings, String listener, String mechanism) {
    ListenerScope with(String otherMechanism) {
        return new ListenerScope(settings, listener, otherMechanism);
    }

    /** Returns the setting with the whole prefix of this scope. */
    Setting prefixed(Setting setting) {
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
    String text(Setting setting) {
        return Objects.requireNonNullElse(settings.text(effective(setting)), "");
    }

    List<String> list(Setting setting) {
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

    ConfigException invalid(Setting setting, String remedy) {
        return new ConfigException(
                effective(setting).name(), setting.isSensitive() ? Secret.HIDDEN : text(setting), remedy);
    }
}
