package io.splashdam.broker.access;

import io.splashdam.broker.limit.Owner;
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

    /** Returns the owner of the state that this client creates. Clients without a login are told apart by address. */
    public Owner owner() {
        return Owner.named(principal.equals(ANONYMOUS) ? principal + '@' + address.getHostAddress() : principal);
    }

    /** Returns the type of the principal. */
    public String type() {
        return principal.substring(0, principal.indexOf(':'));
    }

    /** Returns the name of the principal without its type. */
    public String user() {
        return principal.substring(principal.indexOf(':') + 1);
    }
}
