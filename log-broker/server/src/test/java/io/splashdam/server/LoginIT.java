package io.splashdam.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.server.net.Leaks;
import io.splashdam.server.wire.SupportedApis;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jose4j.jwk.JsonWebKeySet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Misuses SASL with a raw client. Requests are not encrypted here; {@link TlsIT} covers that. */
@Timeout(120)
class LoginIT {
    private static final String ALICE = "\0alice\0" + SecuredBroker.PASSWORD;
    private static final String BOB = "\0bob\0" + SecuredBroker.PASSWORD;

    private final List<RawClient> clients = new ArrayList<>();

    private SecuredBroker secured;

    @BeforeEach
    void prepare(@TempDir Path directory) throws Exception {
        secured = new SecuredBroker(directory);
    }

    @AfterEach
    void close() {
        clients.forEach(RawClient::close);
        secured.close();
    }

    @AfterAll
    static void noBufferHasLeaked() {
        Leaks.assertNone();
    }

    @Test
    void noOtherApiIsServedBeforeOrDuringTheLogin() throws Exception {
        start();
        for (short key : SupportedApis.ALL.keys()) {
            ApiMessageType type = ApiMessageType.fromApiKey(key);
            ApiMessage request = type.newRequest();
            if (type != ApiMessageType.API_VERSIONS && type != ApiMessageType.SASL_HANDSHAKE) {
                assertThat(connect()
                                .send(request, type.highestSupportedVersion(false))
                                .isClosedByBroker())
                        .as(type.name)
                        .isTrue();
            }
            if (type != ApiMessageType.SASL_AUTHENTICATE) {
                assertThat(handshake(connect(), "PLAIN")
                                .send(request, type.highestSupportedVersion(false))
                                .isClosedByBroker())
                        .as(type.name)
                        .isTrue();
            }
        }
    }

