package io.splashdam.streams.http;

import static io.splashdam.broker.access.SecurityFixtures.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.server.tls.CertificateAuthority;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.errors.InvalidStateStoreException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The console and state queries obey the users, ACLs and certificate of the broker. */
@Timeout(120)
class SecuredHttpIT {
    @TempDir
    static Path directory;

    private static Splashdam splashdam;
    private static HttpClient http;
    private static LogClient remote;

    @BeforeAll
    static void start() throws Exception {
        var authority = CertificateAuthority.create(
                "CN=Test CA", Instant.EPOCH, Instant.now().plus(Duration.ofDays(100)));
        String pem = authority
                .issue(
                        "CN=node",
                        List.of("127.0.0.1"),
                        Instant.EPOCH,
                        authority.identity().expiry())
                .pem();
        Map<String, String> settings = SecurityFixtures.brokerSettings();
        settings.putAll(Map.of(
                "listeners",
                "SASL_SSL://127.0.0.1:0",
                "console.listener",
                "127.0.0.1:0",
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.location",
                Files.writeString(directory.resolve("node.pem"), pem).toString()));
        splashdam = Splashdam.inMemory(settings);
        List.of("app", "alice", "monitor").forEach(user -> SecurityFixtures.addUser(Broker.of(splashdam), user));
        SecurityFixtures.addAcls(
                Broker.of(splashdam),
                "ALLOW alice READ GROUP app",
                "ALLOW monitor DESCRIBE CLUSTER",
                "ALLOW monitor DESCRIBE GROUP *");
        String bootstrap = splashdam.listen(0);
        Map<String, Object> client = SecurityFixtures.clientSettings(bootstrap, "app");
        client.putAll(Map.of(
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.certificates",
                authority.identity().certificatesPem()));
        remote = KafkaCluster.at(bootstrap, client);
        http = HttpClient.newBuilder().sslContext(trusting(authority)).build();
    }

