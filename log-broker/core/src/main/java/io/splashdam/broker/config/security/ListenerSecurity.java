package io.splashdam.broker.config.security;

import io.splashdam.broker.config.setting.Endpoint;
import org.jspecify.annotations.Nullable;

/**
 * Says how a listener with TLS or SASL protects its connections.
 *
 * @param tls null without TLS
 * @param sasl null without SASL
 * @param loginTimeoutMs {@code connection.login.timeout.ms}
 * @param maxPendingLogins {@code max.pending.logins}
 * @param maxLoginBytes {@code sasl.server.max.receive.size}
 */
public record ListenerSecurity(
        String name,
        @Nullable TlsConfig tls,
        PrincipalRules principalRules,
        @Nullable SaslConfig sasl,
        int loginTimeoutMs,
        int maxPendingLogins,
        int maxLoginBytes) {
    public static ListenerSecurity of(ListenerScope scope, SecurityProtocol protocol, String host) {
        return new ListenerSecurity(
                scope.listener(),
                protocol.hasTls() ? TlsConfig.of(scope, protocol, true) : null,
                new PrincipalRules(scope),
                protocol.hasSasl() ? SaslConfig.of(scope, protocol.hasTls() || Endpoint.isLoopback(host)) : null,
                scope.int32(AuthenticationSettings.LOGIN_TIMEOUT_MS),
                scope.int32(AuthenticationSettings.MAX_PENDING_LOGINS),
                scope.int32(AuthenticationSettings.MAX_RECEIVE_BYTES));
    }
}
