package io.splashdam.console.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.StringValue;
import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.console.Api;
import io.splashdam.schemas.serde.SchemaSerdes;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.WindowedSerdes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Timeout(180)
class StoresWithSchemasIT {
    private Api api;

    record City(String name) {}

    record Flag(boolean eachByteBecomesManyCharacters) {}

    record Flags(List<Flag> all) {}

    private JsonNode page(String query) {
        return await().atMost(Duration.ofSeconds(60))
                .pollDelay(Duration.ZERO)
                .until(
                        () -> api.get("streams/shop/stores/" + query),
                        page -> page.status() == 200 && !page.body().contains("undecoded"))
                .json();
    }

    @Test
    void rowsAreJsonAndPagesHaveALimit(@TempDir Path temp) throws InterruptedException {
        Serde<City> cities = SchemaSerdes.avro(City.class);
        Serde<StringValue> texts = SchemaSerdes.protobuf(StringValue.class);
        Serde<Flags> flags = SchemaSerdes.avro(Flags.class);
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> orders = builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()));
        orders.map((key, order) -> KeyValue.pair(new City("Riga"), StringValue.of(order)))
                .groupByKey(Grouped.with(cities, texts))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1)))
                .reduce((first, last) -> last, Materialized.as("windows"))
                .mapValues(
                        value -> value,
                        Materialized.as("latest", new WindowedSerdes.TimeWindowedSerde<>(cities, 86_400_000), texts));
        orders.mapValues(order -> new Flags(Collections.nCopies(10_000, new Flag(true))))
                .toTable(Materialized.as("large", Serdes.String(), flags));
        orders.mapValues(order -> new City(order))
                .toTable(Materialized.as("unread", Serdes.String(), SchemaSerdes.json(City.class)));
        var config = StreamsConfig.of("shop").with("state.dir", temp).with("default.dsl.store", "in_memory");
        try (Splashdam node = Splashdam.inMemory(Map.of("schemas.listener", "127.0.0.1:0"));
                var app = new KafkaStreams(builder.build(), config, Embedded.on(node))) {
            api = new Api(node.console(0));
            node.client().createTopic("orders", 1, Map.of());
            try (var writer = TopicWriter.of(node, "orders", Serdes.String(), Serdes.String())) {
                List.of("a", "b", "c", "d", "e").forEach(key -> writer.write(key, "tea", 1));
            }
            app.start();
            assertThat(app.awaitCaughtUp(Duration.ofSeconds(60))).isTrue();

            assertThat(page("windows").at("/rows/0").valueStream().map(JsonNode::asString))
                    .containsExactly("{\"name\":\"Riga\"}", "0", "86400000", "{\"value\":\"tea\"}");
            assertThat(page("latest").at("/rows/0/key").asString())
                    .isEqualTo("{\"key\":{\"name\":\"Riga\"},\"start\":0}");
            JsonNode first = page("large");
            List<String> keys = new ArrayList<>(first.findValuesAsString("key"));
            assertThat(keys).hasSize(3);
            keys.addAll(page("large?next=" + first.get("next").asString()).findValuesAsString("key"));
            assertThat(keys).containsExactly("a", "b", "c", "d", "e");

            Broker.of(node).schemaRegistry().close();
            assertThat(api.get("streams/shop/stores/unread")
                            .json()
                            .at("/rows/0/value")
                            .asString())
                    .contains("does not respond", "\"hex\":\"00000000");
        }
    }
}