    @Test
    void requestBehindAFailedLoginIsNotExecuted() throws Exception {
        start("connection.failed.authentication.delay.ms=100");
        var create = new CreateTopicsRequestData();
        create.topics()
                .add(new CreateTopicsRequestData.CreatableTopic()
                        .setName("smuggled")
                        .setNumPartitions(1)
                        .setReplicationFactor((short) 1));
        RawClient client =
                handshake(connect(), "PLAIN").send(message("\0alice\0wrong"), 1).send(create, 5);

        assertThat(client.receive(SaslAuthenticateResponseData.class, 1, 1).errorCode())
                .isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED.code());
        assertThat(client.isClosedByBroker()).isTrue();
        assertThat(secured.broker().image().topic("smuggled")).isNull();
        assertThat(secured.broker().audit().refusalCount()).isOne();
    }

    @Test
    void plainRejectsWrongCredentialsAlike() throws Exception {
        start(
                "listener.name.secure.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_bob=\"fixed\";");
        assertServed(login("PLAIN", "alice" + ALICE));
        assertServed(login("PLAIN", "\0bob\0fixed"));
        for (String wrong : List.of("\0alice\0wrong", "\0alice\0", "\0nobody\0x", "\0\0x", BOB)) {
            assertThat(rejection(connect(), "PLAIN", wrong))
                    .isEqualTo("Authentication failed: invalid user name or password");
        }
        assertThat(rejection(connect(), "PLAIN", "bob" + ALICE)).contains("authorization id");
        assertThat(rejection(connect(), "PLAIN", ALICE + "\0")).contains("not valid");
    }

    /** A remembered password is accepted without the verifiers, so their refusal tells a client that its guess was wrong. */
    @Test
    void guessIsAuditedEvenIfItCannotBeVerified() throws Exception {
        start();
        login("PLAIN", ALICE);
        secured.broker().authentication().close();

        assertServed(login("PLAIN", ALICE));
        assertThat(handshake(connect(), "PLAIN")
                        .send(message("\0alice\0guess"), 1)
                        .isClosedByBroker())
                .isTrue();
        assertThat(secured.broker()
                        .client()
                        .readersOf("app")
                        .check(new HttpUsers.Login("alice", "guess"), InetAddress.getLoopbackAddress()))
                .isEqualTo(HttpUsers.Verdict.UNAVAILABLE);
        assertThat(secured.broker().audit().refusalCount()).isEqualTo(2);
    }

    @Test
    void unsupportedMechanismsNameTheAlternatives() throws Exception {
        start();
        var response = connect()
                .ask(new SaslHandshakeRequestData().setMechanism("GSSAPI"), 1, SaslHandshakeResponseData.class);

        assertThat(response.errorCode()).isEqualTo(ErrorCode.UNSUPPORTED_SASL_MECHANISM.code());
        assertThat(response.mechanisms()).contains("SCRAM-SHA-256", "OAUTHBEARER");
        assertThat(rejection(connect(), "SCRAM-SHA-256", "n,,n=id,r=abc,tokenauth=true"))
                .contains("delegation tokens", "OAUTHBEARER");
    }

    @Test
    void sessionEndsUnlessTheSameUserAuthenticatesAgain() throws Exception {
        start("listener.name.secure.plain.connections.max.reauth.ms=1h");
        RawClient renewed = login("PLAIN", ALICE);
        RawClient expired = login("PLAIN", ALICE);
        RawClient changed = login("PLAIN", ALICE);
        secured.clockOffsetMs.set(3_600_000);

        assertThat(authenticate(renewed, "PLAIN", ALICE).sessionLifetimeMs()).isEqualTo(3_600_000);
        assertServed(renewed);
        assertThat(expired.send(new MetadataRequestData(), 9).isClosedByBroker())
                .isTrue();
        assertThat(rejection(changed, "PLAIN", BOB)).contains("cannot change its user");
    }

    @Test
    void newPasswordOrDeletionClosesOnlyThatUsersConnections() throws Exception {
        start();
        RawClient alice = login("PLAIN", ALICE);
        RawClient bob = login("PLAIN", BOB);

        secured.setPassword("alice", "pässword");
        assertThat(alice.isClosedByBroker()).isTrue();
        assertServed(bob);
        assertThat(rejection(connect(), "PLAIN", ALICE)).contains("invalid");
        assertServed(login("PLAIN", "\0alice\0pässword"));

        secured.broker()
                .controller()
                .security()
                .deleteCredential("bob", ScramMechanism.SHA_256)
                .join();
        assertThat(bob.isClosedByBroker()).isTrue();
    }

    /** Each poll takes only one step of the login. Iceberg's sink reads its control topic in this way. */
    @Test
    @Tag("soak")
    void consumerThatPollsRarelyLogsIn() throws Exception {
        secured.start("SASL_SSL");
        var settings = secured.client("SCRAM-SHA-256");
        settings.put("socket.connection.setup.timeout.ms", 120_000);
        settings.put("socket.connection.setup.timeout.max.ms", 120_000);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("control", 0)));
            await().pollInSameThread()
                    .pollInterval(Duration.ofSeconds(5))
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> {
                        consumer.poll(Duration.ZERO);
                        return consumer.metrics().values().stream()
                                .anyMatch(metric -> metric.metricName().name().equals("successful-authentication-total")
                                        && (double) metric.metricValue() > 0);
                    });
        }
    }

    @Test
    void stalledConnectionsHoldLittleMemoryAndDoNotLockOutOthers() throws Exception {
        start("max.pending.logins=20", "connection.login.timeout.ms=1h");
        RawClient before = login("PLAIN", ALICE);
        assertThat(connect().sendPartOfAFrame(524_289, 0).isClosedByBroker()).isTrue();
        RawClient oldest = handshake(connect(), "PLAIN");
        for (int i = 0; i < 100; i++) {
            handshake(connect(), "PLAIN").sendPartOfAFrame(i < 50 ? 524_288 : 16_000, 0);
            assertThat(HeldBytes.of(secured.listener())).isLessThan(5 << 20);
        }

        assertThat(oldest.isClosedByBroker()).isTrue();
        assertServed(before);
        assertServed(login("PLAIN", BOB));
        clients.forEach(RawClient::close);
        await().until(() -> HeldBytes.of(secured.listener()) == 0);
    }

    @Test
    void hugeDeclaredSizesAndRepeatedRequestsCloseTheConnection() throws Exception {
        start();
        for (String hex : List.of(
                "",
                "0024000100000001ffff7fffffff",
                "0024000200000001ffffffffffff07",
                "0024000200000001ffff0001ffffffff07")) {
            assertThat(handshake(connect(), "PLAIN")
                            .sendFrame(HexFormat.of().parseHex(hex))
                            .isClosedByBroker())
                    .isTrue();
        }
        RawClient client = connect();
        for (int i = 0; i < 4; i++) {
            client.ask(new ApiVersionsRequestData(), 0, ApiVersionsResponseData.class);
        }
        assertThat(client.send(new ApiVersionsRequestData(), 0).isClosedByBroker())
                .isTrue();
    }

    @Test
    void onlyTokensOfTheIssuerForThisAudienceAreAccepted() throws Exception {
        start();
        String claims = secured.token().split("\\.", -1)[1];
        List<String> invalid = new ArrayList<>(List.of(
                header("none") + "." + claims + ".",
                header("HS256") + "." + claims + ".AAAA",
                header("ES256") + "." + claims + "." + "A".repeat(86),
                "a.b.c",
                SecuredBroker.token(SecuredBroker.signingKey("first"), any -> {}),
                SecuredBroker.token(SecuredBroker.signingKey("other"), any -> {})));
        for (String claim : List.of("iss", "aud", "exp", "sub")) {
            invalid.add(SecuredBroker.token(secured.signingKey, all -> all.unsetClaim(claim)));
        }
        for (var claim : Map.of("iss", "other", "aud", "other", "exp", 1, "nbf", 99_999_999_999L, "sub", 1)
                .entrySet()) {
            invalid.add(SecuredBroker.token(secured.signingKey, all -> all.setClaim(claim.getKey(), claim.getValue())));
        }
        for (String token : invalid) {
            assertThat(rejection(connect(), "OAUTHBEARER", bearer(token))).doesNotContain(token);
        }
        assertThat(rejection(connect(), "OAUTHBEARER", bearer(secured.token()).replace("n,,", "n,a=bob,")))
                .contains("authorization id");
    }

    @Test
    void newSigningKeyIsReadAndTheSessionEndsWithTheToken() throws Exception {
        HttpServer issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            Files.copy(secured.file("jwks.json"), exchange.getResponseBody());
            exchange.close();
        });
        issuer.start();
        try {
            start("sasl.oauthbearer.jwks.endpoint.url=http://localhost:"
                    + issuer.getAddress().getPort());
            var next = SecuredBroker.signingKey("next");
            secured.write("jwks.json", new JsonWebKeySet(next).toJson());
            RawClient client = login("OAUTHBEARER", bearer(SecuredBroker.token(next, any -> {})));

            assertServed(client);
            assertThat(rejection(connect(), "OAUTHBEARER", bearer(secured.token())))
                    .contains("not signed with a key");
            secured.clockOffsetMs.set(7_200_000);
            assertThat(client.send(new MetadataRequestData(), 9).isClosedByBroker())
                    .isTrue();
        } finally {
            issuer.stop(0);
        }
    }

    @Test
    void brokerDoesNotListenWithoutTheSigningKeys() throws Exception {
        secured.write("jwks.json", "<html>");
        assertThatThrownBy(this::start).hasMessageStartingWith("sasl.oauthbearer.jwks.endpoint.url=");
    }

    private void start(String... settings) throws IOException {
        secured.start("SASL_PLAINTEXT", settings);
    }

    private RawClient connect() {
        var client = new RawClient(secured.bootstrap());
        clients.add(client);
        return client;
    }

    private RawClient login(String mechanism, String message) {
        RawClient client = connect();
        assertThat(authenticate(client, mechanism, message).errorCode()).isZero();
        return client;
    }

    private static String rejection(RawClient client, String mechanism, String message) {
        var response = authenticate(client, mechanism, message);
        assertThat(response.errorCode()).as(message).isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED.code());
        assertThat(client.isClosedByBroker()).isTrue();
        return response.errorMessage();
    }

    private static SaslAuthenticateResponseData authenticate(RawClient client, String mechanism, String message) {
        return handshake(client, mechanism).ask(message(message), 2, SaslAuthenticateResponseData.class);
    }

    private static RawClient handshake(RawClient client, String mechanism) {
        assertThat(client.ask(
                                new SaslHandshakeRequestData().setMechanism(mechanism),
                                1,
                                SaslHandshakeResponseData.class)
                        .errorCode())
                .isZero();
        return client;
    }

    private static void assertServed(RawClient client) {
        assertThat(client.ask(new MetadataRequestData(), 9, MetadataResponseData.class)
                        .brokers())
                .hasSize(1);
    }

    private static SaslAuthenticateRequestData message(String text) {
        return new SaslAuthenticateRequestData().setAuthBytes(text.getBytes(UTF_8));
    }

    private static String bearer(String token) {
        return "n,,\1auth=Bearer " + token + "\1\1";
    }

    private static String header(String algorithm) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(("{\"alg\":\"" + algorithm + "\",\"kid\":\"first\"}").getBytes(UTF_8));
    }
}
