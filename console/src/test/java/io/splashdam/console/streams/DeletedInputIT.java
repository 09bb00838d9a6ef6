package io.splashdam.console.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.connect.topic.TopicSource;
import io.splashdam.console.Api;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeletedInputIT {
    @Test
    void inputThatWasDeletedUnreadIsAFinding(@TempDir Path temp) {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            Api api = new Api(splashdam.console(0));
            LocalClient client = Broker.of(splashdam).client();
            client.createTopic("orders", 1, Map.of());
            write(splashdam, "a", "b", "c", "d");
            client.groupOffsets()
                    .commit("shop", Map.of(new TopicPartition("orders", 0), 1L))
                    .join();
            client.deleteRecordsBefore("orders", 0, 4).join();
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                    .foreach((key, order) -> {});

            try (var app = new KafkaStreams(
                    builder.build(), StreamsConfig.of("shop").with("state.dir", temp), Embedded.on(splashdam))) {
                app.start();

                await().atMost(Duration.ofMinutes(1))
                        .untilAsserted(() -> assertThat(api.get("overview").body())
                                .contains("records.deleted", "Up to 3 records were deleted"));
            }
        }
    }

    @Test
    void recordsThatATopicSourceHasMissedAreAFinding() {
        try (Splashdam splashdam = Splashdam.inMemory();
                var connectors = new ConnectRunner("copy", Embedded.on(splashdam))) {
            Api api = new Api(splashdam.console(0));
            LocalClient client = Broker.of(splashdam).client();
            client.createTopic("orders", 1, Map.of());
            write(splashdam, "a");
            var source = new TopicSource(() -> Embedded.on(splashdam), "orders");
            connectors.source("mirror", "copies", source, ConnectSettings.defaults());
            await().until(() -> connectors.status("mirror").records() == 1);
            connectors.pause("mirror");
            await().until(() -> connectors.status("mirror").state() == ConnectorState.PAUSED);
            write(splashdam, "b", "c", "d", "e");
            client.deleteRecordsBefore("orders", 0, 4).join();

            connectors.resume("mirror");

            await().until(() -> connectors.status("mirror").records() == 2);
            assertThat(connectors.status("mirror").missed()).isEqualTo(3);
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(api.get("overview").body()).contains("records.deleted"));
        }
    }

    private static void write(Splashdam splashdam, String... keys) {
        try (var writer = TopicWriter.of(splashdam, "orders", Serdes.String(), Serdes.String())) {
            List.of(keys).forEach(key -> writer.write(key, "order", 0));
        }
    }
}
