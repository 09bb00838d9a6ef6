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
import io.splashdam.streams.errors.InvalidStateStoreException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TimeWindows;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.ToIntFunction;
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
            write(splashdam, key -> PartitionHash.partition(key, 0, key.length, PARTITIONS));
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

    @Test
    void eachInstanceFindsEachKeyOfAnotherPartitioner() throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"))) {
            splashdam.client().createTopicIfAbsent("rows", PARTITIONS, Map.of());
            write(splashdam, key -> key[key.length - 1] % PARTITIONS);
            String bootstrap = splashdam.listen(0);
            try (KafkaStreams one = withWindows("one", bootstrap);
                    StateServer ofOne = StateServer.start(one, "0");
                    KafkaStreams two = withWindows("two", bootstrap);
                    StateServer ofTwo = StateServer.start(two, "0")) {
                one.start();
                two.start();
                await().atMost(Duration.ofSeconds(30)).until(() -> redirects(ofOne) > 0 && redirects(ofTwo) > 0);
                assertThat(one.awaitCaughtUp(Duration.ofSeconds(30))).isTrue();

                await().atMost(Duration.ofSeconds(30))
                        .ignoreException(InvalidStateStoreException.class)
                        .untilAsserted(() -> {
                            expectAllKeys(one, ofOne);
                            expectAllKeys(two, ofTwo);
                        });
                assertThat(get(client, ofOne, "/stores/table/k1?searched=9").statusCode())
                        .isEqualTo(400);
            }
        }
    }

    private void expectAllKeys(KafkaStreams app, StateServer server) throws Exception {
        for (int key = 0; key < KEYS; key++) {
            assertThat(app.store("table").get("k" + key)).isEqualTo("v" + key);
            assertThat(app.windowStore("hours").fetch("k" + key, 0)).isEqualTo(1L);
            assertThat(get(client, server, "/stores/table/k" + key + "?limit=5").body())
                    .contains("\"v" + key + "\"");
        }
        assertThat(app.store("table").get("unknown")).isNull();
        assertThat(get(client, server, "/stores/table/unknown").statusCode()).isEqualTo(404);
    }

    private KafkaStreams withWindows(String name, String bootstrap) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("rows", Consumed.with(Serdes.String(), Serdes.String()), Materialized.as("table"))
                .toStream()
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                .count(Materialized.as("hours"));
        StreamsConfig config = StreamsConfig.of("shared").with("state.dir", temp.resolve(name));
        return new KafkaStreams(
                builder.build(), config, KafkaCluster.at(bootstrap, Map.of("heartbeat.interval.ms", 100)));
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
                assertThat(two.store("table").get("k")).isEqualTo("v");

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

    private static void write(Splashdam splashdam, ToIntFunction<byte[]> partitioner) {
        for (int key = 0; key < KEYS; key++) {
            byte[] bytes = ("k" + key).getBytes(StandardCharsets.UTF_8);
            BatchBuilder batch = new BatchBuilder(1 << 10);
            batch.begin(ByteBuffer.allocate(1 << 10));
            batch.append(1L, bytes, ("v" + key).getBytes(StandardCharsets.UTF_8));
            Broker.of(splashdam).client().append("rows", partitioner.applyAsInt(bytes), batch.build());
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
