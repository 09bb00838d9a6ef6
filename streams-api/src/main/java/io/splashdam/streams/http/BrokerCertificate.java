package io.splashdam.streams.http;

import io.splashdam.broker.access.HttpUsers;
import java.security.SecureRandom;
import java.util.Objects;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** Lets the JDK's HTTPS server take each engine from the embedded broker, so that it follows renewed certificates. Thread-safe. */
final class BrokerCertificate extends SSLContextSpi {
    private final HttpUsers users;

    private BrokerCertificate(HttpUsers users) {
        this.users = users;
    }

    /** Returns a context that only creates engines, or null if the broker has no certificate. */
    static @Nullable SSLContext of(HttpUsers users) {
        return users.newServerEngine() == null ? null : new SSLContext(new BrokerCertificate(users), null, "TLS") {};
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return Objects.requireNonNull(users.newServerEngine());
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        return engineCreateSSLEngine();
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
        return engineCreateSSLEngine().getSSLParameters();
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
        throw new UnsupportedOperationException();
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        throw new UnsupportedOperationException();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        throw new UnsupportedOperationException();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        throw new UnsupportedOperationException();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        throw new UnsupportedOperationException();
    }
}
