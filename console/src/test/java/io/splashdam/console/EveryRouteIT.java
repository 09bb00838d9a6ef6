package io.splashdam.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import io.splashdam.console.http.Json;
import io.splashdam.server.tls.CertificateAuthority;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Checks what must hold for all routes, also for those that are added later. */
@Timeout(180)
class EveryRouteIT {
    private static final String NAME = "secret";
    private static final TopicPartition PARTITION = new TopicPartition(NAME, 0);
    private static final String RESET = "groups/secret/reset";
    private static final String MOVES =
            "{\"moves\": [{\"topic\": \"secret\", \"partition\": 0, \"from\": 5, \"to\": 0}]}";

    /** The routes for POST that change nothing. */
    private static final String QUERIES = "POST .*(plan|search|tail|check)";

    private Splashdam splashdam;
    private Api api;

    @TempDir
    Path directory;

    private void start(Map<String, String> settings) {
        splashdam = Splashdam.inMemory(settings);
        api = new Api(splashdam.console(0));
        splashdam.client().createTopic(NAME, 1, Map.of());
        Broker.of(splashdam)
                .client()
                .groupOffsets()
                .commit(NAME, Map.of(PARTITION, 5L))
                .join();
    }

    @AfterEach
    void stop() {
        splashdam.close();
    }

    private long offset() {
        return Broker.of(splashdam)
                .client()
                .groupOffsets()
                .committed(NAME)
                .join()
                .get(PARTITION);
    }

