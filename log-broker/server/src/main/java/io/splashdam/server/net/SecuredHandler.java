package io.splashdam.server.net;

import io.netty.handler.ssl.SslContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Processes the requests of a listener whose clients must complete a TLS handshake, a login, or both. Until the handler calls
 * {@link Connection#loggedIn}, the listener applies the {@link LoginLimits} to a connection.
 */
public interface SecuredHandler extends FrameHandler {
    /**
     * Holds the limits of connections that have not logged in.
     *
     * @param timeoutMs {@code connection.login.timeout.ms}
     * @param maxConnections {@code max.pending.logins}
     * @param maxFrameBytes {@code sasl.server.max.receive.size}
     */
    record LoginLimits(int timeoutMs, int maxConnections, int maxFrameBytes) {}

    /** Returns the limits. Called once, before the port is bound. */
    LoginLimits loginLimits();

    /** Returns the context for a new connection, or null if the listener does not use TLS. */
    @Nullable
    SslContext tlsContext();

    /** Called when the TLS handshake has succeeded, before the first frame. */
    void onHandshake(Connection connection, SSLSession session);

    /** Called when the TLS handshake has failed. The connection is being closed. */
    void onHandshakeFailed(Connection connection, SSLException cause);
}
