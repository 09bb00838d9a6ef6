package io.splashdam.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.ListenerFactory;
import io.splashdam.broker.cluster.security.Passwords;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.config.BrokerConfigSources;
import io.splashdam.broker.config.security.NodeLogin;
import io.splashdam.broker.config.setting.Secret;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.server.tls.CertificateAuthority;
import io.splashdam.server.tls.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;

/** A broker in this JVM with a certificate, an issuer of tokens, all mechanisms, and the users alice and bob. */
public final class SecuredBroker implements AutoCloseable {
    public static final String PASSWORD = "correct-horse";
    public static final List<String> HOSTS = List.of("localhost", "127.0.0.1");

    final CertificateAuthority authority = CertificateAuthority.create("CN=Test CA", days(-10), days(20_000));
    final PublicJsonWebKey signingKey = signingKey("first");
    final AtomicLong clockOffsetMs = new AtomicLong();
    private final Path directory;
    private Broker broker;
    private ListenerFactory.Listener listener;

    /** Writes ca.pem, node.pem, alice.pem and jwks.json. */
    public SecuredBroker(Path directory) throws Exception {
        this.directory = directory;
        write("ca.pem", authority.identity().certificatesPem());
        write("node.pem", issue("CN=node").pem());
        write("alice.pem", issue("CN=Alice,OU=People").pem());
        write("jwks.json", new JsonWebKeySet(signingKey).toJson());
    }

    /** Starts the broker with a listener called SECURE. Further settings have the form key=value. */
    public SecuredBroker start(String protocol, String... further) throws IOException {
        var sources = new BrokerConfigSources();
        Stream.of(
                        "listeners=SECURE://127.0.0.1:0",
                        "listener.security.protocol.map=SECURE:" + protocol,
                        "journal.bytes=8mb",
                        "group.initial.rebalance.delay.ms=0",
                        "connection.failed.authentication.delay.ms=0",
                        "ssl.keystore.type=PEM",
                        "ssl.keystore.location=" + file("node.pem"),
                        "ssl.truststore.type=PEM",
                        "ssl.truststore.location=" + file("ca.pem"),
                        "sasl.enabled.mechanisms=SCRAM-SHA-256,SCRAM-SHA-512,PLAIN,OAUTHBEARER",
                        "sasl.oauthbearer.jwks.endpoint.url="
                                + file("jwks.json").toUri(),
                        "sasl.oauthbearer.expected.issuer=issuer",
                        "sasl.oauthbearer.expected.audience=brokers")
                .forEach(sources::set);
        Stream.of(further).forEach(sources::set);
        broker = Broker.start(
                sources.load(),
                new FileDisk(file("data")),
                Broker.Threads.OWN,
                () -> Instant.now().plusMillis(clockOffsetMs.get()),
                new SecureRandom());
        if (protocol.startsWith("SASL")) {
            setPassword("alice", PASSWORD);
            setPassword("bob", PASSWORD);
        }
        listener = broker.listen("127.0.0.1", 0);
        broker.markReady();
        return this;
    }

    void setPassword(String user, String password) {
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            assertThat(broker.controller()
                            .security()
                            .setCredential(user, Passwords.salt(mechanism, password, new SecureRandom()))
                            .join()
                            .isDone())
                    .isTrue();
        }
    }

    Identity issue(String subject) throws GeneralSecurityException {
        return authority.issue(subject, HOSTS, days(-1), days(100));
    }

    static Instant days(int fromNow) {
        return Instant.now().plus(Duration.ofDays(fromNow));
    }

    static PublicJsonWebKey signingKey(String id) throws JoseException {
        PublicJsonWebKey key = EcJwkGenerator.generateJwk(EllipticCurves.P256);
        key.setKeyId(id);
        return key;
    }

    /** Returns a valid token of alice. */
    public String token() throws JoseException {
        return token(signingKey, claims -> {});
    }

    static String token(PublicJsonWebKey key, Consumer<JwtClaims> change) throws JoseException {
        var claims = new JwtClaims();
        claims.setSubject("alice");
        claims.setIssuer("issuer");
        claims.setAudience("brokers");
        claims.setExpirationTimeMinutesInTheFuture(60);
        change.accept(claims);
        var signature = new JsonWebSignature();
        signature.setPayload(claims.toJson());
        signature.setAlgorithmHeaderValue("ES256");
        signature.setKeyIdHeaderValue(key.getKeyId());
        signature.setKey(key.getPrivateKey());
        return signature.getCompactSerialization();
    }

    /** Returns the settings of a Java client of alice. The mechanism SSL stands for her certificate. */
    public Map<String, Object> client(String mechanism) throws Exception {
        Map<String, Object> config = new HashMap<>(Map.of(
                "bootstrap.servers",
                bootstrap(),
                "security.protocol",
                mechanism.equals("SSL") ? "SSL" : "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                file("ca.pem").toString()));
        config.putAll(
                switch (mechanism) {
                    case "SSL" ->
                        Map.of(
                                "ssl.keystore.type",
                                "PEM",
                                "ssl.keystore.key",
                                Files.readString(file("alice.pem")),
                                "ssl.keystore.certificate.chain",
                                Files.readString(file("alice.pem")));
                    case "OAUTHBEARER" ->
                        Map.of(
                                "sasl.mechanism",
                                mechanism,
                                "sasl.login.callback.handler.class",
                                SecuredRoundTrip.FixedToken.class.getName(),
                                "sasl.jaas.config",
                                "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required token=\""
                                        + token() + "\";");
                    default ->
                        Map.of(
                                "sasl.mechanism",
                                mechanism,
                                "sasl.jaas.config",
                                new NodeLogin(mechanism, "alice", new Secret(PASSWORD)).jaasEntry());
                });
        return config;
    }

    public Path file(String name) {
        return directory.resolve(name);
    }

    Path write(String name, String text) throws IOException {
        return Files.writeString(file(name), text);
    }

    public String bootstrap() {
        return "127.0.0.1:" + listener.port();
    }

    public Broker broker() {
        return broker;
    }

    ListenerFactory.Listener listener() {
        return listener;
    }

    @Override
    public void close() {
        if (broker != null) {
            broker.close();
        }
    }
}
