package io.splashdam.broker.access;

import java.net.InetAddress;

/**
 * Identifies the client of a request.
 *
 * @param principal the type and the name, such as {@code User:alice}
 * @param listener the name of the listener that the client is connected to
 */
public record Caller(String principal, InetAddress address, String listener) {
    /** The principal of clients that have not logged in. */
    public static final String ANONYMOUS = "User:ANONYMOUS";

    /** Returns the type of the principal. */
    public String type() {
        return principal.substring(0, principal.indexOf(':'));
    }

    /** Returns the name of the principal without its type. */
    public String user() {
        return principal.substring(principal.indexOf(':') + 1);
    }
}
