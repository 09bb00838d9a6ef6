package io.splashdam.console.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.console.Api;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.connector.RowSink;
import io.splashdam.pipeline.connector.SinkRecord;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

class StaleRowsIT {
    /** Is a sink of a user, whose target replaces rows by their item. */
    private static final class ReplacingSink implements RowSink {
        @Override
        public Optional<RowFields> rowFields() {
            return Optional.of(new RowFields(List.of("item"), List.of("item", "price")));
        }

        @Override
        public void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets) {}

        @Override
        public void close() {}
    }

    @Test
    void aRowWithEqualTimesInTwoPartitionsIsAFindingOfASinkThatKeepsRunning() throws Exception {
        try (Splashdam splashdam = Splashdam.inMemory();
                var connectors = new ConnectRunner("shop", Embedded.on(splashdam))) {
            Api api = new Api(splashdam.console(0));
            splashdam.client().createTopic("prices", 2, Map.of());
            try (var writer = TopicWriter.of(splashdam, "prices", Serdes.String(), Serdes.String())) {
                for (int price = 0; price < 10; price++) {
                    writer.write("id" + price, "{\"item\":\"tea\",\"price\":" + price + "}", 0);
                }
            }

            connectors.sink("table", List.of("prices"), context -> new ReplacingSink(), ConnectSettings.defaults());

            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(api.get("overview").body()).contains("rows.stale", "item=tea"));
            assertThat(health(splashdam)).contains("item=tea");
            assertThat(connectors.status("table").state()).isEqualTo(ConnectorState.RUNNING);
        }
    }

    private static String health(Splashdam splashdam) throws Exception {
        URI uri =
                URI.create("http://127.0.0.1:" + Broker.of(splashdam).console().port() + "/health");
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
