package io.splashdam.broker.access;

import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricSource;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Gives all endpoints of a broker the same users and the same certificate. Thread-safe. The defaults know neither. */
public interface Authentication extends MetricSource, AutoCloseable {
    /** The object of a broker without TLS and SASL, or without network code. */
    Authentication NONE = new Authentication() {};

    /** Returns whether any listener for clients requires a login. */
    default boolean requiresLogin() {
        return false;
    }

    /** Verifies the password of a SCRAM user without blocking. Fails if too many verifications are waiting. */
    default CompletableFuture<Boolean> verifyPassword(InetAddress from, String user, String password) {
        return CompletableFuture.completedFuture(false);
    }

    /** Returns whether any listener for clients uses TLS. */
    default boolean hasTls() {
        return false;
    }

    /** Returns an engine with the current certificate of the first listener with TLS, or null if there is none. */
    default @Nullable SSLEngine newServerEngine() {
        return null;
    }

    /** Replaces the users, and closes the connections of those who have been deleted or have another password. */
    default void updateUsers(SecurityImage image) {}

    @Override
    default void writeTo(MetricPage page) {}

    @Override
    default void close() {}

    /** Creates the implementation. Loaded with {@link ServiceLoader}, because this module has no network code. */
    interface Factory {
        /** Creates the object of one broker. */
        Authentication open(DynamicBrokerConfig config, AuditLog audit, InstantSource clock);
    }
}
