package io.splashdam.console.remote;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;

/** Counts the words of the topic {@code lines} over TCP, with Splashdam. */
final class OwnWordCount {
    private OwnWordCount() {}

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
