package io.splashdam.broker.config.security;

import io.splashdam.broker.config.setting.Secret;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the {@code sasl.*} settings of a listener.
 *
 * @param sessionMs {@code connections.max.reauth.ms} for each enabled mechanism; 0 means no limit
 * @param fixedUsers the passwords of the users that the JAAS entry of PLAIN defines
 * @param oauth null unless OAUTHBEARER is enabled
 * @param failureDelayMs {@code connection.failed.authentication.delay.ms}
 */
public record SaslConfig(
        Map<String, Long> sessionMs,
        Map<String, Secret> fixedUsers,
        @Nullable OAuthConfig oauth,
        int failureDelayMs) {
    /** The mechanism that sends a password (RFC 4616). */
    public static final String PLAIN = "PLAIN";

    /** The mechanism that sends a token (RFC 7628). */
    public static final String OAUTHBEARER = "OAUTHBEARER";

    /** The advice for users of Kerberos. */
    public static final String NO_GSSAPI =
            "GSSAPI (Kerberos) is not supported; use OAUTHBEARER with your identity provider, SCRAM, or client certificates";

    /** The advice for users of delegation tokens. */
    public static final String NO_DELEGATION_TOKENS =
            "delegation tokens are not supported; use OAUTHBEARER, or give each job a SCRAM user (splashdam users --add)";

    static final List<String> SUPPORTED = List.of("SCRAM-SHA-256", "SCRAM-SHA-512", PLAIN, OAUTHBEARER);

    private static final String USER_PREFIX = "user_";

    /**
     * Evaluates the settings of a listener.
     *
     * @param isPrivate whether the listener uses TLS or the loopback interface
     */
    static SaslConfig of(ListenerScope scope, boolean isPrivate) {
        List<String> mechanisms = scope.list(AuthenticationSettings.MECHANISMS);
        if (mechanisms.isEmpty() || !SUPPORTED.containsAll(mechanisms)) {
            throw scope.invalid(
                    AuthenticationSettings.MECHANISMS,
                    mechanisms.contains("GSSAPI") ? NO_GSSAPI : "expected some of " + String.join(", ", SUPPORTED));
        }
        if (!isPrivate
                && !scope.bool(AuthenticationSettings.ALLOW_UNENCRYPTED)
                && (mechanisms.contains(PLAIN) || mechanisms.contains(OAUTHBEARER))) {
            throw scope.invalid(
                    AuthenticationSettings.MECHANISMS,
                    "the listener " + scope.listener()
                            + " would receive passwords or tokens without encryption; use SASL_SSL or SCRAM, or set sasl.allow.unencrypted=true");
        }
        Map<String, Long> sessionMs = new LinkedHashMap<>();
        Map<String, Secret> users = new HashMap<>();
        for (String mechanism : mechanisms) {
            sessionMs.put(mechanism, scope.with(mechanism).int64(AuthenticationSettings.MAX_REAUTH_MS));
            JaasOptions.of(scope.with(mechanism)).forEach((name, value) -> {
                if (mechanism.equals(PLAIN) && name.startsWith(USER_PREFIX)) {
                    users.put(name.substring(USER_PREFIX.length()), new Secret(value));
                }
            });
        }
        return new SaslConfig(
                Collections.unmodifiableMap(sessionMs),
                Map.copyOf(users),
                mechanisms.contains(OAUTHBEARER) ? OAuthConfig.of(scope.with(OAUTHBEARER)) : null,
                scope.int32(AuthenticationSettings.FAILURE_DELAY_MS));
    }

    /** Returns {@code sasl.enabled.mechanisms}. */
    public List<String> mechanisms() {
        return List.copyOf(sessionMs.keySet());
    }
}
