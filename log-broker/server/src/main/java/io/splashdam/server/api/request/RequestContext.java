package io.splashdam.server.api.request;

import io.splashdam.broker.access.Permissions;
import io.splashdam.server.net.Turns;

/**
 * The client that sent a request, and the request's version.
 *
 * @param version the version of the request and its response
 * @param clientId the client's {@code client.id}; may be empty
 * @param host the client's address in Java's format, such as {@code /127.0.0.1}
 * @param turns runs long work on the event loop without delaying other clients
 * @param connection identifies the connection
 */
public record RequestContext(
        short version,
        String clientId,
        String host,
        Permissions permissions,
        RequestThrottle throttle,
        Turns turns,
        Object connection) {}
