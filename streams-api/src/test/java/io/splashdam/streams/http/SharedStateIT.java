package io.splashdam.streams.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two instances share a table. Each can answer queries for both. */
class SharedStateIT {
    private static final int KEYS = 20;
    private static final int PARTITIONS = 4;

    private final HttpClient client =
            HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();

    @TempDir
    Path temp;

    @Test
    void requestsAreRedirectedToTheInstanceWithTheKey() throws Exception {
        try (Splashdam splashdam = Splashdam.open(temp.resolve("data"))) {
            splashdam.client().createTopicIfAbsent("rows", PARTITIONS, Map.of());
            write(splashdam);
            String bootstrap = splashdam.listen(0);
            try (KafkaStreams one = app("one", bootstrap);
                    StateServer ofOne = StateServer.start(one, "0");
                    KafkaStreams two = app("two", bootstrap);
                    StateServer ofTwo = StateServer.start(two, "0")) {
                one.start();
                two.start();
                await().atMost(Duration.ofSeconds(30)).until(() -> redirects(ofOne) > 0 && redirects(ofTwo) > 0);
                for (StateServer asked : new StateServer[] {ofOne, ofTwo}) {
                    for (int key = 0; key < KEYS; key++) {
                        String expected = "{\"key\":\"k" + key + "\",\"value\":\"v" + key + "\"}\n";
                        String path = "/stores/table/k" + key;
                        await().untilAsserted(() ->
                                assertThat(get(client, asked, path).body()).isEqualTo(expected));
                    }
                }
                assertThat(get(client, ofOne, "/stores/table").body()).contains("\"others\":[\"" + ofTwo + "\"]");
            }
        }
    }

    @ParameterizedTest
    @EnumSource(ExchangeMode.class)
    void aStandbyRedirectsToTheActiveInstance(ExchangeMode exchange) throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"))) {
            splashdam.client().createTopicIfAbsent("rows", 1, Map.of());
            try (var writer = TopicWriter.of(splashdam, "rows", Serdes.String(), Serdes.String())) {
                writer.write("k", "v", 1);
            }
            LogClient cluster = KafkaCluster.at(splashdam.listen(0), Map.of("heartbeat.interval.ms", 100))
                    .withElections("rows");
            try (KafkaStreams one = withStandby("one", exchange, cluster);
                    StateServer ofOne = StateServer.start(one, "0");
                    KafkaStreams two = withStandby("two", exchange, cluster);
                    StateServer ofTwo = StateServer.start(two, "0")) {
                one.start();
                assertThat(one.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();
                two.start();
                for (String path : new String[] {"/stores/table/k", "/applications/shared/stores/table?limit=5"}) {
                    await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> {
                        HttpResponse<String> response = get(client, ofTwo, path);
                        assertThat(response.uri()).hasToString("http://" + ofOne + path);
                        assertThat(response.body()).contains("\"value\":\"v\"");
                        assertThat(get(client, ofTwo, "/ready").body())
                                .contains("\"ready\":true", exchange == ExchangeMode.LOCAL ? "STANDBY" : "RUNNING");
                    });
                }

                one.close();
                await().atMost(Duration.ofSeconds(30))
                        .ignoreExceptions()
                        .untilAsserted(() -> assertThat(
                                        get(client, ofTwo, "/stores/table/k").body())
                                .contains("\"value\":\"v\""));
            }
        }
    }

    private KafkaStreams withStandby(String name, ExchangeMode exchange, LogClient cluster) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("rows", Consumed.with(Serdes.String(), Serdes.String()), Materialized.as("table"));
        StreamsConfig config =
                StreamsConfig.of("shared").with("state.dir", temp.resolve(name)).with("exchange", exchange.name());
        return new KafkaStreams(
                builder.build(),
                exchange == ExchangeMode.LOCAL ? config : config.with("num.standby.replicas", 1),
                cluster);
    }

    private static void write(Splashdam splashdam) {
        for (int key = 0; key < KEYS; key++) {
            byte[] bytes = ("k" + key).getBytes(StandardCharsets.UTF_8);
            BatchBuilder batch = new BatchBuilder(1 << 10);
            batch.begin(ByteBuffer.allocate(1 << 10));
            batch.append(1L, bytes, ("v" + key).getBytes(StandardCharsets.UTF_8));
            Broker.of(splashdam)
                    .client()
                    .append("rows", PartitionHash.partition(bytes, 0, bytes.length, PARTITIONS), batch.build());
        }
    }

    private KafkaStreams app(String name, String bootstrap) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("rows", Consumed.with(Serdes.String(), Serdes.String()), Materialized.as("table"));
        StreamsConfig config =
                StreamsConfig.of("shared").with("state.dir", temp.resolve(name)).with("commit.interval.ms", 20);
        return new KafkaStreams(builder.build(), config, KafkaCluster.at(bootstrap, Map.of()));
    }

    private int redirects(StateServer asked) throws Exception {
        HttpClient alone = HttpClient.newHttpClient();
        int redirects = 0;
        for (int key = 0; key < KEYS; key++) {
            redirects += get(alone, asked, "/stores/table/k" + key).statusCode() == 307 ? 1 : 0;
        }
        return redirects;
    }

    private static HttpResponse<String> get(HttpClient client, StateServer asked, String path) throws Exception {
        return client.send(
                HttpRequest.newBuilder(URI.create("http://" + asked + path)).build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
