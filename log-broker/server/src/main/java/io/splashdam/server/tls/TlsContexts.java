package io.splashdam.server.tls;

import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.splashdam.broker.config.security.TlsConfig;
import io.splashdam.broker.config.setting.ConfigException;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Creates the TLS connections of one listener with one version of its keys, as server and as client. Immutable. */
public final class TlsContexts {
    private static final List<String> DEFAULT_CIPHER_SUITES = List.of(
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

    /** Clients fill the cache before they log in. Their connections last long, so few sessions are resumed. */
    private static final int MAX_CACHED_SESSIONS = 1_000;

    private static final char[] NO_PASSWORD = {};

    private final TlsConfig config;
    private final List<Identity> identities;
    private final SSLContext jdk;
    private final SslContext client;
    private final @Nullable SslContext server;

    /**
     * Builds the contexts.
     *
     * @param trusted empty for the authorities of the JVM
     */
    TlsContexts(TlsConfig config, List<Identity> identities, List<X509Certificate> trusted)
            throws GeneralSecurityException, IOException {
        this.config = config;
        this.identities = identities;
        KeyManagerFactory keys = keyManagers(identities);
        TrustManagerFactory trust = trustManagers(trusted);
        jdk = SSLContext.getInstance("TLS");
        jdk.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        if (!List.of(jdk.getSupportedSSLParameters().getCipherSuites()).containsAll(config.cipherSuites())) {
            throw new ConfigException(
                    "ssl.cipher.suites",
                    String.join(",", config.cipherSuites()),
                    "expected names that this JDK supports, such as TLS_AES_128_GCM_SHA256");
        }
        client = build(SslContextBuilder.forClient()
                .keyManager(keys)
                .trustManager(trust)
                .endpointIdentificationAlgorithm(hostCheck()));
        ClientAuth clientAuth = switch (config.clientCertificate()) {
            case NONE -> ClientAuth.NONE;
            case REQUESTED -> ClientAuth.OPTIONAL;
            case REQUIRED -> ClientAuth.REQUIRE;
        };
        server = identities.isEmpty()
                ? null
                : build(SslContextBuilder.forServer(keys).trustManager(trust).clientAuth(clientAuth));
    }

    private static KeyManagerFactory keyManagers(List<Identity> identities)
            throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        for (Identity identity : identities) {
            store.setKeyEntry(
                    String.valueOf(store.size()),
                    identity.key(),
                    NO_PASSWORD,
                    identity.chain().toArray(X509Certificate[]::new));
        }
        var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, NO_PASSWORD);
        return factory;
    }

    private static TrustManagerFactory trustManagers(List<X509Certificate> trusted)
            throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        for (X509Certificate certificate : trusted) {
            store.setCertificateEntry(String.valueOf(store.size()), certificate);
        }
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trusted.isEmpty() ? null : store);
        return factory;
    }

    /** The store only exists in memory. PKCS12 would spend time on encrypting its keys. */
    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    private SslContext build(SslContextBuilder builder) throws SSLException {
        // With the provider OPENSSL, the garbage collector frees a replaced context after its last connection.
        return builder.sslProvider(isNative() ? SslProvider.OPENSSL : SslProvider.JDK)
                .protocols(config.protocols())
                .ciphers(cipherSuites(), SupportedCipherSuiteFilter.INSTANCE)
                .sessionCacheSize(MAX_CACHED_SESSIONS)
                .build();
    }

    /** BoringSSL cannot restrict the cipher suites of TLS 1.3, and Netty passes only RSA and EC keys to it. */
    private boolean isNative() {
        return config.cipherSuites().isEmpty()
                && OpenSsl.isAvailable()
                && identities.stream()
                        .allMatch(identity ->
                                Set.of("RSA", "EC").contains(identity.key().getAlgorithm()));
    }

    private List<String> cipherSuites() {
        return config.cipherSuites().isEmpty() ? DEFAULT_CIPHER_SUITES : config.cipherSuites();
    }

    private @Nullable String hostCheck() {
        return config.verifiesHost() ? "HTTPS" : null;
    }

    String provider() {
        return isNative() ? OpenSsl.versionString() : "JDK";
    }

    List<Identity> identities() {
        return identities;
    }

    /** Returns the time at which the first of this node's certificates expires, or nothing if it has none. */
    public Optional<Instant> expiry() {
        return identities.stream().map(Identity::expiry).min(Comparator.naturalOrder());
    }

    /** Returns the context for accepted connections. */
    public SslContext server() {
        return Objects.requireNonNull(server, "Expected a key store for a listener that is opened, but there is none");
    }

    /** Returns Netty's context for connections to other nodes. */
    public SslContext client() {
        return client;
    }

    /** Returns an engine of the JDK for an accepted connection. It does not ask for a client certificate. */
    public SSLEngine serverEngine() {
        SSLEngine engine = jdk.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setSSLParameters(parameters(null));
        return engine;
    }

    /** Returns an engine of the JDK for a connection to another node. */
    public SSLEngine clientEngine(String host, int port) {
        SSLEngine engine = jdk.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        engine.setSSLParameters(parameters(hostCheck()));
        return engine;
    }

    /** Returns a socket that encrypts a connection to another node. The handshake takes place at its first use. */
    public Socket clientSocket(Socket connected, String host) throws IOException {
        var socket = (SSLSocket) jdk.getSocketFactory().createSocket(connected, host, connected.getPort(), true);
        socket.setSSLParameters(parameters(hostCheck()));
        return socket;
    }

    private SSLParameters parameters(@Nullable String hostCheck) {
        var parameters = new SSLParameters(
                cipherSuites().toArray(String[]::new), config.protocols().toArray(String[]::new));
        parameters.setEndpointIdentificationAlgorithm(hostCheck);
        return parameters;
    }
}
