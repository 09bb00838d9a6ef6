package io.splashdam.server.login;

import io.netty.handler.ssl.SslContext;
import io.splashdam.broker.config.security.ListenerSecurity;
import io.splashdam.server.net.Connection;
import io.splashdam.server.net.Frame;
import io.splashdam.server.net.FrameHandler;
import io.splashdam.server.net.SecuredHandler;
import io.splashdam.server.tls.ReloadingTls;
import io.splashdam.server.tls.TlsFailures;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** Passes the requests of a listener to its APIs only after their connection has authenticated. Thread-safe. */
final class LoginGate implements SecuredHandler {
    private static final String TLS = "TLS";

    private final ListenerSecurity security;
    private final @Nullable ReloadingTls tls;
    private final SaslSession.@Nullable Context sasl;
    private final LoginAudit audit;
    private final FrameHandler apis;
    private final Map<Connection, SaslSession> sessions = new ConcurrentHashMap<>();

    LoginGate(
            ListenerSecurity security,
            @Nullable ReloadingTls tls,
            SaslSession.@Nullable Context sasl,
            LoginAudit audit,
            FrameHandler apis) {
        this.security = security;
        this.tls = tls;
        this.sasl = sasl;
        this.audit = audit;
        this.apis = apis;
    }

    @Override
    public LoginLimits loginLimits() {
        return new LoginLimits(security.loginTimeoutMs(), security.maxPendingLogins(), security.maxLoginBytes());
    }

    @Override
    public @Nullable SslContext tlsContext() {
        return tls == null ? null : tls.current().server();
    }

    @Override
    public void onOpen(Connection connection) {
        if (sasl != null) {
            sessions.put(connection, new SaslSession(connection, sasl));
        }
        apis.onOpen(connection);
    }

    @Override
    public void onHandshake(Connection connection, SSLSession session) {
        if (sasl != null || !connection.isAwaitingLogin()) {
            return;
        }
        try {
            String subject = session.getPeerPrincipal().getName();
            String user = security.principalRules().userOf(subject);
            if (user == null || user.isEmpty()) {
                String reason = "ssl.principal.mapping.rules yields no user for the certificate";
                audit.failed(connection, TLS, subject, reason);
                connection.close(reason);
                return;
            }
            connection.loggedIn("User:" + user);
        } catch (SSLPeerUnverifiedException withoutCertificate) {
            // The handshake would have failed if a certificate were required.
            connection.loggedIn(Connection.ANONYMOUS);
        }
        audit.succeeded();
    }

    @Override
    public void onHandshakeFailed(Connection connection, SSLException cause) {
        audit.failed(connection, TLS, "", TlsFailures.reasonOf(cause));
    }

    @Override
    public void onFrame(Connection connection, Frame frame) {
        boolean isAdmitted = false;
        try {
            isAdmitted = sasl == null
                    ? !connection.isAwaitingLogin()
                    : Objects.requireNonNull(sessions.get(connection)).admit(frame);
        } finally {
            if (!isAdmitted) {
                frame.release();
            }
        }
        if (isAdmitted) {
            apis.onFrame(connection, frame);
        }
    }

    @Override
    public void onClose(Connection connection) {
        sessions.remove(connection);
        apis.onClose(connection);
    }

    /** Closes the connections of users who have been deleted or have another password. */
    void onUsersChanged() {
        sessions.forEach((connection, session) -> connection.execute(session::endIfRevoked));
    }
}
