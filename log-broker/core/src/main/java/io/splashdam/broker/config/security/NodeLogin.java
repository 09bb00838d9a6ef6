package io.splashdam.broker.config.security;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Secret;
import io.splashdam.broker.config.setting.Setting;
import java.util.Map;

/** Holds the credentials with which this node logs in to a SASL listener of other nodes. */
public record NodeLogin(String mechanism, String user, Secret password) {
    public static NodeLogin of(ListenerScope listener, Setting mechanismSetting) {
        String mechanism = listener.text(mechanismSetting);
        if (!SaslConfig.SUPPORTED.contains(mechanism) || mechanism.equals(SaslConfig.OAUTHBEARER)) {
            throw listener.invalid(
                    mechanismSetting,
                    "is not supported between nodes; use PLAIN, SCRAM-SHA-256, SCRAM-SHA-512, or an SSL listener with client certificates");
        }
        ListenerScope scope = listener.with(mechanism);
        Map<String, String> options = JaasOptions.of(scope);
        String user = options.getOrDefault("username", "");
        String password = options.getOrDefault("password", "");
        if (user.isEmpty() || password.isEmpty()) {
            throw new ConfigException(
                    scope.prefixed(AuthenticationSettings.JAAS).name(),
                    Secret.HIDDEN,
                    "this node logs in to others with " + mechanismSetting.name() + "=" + mechanism
                            + "; set the options username and password");
        }
        return new NodeLogin(mechanism, user, new Secret(password));
    }

    /** Returns {@code sasl.jaas.config} for a Kafka client with these credentials. It contains the password. */
    public String jaasEntry() {
        return JaasOptions.moduleOf(mechanism) + " required username=" + quoted(user) + " password="
                + quoted(password.value()) + ";";
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
