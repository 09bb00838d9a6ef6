package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.console.Site;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.http.StateServer;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the health and metrics of applications and connectors, and that docs/reference/metrics.md lists these metrics. */
class PipelineMonitoringIT {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final Splashdam splashdam = Splashdam.inMemory(Map.of("console.listener", "127.0.0.1:0"));
    private volatile IOException sinkFailure = new RetriableFailure("the database is down", null);

    @TempDir
    Path temp;

    @AfterEach
    void stop() {
        splashdam.close();
    }

    @Test
    void documentationListsAllMetrics() throws Exception {
        String console = "127.0.0.1:" + Broker.of(splashdam).console().port();
        String ofBroker = get(console, "/metrics").body();
        Path input = Files.writeString(temp.resolve("input"), "a\nb\nnone\na\n");
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> lines = builder.stream(
                "lines",
                Consumed.with(Serdes.String(), Serdes.String())
                        .withTimestampExtractor(
                                (record, previous) -> record.value().equals("b") ? 1_000 : 0));
        lines.mapAsync((key, line, call) -> CompletableFuture.completedFuture(line))
                .groupBy((key, line) -> "all", Grouped.with(Serdes.String(), Serdes.String()))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(1)))
                .withLateRecords(late -> late.foreach((key, line) -> {}))
                .count();
        lines.groupBy((key, line) -> line.equals("none") ? null : line)
                .count(Materialized.as("counts"))
                .toStream()
                .mapValues(count -> count.toString())
                .to("out", Produced.with(Serdes.String(), Serdes.String()));
        var words = Pipeline.builder("words")
                .source("lines", LogFiles.of(input))
                .set("source.lines.once", true)
                .application("count", builder.build())
                .sink("out", "out", FileSink.into(temp.resolve("out")))
                .set("app.count.application.id", "words")
                .set("late.records.wait.ms", 0)
                .set("state.dir", temp.resolve("state"))
                .set("default.key.serde", Serdes.String());
        try (Pipeline pipeline = words.build(Embedded.on(splashdam))) {
            pipeline.serve();
            assertThat(pipeline.awaitCaughtUp(SOON)).isTrue();

            String page = get(console, "/metrics").body();
            assertThat(page)
                    .contains("splashdam_connector_records_total{pipeline=\"words\",connector=\"lines\"} 4\n")
                    .containsPattern("splashdam_store_entries.*store=\"counts\"} 2\n")
                    .containsPattern(
                            "splashdam_operator_info.*call=\"count \\(PipelineMonitoringIT.java:\\d+\\)\"} 1\n")
                    .containsPattern("splashdam_operator_dropped_records_total.*cause=\"null_key\"} 1\n")
                    .containsPattern("splashdam_application_commits_total.* [1-9]");
            String documented = Files.readString(Path.of("../docs/reference/metrics.md"))
                    .replaceFirst("(?s).*\n## Applications and connectors\n", "");
            assertThat(documented.lines().filter(line -> line.matches("[|] `\\w+` [|] (counter|gauge) .*")))
                    .containsExactlyInAnyOrderElementsOf(rows(page, ofBroker));
            assertThat(get(console, "/ready").statusCode()).isEqualTo(200);
        }
        assertThat(get(console, "/health").body()).doesNotContain("words");
    }

    private static List<String> rows(String page, String ofBroker) {
        return Pattern.compile("# HELP (splashdam_\\w+) (.*)\n# TYPE \\w+ (\\w+)\n(.*)")
                .matcher(page)
                .results()
                .filter(metric -> !ofBroker.contains("# HELP " + metric.group(1) + " "))
                .map(metric -> "| `%s` | %s | %s | %s |"
                        .formatted(metric.group(1), metric.group(3), labels(metric.group(4)), metric.group(2)))
                .toList();
    }

    private static String labels(String line) {
        return Pattern.compile("[{,](\\w+)=\"")
                .matcher(line)
                .results()
                .map(label -> label.group(1))
                .collect(Collectors.joining(", "));
    }

    @Test
    void aSinkOnAClusterShowsItsLagWhileItRetriesAndThenItsFailure() throws Exception {
        splashdam.client().createTopicIfAbsent("rows", 1, Map.of());
        try (var writer = TopicWriter.of(splashdam, "rows", Serdes.String(), Serdes.String())) {
            List.of("a", "b", "c").forEach(row -> writer.write(row, row, 1));
        }
        LogClient cluster = KafkaCluster.at(splashdam.listen(0), Map.of());
        try (StateServer server = StateServer.start(StreamsConfig.of("copy"), cluster, "0");
                ConnectRunner connectors = new ConnectRunner("copy", cluster)) {
            String at = server.toString();
            assertThat(get(at, "/ready").statusCode()).isEqualTo(503);
            connectors.sites().showOn(server.unwrap(Site.class));
            ConnectSettings settings = ConnectSettings.parse(Map.of("errors.retry.delay.max.ms", "50"));
            connectors.sink("table", List.of("rows"), context -> new FailingSink(), settings);

            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(get(at, "/health").body())
                            .contains(
                                    "\"status\":\"ok\"",
                                    "\"name\":\"copy-table\"",
                                    "\"lag\":3",
                                    "the database is down"));
            assertThat(get(at, "/ready").statusCode()).isEqualTo(200);
            assertThat(get(at, "/metrics").body())
                    .contains("process_cpu_seconds_total")
                    .containsPattern("splashdam_connector_lag_records.*topic=\"rows\".* 3\n");

            sinkFailure = new IOException("the table is gone");
            await().atMost(SOON).until(() -> get(at, "/health").statusCode() == 503);
            assertThat(get(at, "/health").body()).contains("FAILED", "the table is gone");
        } finally {
            cluster.close();
        }
    }

    private final class FailingSink implements Sink {

        @Override
        public void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets) throws IOException {
            throw sinkFailure;
        }

        @Override
        public void close() {}
    }

    private static HttpResponse<String> get(String server, String path) throws Exception {
        return CLIENT.send(
                HttpRequest.newBuilder(URI.create("http://" + server + path)).build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
