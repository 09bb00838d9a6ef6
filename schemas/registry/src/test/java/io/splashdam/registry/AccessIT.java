package io.splashdam.registry;

import static io.splashdam.registry.Rest.avro;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.cluster.security.QuotaEntity;
import io.splashdam.broker.quota.QuotaType;
import io.splashdam.server.tls.CertificateAuthority;
import java.net.Socket;
import java.net.http.HttpClient;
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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The registry has the certificate, the users, the ACLs and the guard of its broker. */
@Timeout(120)
class AccessIT {
    private static Splashdam splashdam;
    private static Rest anonymous;
    private static int secretId;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Instant expiry = Instant.now().plus(Duration.ofDays(100));
        var authority = CertificateAuthority.create("CN=Test CA", Instant.EPOCH, expiry);
        String pem = authority
                .issue(
                        "CN=node",
                        List.of("127.0.0.1"),
                        Instant.EPOCH,
                        authority.identity().expiry())
                .pem();
        Map<String, String> settings = SecurityFixtures.brokerSettings();
        settings.put("listeners", "SASL_SSL://127.0.0.1:0");
        settings.put("schemas.listener", "127.0.0.1:0");
        settings.put("console.host.names", "registry.example");
        settings.put("ssl.keystore.type", "PEM");
        settings.put(
                "ssl.keystore.location",
                Files.writeString(directory.resolve("node.pem"), pem).toString());
        splashdam = Splashdam.inMemory(settings);
        List.of("admin", "writer", "reader", "greedy")
                .forEach(user -> SecurityFixtures.addUser(Broker.of(splashdam), user));
        SecurityFixtures.addAcls(
                Broker.of(splashdam),
                "ALLOW admin ALTER CLUSTER",
                "ALLOW writer WRITE TOPIC shop*",
                "ALLOW reader READ TOPIC shop*");

        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry("ca", authority.identity().chain().get(0));
        var trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        anonymous = new Rest(
                HttpClient.newBuilder().sslContext(tls).build(),
                splashdam.schemaRegistryUrl().replace("http:", "https:"),
                List.of());
        secretId = as("admin").register("secret-value", avro("salary")).id();
        as("admin").register("common.Money", avro("cents")).id();
    }

    @AfterAll
    static void stop() {
        splashdam.close();
    }

    private static Rest as(String user) {
        return withLogin(user + ":" + SecurityFixtures.PASSWORD);
    }

    private static Rest withLogin(String login) {
        return anonymous.with("Authorization", "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
    }

    @Test
    void everyRequestNeedsALogin() {
        anonymous.get("/subjects").isRefused(401);
        withLogin("admin:wrong").get("/schemas/types").isRefused(401);
        assertThat(anonymous.get("/").response().headers().firstValue("WWW-Authenticate"))
                .isPresent();
    }

    @Test
    void processorTimeObeysTheQuotaOfItsUser() {
        SecurityFixtures.setQuota(Broker.of(splashdam), new QuotaEntity("greedy", null, null), QuotaType.REQUEST, 1e-6);

        await().atMost(Duration.ofMinutes(1))
                .until(() -> as("greedy").get("/subjects").response().statusCode() != 200);

        as("greedy").get("/subjects").isRefused(429, "request_percentage");
        as("reader").get("/subjects").json();
    }

    @Test
    void writersOfATopicRegisterItsSubjects() {
        int id = as("writer").register("shop-totals-changelog-value", avro("a")).id();
        as("writer").register("shop-key", avro("a")).id();
        as("writer").register("secret-value", avro("a")).isRefused(403, "topic secret");
        as("writer").register("common.Other", avro("a")).isRefused(403, "ALTER on the cluster");
        as("reader").register("shop-key", avro("a", "b?")).isRefused(403, "WRITE on the topic shop");
        as("reader").get("/schemas/ids/" + id + "/schema").is(avro("a"));
    }

    @Test
    void aKnownSchemaMayBeRegisteredAgainByItsReaders() {
        as("writer").register("common.Money", avro("cents")).id();
    }

    @Test
    void onlyAdministratorsDeleteConfigureAndImport() {
        as("writer").register("shop2-value", avro("a")).id();
        as("writer").delete("/subjects/shop2-value").isRefused(403, "ALTER");
        as("writer").delete("/subjects/shop2-value/versions/1").isRefused(403);
        for (String level : List.of("", "/shop2-value")) {
            as("writer").put("/config" + level, "{'compatibility':'NONE'}").isRefused(403);
            as("writer").put("/mode" + level, "{'mode':'READONLY'}").isRefused(403);
            as("writer").delete("/config" + level).isRefused(403);
            as("writer").delete("/mode" + level).isRefused(403);
        }
        as("admin").put("/mode/shop2-value?force=true", "{'mode':'IMPORT'}").json();
        as("writer").register("shop2-value", avro("z"), "'id':1000").isRefused(403);
        as("admin").delete("/subjects/shop2-value").is("[1]");
    }

    @Test
    void theSubjectsOfOtherTopicsAreHidden() {
        Rest reader = as("reader");
        for (String path : List.of("/subjects", "/schemas")) {
            assertThat(reader.get(path).json().toString())
                    .contains("common.Money")
                    .doesNotContain("secret", "salary");
        }
        for (String path : List.of("", "/schema", "/subjects", "/versions")) {
            reader.get("/schemas/ids/" + secretId + path).isRefused(403);
        }
        for (String path : List.of("", "/1", "/1/schema", "/1/referencedby")) {
            reader.get("/subjects/secret-value/versions" + path).isRefused(403, "DESCRIBE on the topic secret");
        }
        reader.get("/config/secret-value").isRefused(403);
        reader.send("POST", "/subjects/secret-value", Rest.body(avro(), "")).isRefused(403);
        reader.send("POST", "/compatibility/subjects/secret-value/versions", Rest.body(avro(), ""))
                .isRefused(403);
        as("writer")
                .register(
                        "shop3-value",
                        "['null','R']",
                        "'references':[{'name':'R','subject':'secret-value','version':1}]")
                .isRefused(403);
    }

    @Test
    void otherWebSitesAndUnknownHostNamesAreRefused() throws Exception {
        anonymous.with("Origin", "https://evil.example").get("/subjects").isRefused(403, "other web sites");
        assertThat(responseFor("evil.example")).startsWith("HTTP/1.1 403").contains("console.host.names");
        assertThat(responseFor("registry.example")).startsWith("HTTP/1.1 401");
    }

    private static String responseFor(String host) throws Exception {
        try (var socket =
                new Socket("127.0.0.1", Broker.of(splashdam).schemaRegistry().port())) {
            socket.getOutputStream().write(("GET /subjects HTTP/1.1\r\nHost: " + host + "\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
