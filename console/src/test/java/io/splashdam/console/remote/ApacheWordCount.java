package io.splashdam.console.remote;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.state.Stores;

/** Counts the words of the topic {@code lines} over TCP, with Apache's Kafka Streams. */
final class ApacheWordCount {
    private ApacheWordCount() {}

    static KafkaStreams start(String id, String bootstrap, Path directory, Map<String, ?> others) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String()).withName("read"))
                .flatMapValues(line -> List.of(line.split(" ")), Named.as("split"))
                .groupBy((key, word) -> word, Grouped.with("words", Serdes.String(), Serdes.String()))
                .count(Named.as("tally"), Materialized.as(Stores.inMemoryKeyValueStore("counts")));
        Properties settings = new Properties();
        settings.putAll(
                Map.of("application.id", id, "bootstrap.servers", bootstrap, "state.dir", directory.toString()));
        settings.putAll(others);
        KafkaStreams app = new KafkaStreams(builder.build(), settings);
        app.start();
        return app;
    }
}