    private static List<String> patterns(Api api) {
        return api.get("")
                .json()
                .get("routes")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    private static List<String> routes(Api api) {
        return patterns(api).stream()
                .map(route -> route.replaceAll("\\{(partition|offset)}", "0").replaceAll("\\{\\w+}", NAME))
                .toList();
    }

    @Test
    void isDocumented() throws IOException {
        start(Map.of());
        Matcher documented = Pattern.compile("`((GET|POST) /api/[^`]*)`")
                .matcher(Files.readString(Path.of("../docs/reference/console-api.md")));

        assertThat(documented.results().map(each -> each.group(1)).distinct())
                .containsExactlyInAnyOrderElementsOf(patterns(api));
    }

    @ParameterizedTest
    @CsvSource({
        "Host, rebound.example:9644",
        "Host, 127.0.0.1.rebound.example",
        "Host, ''",
        "Origin, http://other.example",
        "Origin, http://127.0.0.1:1",
        "Origin, null",
        "Sec-Fetch-Site, cross-site",
        "Sec-Fetch-Site, same-site"
    })
    void refusesOtherSites(String header, String value) {
        start(Map.of());
        for (String route : routes(api)) {
            Api.Response response = api.with(header, value).send(route, route.startsWith("POST") ? MOVES : "");

            assertThat(response.error(403)).doesNotContain(NAME);
            assertThat(response.head()).doesNotContainIgnoringCase("Access-Control");
        }
        assertThat(offset()).isEqualTo(5);
    }

    @Test
    void pageOfAnotherSiteChangesAndReadsNothing() throws IOException {
        start(Map.of());
        HttpServer other = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        other.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        other.start();
        try (Browser browser =
                Browser.open(URI.create("http://127.0.0.1:" + other.getAddress().getPort() + "/"), "")) {
            JsonNode seen = browser.run("""
                const [base, body] = %s
                const attack = (url, options) => page.evaluate(
                  ([url, options]) => fetch(url, options).then(response => response.status, () => 'blocked'), [url, options])
                const reset = 'api/groups/secret/reset', post = { method: 'POST', body, headers: { 'X-Requested-By': 'x' } }
                const seen = [await attack(base + 'api/groups'), await attack(base + reset, post)]
                seen.push(await attack(base + reset, { ...post, mode: 'no-cors' }))
                await page.setContent(`<iframe src="${base}"></iframe>`)
                seen.push(await page.frameLocator('iframe').locator('link[rel=modulepreload]').count())
                await page.goto(base.replace('127.0.0.1', 'rebound.example'))
                seen.push(await attack('api/groups'), await attack(reset, post))
                await page.goto('about:blank')
                errors.length = 0
                return seen.join()
                """.formatted(Json.write(List.of(api.console(), MOVES))));

            assertThat(seen.asString()).isEqualTo("blocked,blocked,0,0,403,403");
        } finally {
            other.stop(0);
        }
        api.with("X-Requested-By", "").post(RESET, MOVES).error(403);
        assertThat(offset()).isEqualTo(5);
        api.post(RESET, MOVES).json();
        assertThat(offset()).isZero();
    }

    @Test
    void isReadOnlyFromOtherMachinesAndBehindAProxy() throws IOException {
        start(Map.of("console.host.names", "proxy.example"));
        for (Api remote : List.of(api.with("Host", "proxy.example"), api.with("X-Forwarded-For", "192.0.2.1"))) {
            assertThat(remote.get("groups").json().get("total").asInt()).isOne();
            assertThat(routes(api))
                    .filteredOn(route -> route.startsWith("POST") && !route.matches(QUERIES))
                    .allSatisfy(route ->
                            assertThat(remote.send(route, MOVES).error(403)).contains("read-only"));
        }
        var request = new Request(
                URI.create("/api/" + RESET),
                api.headers()::get,
                InetAddress.getByName("192.0.2.1"),
                false,
                ByteBuffer.wrap(MOVES.getBytes(StandardCharsets.UTF_8)));

        assertThat(Broker.of(splashdam).site().webConsole().at(request).body()).contains("read-only");
        assertThat(offset()).isEqualTo(5);
    }

    @Test
    void refusesBadInputWithOneLine() {
        start(Map.of());
        for (String route : routes(api)) {
            if (route.startsWith("GET")) {
                assertThat(api.send(route + "?limit=-1&sort=x&at=1e9&skip=99999999999999999999&step=%00", "")
                                .status())
                        .as(route)
                        .isLessThan(500);
                continue;
            }
            for (String body :
                    List.of("", "null", "[]", "{", "{\"unknown\": 1}", "{\"moves\": [null]}", "[".repeat(100_000))) {
                assertThat(api.send(route, body).error(400))
                        .as(route)
                        .endsWith(".")
                        .doesNotContain("Exception", "io.splashdam");
            }
        }
        api.post(RESET, MOVES + " ".repeat(3 << 20)).error(413);
        api.post(RESET, MOVES.replace(", \"to\": 0", "")).error(400);
        api.send("GET /web/../Screens.class", "").error(404);
        assertThat(offset()).isEqualTo(5);
    }

    @Test
    void obeysUsersAndAclsAndWritesTheAuditLog() {
        start(SecurityFixtures.brokerSettings());
        List.of("alice", "mallory").forEach(user -> SecurityFixtures.addUser(Broker.of(splashdam), user));
        SecurityFixtures.addAcls(
                Broker.of(splashdam), "ALLOW alice READ GROUP secret", "ALLOW alice DESCRIBE TOPIC secret");
        Api alice = api.as("alice", SecurityFixtures.PASSWORD);
        Api mallory = api.as("mallory", SecurityFixtures.PASSWORD);
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(NAME, Consumed.with(Serdes.String(), Serdes.String())).foreach((key, value) -> {});
        new KafkaStreams(builder.build(), StreamsConfig.of("secret-app"), Embedded.on(splashdam)).start();

        for (String route : routes(alice)) {
            api.send(route, "").error(401);
            Api.Response response = mallory.send(route, route.startsWith("POST") ? "{}" : "");
            if (route.startsWith("GET") && !route.contains(NAME)) {
                assertThat(response.body()).as(route).doesNotContain(NAME);
            } else {
                assertThat(response.status()).as(route).isBetween(400, 404);
            }
        }
        mallory.get("streams/secret-app").error(403);
        api.as("alice", "wrong").get("groups").error(401);
        Api.Response ofBrowser =
                api.as("alice", "wrong").with("Accept", "text/html").send("GET /", "");
        assertThat(ofBrowser.status()).isEqualTo(401);
        assertThat(ofBrowser.body()).doesNotContain("{").contains("Reload the page");
        assertThat(alice.post(RESET, MOVES).error(403)).contains("READ on the topic secret");
        assertThat(offset()).isEqualTo(5);

        SecurityFixtures.addAcls(Broker.of(splashdam), "ALLOW alice READ TOPIC secret");
        assertThat(Audit.of(() -> alice.post(RESET, MOVES).json()))
                .containsExactly(
                        "event=offsets.reset group=secret partition=secret-0 from=5 to=0 principal=User:alice");
    }

    /** Such a broker has no passwords, so nobody can use its console. */
    @ParameterizedTest
    @CsvSource({"SSL, required", "SASL_SSL, none"})
    void aBrokerWithOnlyCertificatesOrTokensServesNobody(String protocol, String clientCertificate) throws Exception {
        start(Map.of());
        List<String> routes = routes(api);
        stop();
        startWithTls(protocol, clientCertificate);
        for (String route : routes) {
            api.send(route, MOVES).error(401);
        }
        api.as("ANONYMOUS", "guess").post(RESET, MOVES).error(401);
        assertThat(fromAnotherMachine("groups", true).status()).isEqualTo(401);
        assertThat(offset()).isEqualTo(5);
    }

    @Test
    void aBrokerWithTlsSendsNothingToOtherMachinesWithoutIt() throws Exception {
        startWithTls("SSL", "none");
        assertThat(fromAnotherMachine("groups", false).body())
                .contains("https://")
                .doesNotContain(NAME);
        assertThat(fromAnotherMachine("groups", true).body()).contains(NAME);
    }

    private Page fromAnotherMachine(String path, boolean isTls) throws IOException {
        return Broker.of(splashdam)
                .site()
                .webConsole()
                .at(new Request(
                        URI.create("/api/" + path),
                        api.headers()::get,
                        InetAddress.getByName("192.0.2.1"),
                        isTls,
                        null));
    }

    private void startWithTls(String protocol, String clientCertificate) throws Exception {
        var identity = CertificateAuthority.create(
                        "CN=node", Instant.EPOCH, Instant.now().plusSeconds(100_000_000))
                .identity();
        String keys = "{'keys': [{'kty': 'RSA', 'e': 'AQAB', 'n': '" + "x".repeat(344) + "'}]}";
        start(Map.of(
                "listeners",
                protocol + "://127.0.0.1:0",
                "ssl.client.auth",
                clientCertificate,
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.location",
                Files.writeString(directory.resolve("node.pem"), identity.pem()).toString(),
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.certificates",
                identity.certificatesPem(),
                "sasl.enabled.mechanisms",
                "OAUTHBEARER",
                "sasl.oauthbearer.jwks.endpoint.url",
                Files.writeString(directory.resolve("keys"), keys.replace('\'', '"'))
                        .toUri()
                        .toString(),
                "sasl.oauthbearer.expected.issuer",
                "issuer",
                "sasl.oauthbearer.expected.audience",
                "brokers"));
    }
}
