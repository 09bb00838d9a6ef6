package io.splashdam.server.sasl;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Represents the server's side of one SASL authentication. */
public interface ServerExchange {
    /** Processes the next message of the client. Fails if the server cannot decide now, for example under overload. */
    CompletableFuture<Step> evaluate(String message);

    /** Says how an exchange continues. */
    sealed interface Step {}

    /** The client must answer this message. */
    record Challenge(String message) implements Step {}

    /**
     * The client has proved its identity.
     *
     * @param message the last message for the client; may be empty
     * @param expiryMs the wall-clock time at which the proof expires, or {@link #NEVER}
     * @param isCurrent returns false once the user has been deleted or has another password
     */
    record Accepted(String user, String message, long expiryMs, BooleanSupplier isCurrent) implements Step {
        /** The expiry of a password. */
        public static final long NEVER = Long.MAX_VALUE;
    }

    /**
     * The authentication has failed.
     *
     * @param user the name that the client claims, or empty
     * @param reason for the client and the audit log; it contains no part of the client's message
     */
    record Rejected(String user, String reason) implements Step {
        static final Rejected MALFORMED = new Rejected("", "the message is not valid for this mechanism");

        static Rejected wrongCredentials(String user) {
            return new Rejected(user, "invalid user name or password");
        }

        static Rejected otherIdentity(String user) {
            return new Rejected(user, "the authorization id differs from the user name");
        }
    }
}
