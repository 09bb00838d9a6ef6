package io.splashdam.broker.access;

import java.net.InetAddress;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Gives an HTTP endpoint the users, ACLs and certificate of a broker. Thread-safe. The defaults admit everyone. */
public interface HttpUsers {
    /** The users of a broker without logins and ACLs. */
    HttpUsers EVERYONE = new HttpUsers() {};

    /** Holds the credentials of a request. */
    record Login(String user, String password) {
        @Override
        public String toString() {
            return user;
        }
    }

    /** Lists the results of a check. */
    enum Verdict {
        ALLOWED,
        /** The login is missing or wrong. */
        UNKNOWN_USER,
        /** The login is valid, but the ACLs do not allow the operation. */
        DENIED,
        /** The login cannot be checked at present. */
        UNAVAILABLE
    }

    /** Returns whether some clients are refused. */
    default boolean isSecured() {
        return false;
    }

    /** Returns whether every request needs a login. ACLs alone may admit a client without one. */
    default boolean requiresLogin() {
        return isSecured();
    }

    /** Checks a login, which is null if the request has none, and the permission that the endpoint requires. May block for seconds. */
    default Verdict check(@Nullable Login login, InetAddress peer) {
        return Verdict.ALLOWED;
    }

    /** Returns an engine with the broker's current certificate, or null if there is none. */
    default @Nullable SSLEngine newServerEngine() {
        return null;
    }
}