    @AfterAll
    static void stop() {
        splashdam.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void metricsRequireDescribeOnTheCluster(String scheme) throws Exception {
        String console =
                scheme + "://127.0.0.1:" + Broker.of(splashdam).console().port();
        assertOnlyAdmits(console + "/metrics", "monitor", "alice");
        assertThat(get(console + "/health", null).statusCode()).isEqualTo(200);
    }

    @Test
    void embeddedApplicationUsesTheCertificateOfItsBroker() throws Exception {
        try (var app = app(Embedded.on(splashdam).unwrap(LogClient.class));
                var server = StateServer.start(app, "0.0.0.0:0")) {
            String at = "://127.0.0.1:" + server.address().getPort();
            assertOnlyAdmits("https" + at + "/", "alice", "monitor");
            assertOnlyAdmits("https" + at + "/metrics", "monitor", "alice");
            assertThat(get("http" + at + "/", "alice:" + PASSWORD).statusCode()).isEqualTo(403);
            assertThat(get("http" + at + "/health", null).statusCode()).isEqualTo(200);
        }
    }

    @Test
    void consoleShowsAnApplicationOnlyToTheReadersOfItsGroup() throws Exception {
        List.of("in", "out").forEach(topic -> splashdam.client().createTopicIfAbsent(topic, 1, Map.of()));
        String console = "http://127.0.0.1:" + Broker.of(splashdam).console().port();
        try (var app = app(Embedded.on(splashdam).unwrap(LogClient.class))) {
            app.start();
            assertOnlyAdmits(console + "/topology", "alice", "monitor");
            assertOnlyAdmits(console + "/applications/app", "alice", "monitor");
            assertOnlyAdmits(console + "/applications", "monitor", "alice");
        }
    }

    @Test
    void remoteApplicationAsksItsCluster() throws Exception {
        try (var app = app(remote);
                var server = StateServer.start(app, "0")) {
            assertOnlyAdmits("http://" + server + "/", "alice", "monitor");
            assertOnlyAdmits("http://" + server + "/metrics", "alice", "monitor");
            assertThat(get("http://" + server + "/", "x\" username=\"alice:" + PASSWORD)
                            .statusCode())
                    .isEqualTo(401);
            assertThatThrownBy(() -> StateServer.start(app, "0.0.0.0:0")).hasMessageContaining("without a certificate");
        }
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(ExchangeMode.class)
    void applicationWithTheDocumentedAclsServesItsState(ExchangeMode exchange, @TempDir Path state) throws Exception {
        String id = exchange.name();
        SecurityFixtures.addAcls(
                Broker.of(splashdam),
                "ALLOW app READ TOPIC words",
                "ALLOW app ALL TOPIC " + id + "-*",
                "ALLOW app ALL GROUP " + id,
                "ALLOW app ALL TRANSACTIONAL_ID " + id + "-*",
                "ALLOW alice READ GROUP " + id);
        splashdam.client().createTopicIfAbsent("words", 1, Map.of());
        var batch = new BatchBuilder();
        batch.begin(ByteBuffer.allocate(256));
        batch.append(Broker.of(splashdam).clock().millis(), null, id.getBytes(StandardCharsets.UTF_8));
        Broker.of(splashdam).client().append("words", 0, batch.build());
        var builder = new StreamsBuilder();
        builder.stream("words").groupBy((key, word) -> word).count(Materialized.as("counts"));
        var config = StreamsConfig.of(id)
                .with("state.dir", state)
                .with("exchange", exchange.name())
                .with("default.key.serde", Serdes.String())
                .with("default.value.serde", Serdes.String());
        try (var app = new KafkaStreams(builder.build(), config, remote);
                var server = StateServer.start(app, "0")) {
            app.start();
            assertThat(app.awaitCaughtUp(Duration.ofSeconds(60))).isTrue();
            assertOnlyAdmits("http://" + server + "/stores/counts/" + id, "alice", "monitor");
        }
    }

    @Test
    void aQueryInJavaLogsInAtTheOtherInstance(@TempDir Path state) throws Exception {
        SecurityFixtures.addAcls(
                Broker.of(splashdam),
                "ALLOW app ALL TOPIC peers-*",
                "ALLOW app ALL GROUP peers",
                "ALLOW app ALL TRANSACTIONAL_ID peers-*",
                "ALLOW alice READ GROUP peers");
        splashdam.client().createTopicIfAbsent("peers-rows", 2, Map.of());
        List<String> keys = List.of("a", "b", "c", "d", "e", "f");
        try (var writer = TopicWriter.of(splashdam, "peers-rows", Serdes.String(), Serdes.String())) {
            keys.forEach(key -> writer.write(key, "row").join());
        }
        try (var withLogin = peer(state.resolve("1"), "alice");
                var _ = StateServer.start(withLogin, "0");
                var without = peer(state.resolve("2"), "");
                var _ = StateServer.start(without, "0")) {
            withLogin.start();
            without.start();

            await().atMost(Duration.ofSeconds(60))
                    .ignoreException(InvalidStateStoreException.class)
                    .untilAsserted(() -> {
                        assertThatThrownBy(() -> keys.forEach(without.<String, String>store("rows")::get))
                                .hasMessageContainingAll("status 401", "state.server.peer.user");
                        assertThat(keys)
                                .map(withLogin.<String, String>store("rows")::get)
                                .containsOnly("row");
                    });
        }
    }

    private static KafkaStreams peer(Path state, String user) {
        var builder = new StreamsBuilder();
        builder.table("peers-rows", Consumed.with(Serdes.String(), Serdes.String()), Materialized.as("rows"));
        var config = StreamsConfig.of("peers")
                .with("state.dir", state)
                .with("heartbeat.interval.ms", 100)
                .with("state.server.peer.user", user)
                .with("state.server.peer.password", PASSWORD);
        return new KafkaStreams(builder.build(), config, remote);
    }

    private static void assertOnlyAdmits(String url, String allowed, String denied) throws Exception {
        assertThat(get(url, allowed + ":" + PASSWORD).statusCode()).isEqualTo(200);
        assertThat(get(url, denied + ":" + PASSWORD).statusCode()).isEqualTo(403);
        assertThat(get(url, allowed + ":wrong").statusCode()).isEqualTo(401);
        assertThat(get(url, null).headers().firstValue("WWW-Authenticate")).isPresent();
    }

    private static HttpResponse<String> get(String url, String login) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(url));
        if (login != null) {
            request.header(
                    "Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
        }
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static KafkaStreams app(LogClient log) {
        var builder = new StreamsBuilder();
        builder.stream("in").to("out");
        return new KafkaStreams(
                builder.build(),
                StreamsConfig.of("app")
                        .with("state.dir", directory.resolve("state"))
                        .with("default.key.serde", Serdes.String())
                        .with("default.value.serde", Serdes.String()),
                log);
    }

    private static SSLContext trusting(CertificateAuthority authority) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry("ca", authority.identity().chain().get(0));
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
