package io.splashdam.worker;

import io.splashdam.broker.access.HttpClients;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.console.Page;
import jakarta.ws.rs.container.ContainerRequestContext;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.glassfish.jersey.server.CloseableService;
import org.jspecify.annotations.Nullable;

/** Applies the limits of all HTTP ports to Jetty, which has none for connections and bodies. Thread-safe. */
final class RestLimits implements Connection.Listener {
    /** Fewer than Jetty has threads, because a slow sender blocks one. */
    private static final int MAX_CONNECTIONS = 128;

    /** Parsed JSON can take twenty times as much memory as its text. */
    private static final int MAX_BODY_BYTES =
            (int) Math.min(64 << 20, Math.max(1 << 20, Runtime.getRuntime().maxMemory() / 256));

    private final HttpClients clients = new HttpClients(MAX_CONNECTIONS, 2L * MAX_BODY_BYTES);
    private final Map<String, HttpClients.Connection> byId = new ConcurrentHashMap<>();

    /** With TLS, a socket has two of Jetty's connections, of which only the one for HTTP counts. */
    @Override
    public void onOpened(Connection connection) {
        EndPoint socket = connection.getEndPoint();
        if (connection instanceof ConnectionMetaData http
                && socket.getRemoteSocketAddress() instanceof InetSocketAddress peer) {
            byId.put(http.getId(), clients.open(peer.getAddress(), socket::close));
            if (!socket.isOpen()) {
                onClosed(connection);
            }
        }
    }

    @Override
    public void onClosed(Connection connection) {
        if (connection instanceof ConnectionMetaData http) {
            Optional.ofNullable(byId.remove(http.getId())).ifPresent(HttpClients.Connection::onClosed);
        }
    }

    /**
     * Receives the body of a request before Connect parses it. Returns null if the request may go on.
     *
     * @param atEnd receives what must be closed after the request
     */
    HttpGuard.@Nullable Refusal receive(ContainerRequestContext request, String connectionId, CloseableService atEnd) {
        HttpClients.Connection client = byId.get(connectionId);
        var busy = new HttpGuard.Refusal(Page.UNAVAILABLE, "Too many large requests are waiting; try again");
        if (client == null) {
            return busy;
        }
        client.identify(request.getHeaderString("Authorization"));
        atEnd.add(client::onFinished);
        var body = new ByteArrayOutputStream();
        byte[] part = new byte[8 << 10];
        try {
            InputStream in = request.getEntityStream();
            for (int count = in.read(part); count >= 0; count = in.read(part)) {
                body.write(part, 0, count);
                if (body.size() > MAX_BODY_BYTES) {
                    return new HttpGuard.Refusal(
                            Page.TOO_LARGE,
                            "The request has more than " + MAX_BODY_BYTES + " bytes; give the worker a larger heap");
                }
                if (!client.hold(body.size())) {
                    return busy;
                }
            }
        } catch (IOException closed) {
            return new HttpGuard.Refusal(Page.BAD_REQUEST, "The body of the request is incomplete");
        }
        client.onStarted();
        request.setEntityStream(new ByteArrayInputStream(body.toByteArray()));
        return null;
    }
}
