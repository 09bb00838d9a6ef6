package io.splashdam.streams.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.TimeWindows;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class StateServerIT {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @TempDir
    static Path temp;

    private static Splashdam splashdam;
    private static KafkaStreams app;
    private static StateServer server;

    @BeforeAll
    static void start() throws Exception {
        splashdam = Splashdam.open(temp.resolve("data"));
        splashdam.client().createTopicIfAbsent("readings", 3, Map.of());
        BatchBuilder batch = new BatchBuilder(1 << 20);
        for (int partition = 0; partition < 3; partition++) {
            batch.begin(ByteBuffer.allocate(1024));
            for (int i = partition; i < 250; i += 3) {
                batch.append(1L, bytes("sensor " + i % 50), bytes(String.valueOf(i)));
            }
            Broker.of(splashdam).client().append("readings", partition, batch.build());
        }
        StreamsBuilder builder = new StreamsBuilder();
        KGroupedStream<String, String> readings = builder.stream(
                        "readings", Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((key, value) -> key, Grouped.with(Serdes.String(), Serdes.String()));
        readings.count(Materialized.as("counts"));
        readings.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(10_000)))
                .count(Materialized.as("windows"));
        readings.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofHours(1)))
                .count(Materialized.as("sessions"));
        builder.stream("readings", Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((key, value) -> Long.parseLong(value) % 7, Grouped.with(Serdes.Long(), Serdes.String()))
                .count(Materialized.as("by-number"));
        app = new KafkaStreams(
                builder.build(),
                StreamsConfig.of("sensors").with("state.dir", temp.resolve("state")),
                Embedded.on(splashdam));
        server = StateServer.start(app, "127.0.0.1:0");
        assertThat(get("/stores/counts", 503).path("error").asString()).contains("only while it is running");
        app.start();
        assertThat(app.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();
    }

    @AfterAll
    static void stop() {
        server.close();
        app.close();
        splashdam.close();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static HttpResponse<String> send(String method, String path) throws Exception {
        return CLIENT.send(
                HttpRequest.newBuilder(URI.create("http://" + server + path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static JsonNode get(String path, int status) throws Exception {
        HttpResponse<String> response = send("GET", path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return new ObjectMapper().readTree(response.body());
    }

    @Test
    void aKeyHasItsValue() throws Exception {
        assertThat(get("/stores/counts/sensor%207", 200)).hasToString("{\"key\":\"sensor 7\",\"value\":5}");
        assertThat(get("/stores/by-number/3", 200)).hasToString("{\"key\":3,\"value\":36}");
        assertThat(get("/stores/counts/nobody", 404).path("error").asString())
                .isEqualTo("Store counts does not contain the key nobody");
        assertThat(get("/stores/by-number/three", 400).path("error").asString())
                .startsWith("Key three is not valid: the keys of the store have the type");
    }

    @Test
    void aPageOfLargeRowsEndsEarly() throws Exception {
        splashdam.client().createTopicIfAbsent("pictures", 1, Map.of());
        BatchBuilder batch = new BatchBuilder();
        for (int i = 0; i < 6; i++) {
            batch.begin(ByteBuffer.allocate(1024));
            batch.append(1L, bytes("picture " + i), bytes("x".repeat(300_000)));
            Broker.of(splashdam).client().append("pictures", 0, batch.build());
        }
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("pictures", Consumed.with(Serdes.String(), Serdes.String()), Materialized.as("pictures"));
        StreamsConfig config = StreamsConfig.of("pictures").with("state.dir", temp.resolve("state"));
        try (var pictures = new KafkaStreams(builder.build(), config, Embedded.on(splashdam));
                var own = StateServer.start(pictures, "127.0.0.1:0")) {
            pictures.start();
            assertThat(pictures.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            String store = "http://" + own + "/stores/pictures";

            JsonNode first = read(store);

            assertThat(first.path("rows")).hasSize(4);
            assertThat(read(store + "?next=" + first.path("next").asString()).path("rows"))
                    .hasSize(2);
        }
    }

    private static JsonNode read(String url) throws Exception {
        try (var in = URI.create(url).toURL().openStream()) {
            return new ObjectMapper().readTree(in);
        }
    }

    @Test
    void rangesAreReadInPages() throws Exception {
        int rows = 0;
        int pages = 0;
        String next = "";
        while (next != null) {
            JsonNode page = get("/stores/counts?limit=12" + next, 200);
            rows += page.path("rows").size();
            pages++;
            next = page.has("next") ? "&next=" + page.path("next").asString() : null;
        }
        assertThat(rows).isEqualTo(50);
        assertThat(pages).isEqualTo(5);
        assertThat(get("/stores/counts?from=sensor%204&to=sensor%2042", 200).path("rows"))
                // The keys 4, 40, 41 and 42.
                .hasSize(4);
        assertThat(get("/stores/counts?limit=0", 400).path("error").asString())
                .isEqualTo("limit=0: expected a number from 1 to 10000");
        assertThat(get("/stores/counts?page=2", 400).path("error").asString()).startsWith("Unknown parameter page");
    }

    @Test
    void windowsAndSessionsHaveTimes() throws Exception {
        JsonNode window = get("/stores/windows/sensor%207", 200).path("rows");
        assertThat(window).hasSize(1);
        assertThat(window.get(0).path("value").asInt()).isEqualTo(5);
        assertThat(window.get(0).path("end").asLong()
                        - window.get(0).path("start").asLong())
                .isEqualTo(Duration.ofDays(10_000).toMillis());
        assertThat(get("/stores/sessions/sensor%207", 200)
                        .path("rows")
                        .get(0)
                        .path("value")
                        .asInt())
                .isEqualTo(5);
        assertThat(get("/stores/sessions?fromTime=1999-01-01T00:00:00Z", 200).path("rows"))
                .isEmpty();
    }

    @Test
    void applicationIsDescribed() throws Exception {
        JsonNode found = get("/", 200);
        assertThat(found.path("application.id").asString()).isEqualTo("sensors");
        assertThat(found.path("stores")).hasSize(4);
        assertThat(send("GET", "/topology").body()).startsWith("<svg");
        assertThat(send("GET", "/topology?format=text").body()).startsWith("Topologies:");
        assertThat(get("/stores/nothing", 404).path("error").asString())
                .isEqualTo("There is no store nothing. The stores are [by-number, counts, sessions, windows]");
        assertThat(get("/elsewhere", 404).path("error").asString()).contains("/stores/STORE/KEY");
        assertThat(send("DELETE", "/stores/counts/a").statusCode()).isEqualTo(405);
    }

    @Test
    void onlyReachableAddressesAreAdvertised() {
        assertThat(StateServer.advertisedAddress(server.address())).isEqualTo(server.toString());
        assertThat(StateServer.advertisedAddress(new InetSocketAddress("0.0.0.0", 7070)))
                .isEmpty();
        assertThat(StateServer.advertisedAddress(new InetSocketAddress("::1", 7070)))
                .isEqualTo("[0:0:0:0:0:0:0:1]:7070");
    }

    @Test
    void unusableAddressIsReported() {
        assertThatThrownBy(() -> StateServer.start(app, server.toString()))
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining("Cannot listen for HTTP at " + server);
        assertThatThrownBy(() -> StateServer.start(app, "here"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("HTTP address here: expected host:port, or a port");
    }
}
