package org.example.dropin;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;

/**
 * Counts the same records with Splashdam's API on an embedded broker, and with the API of Kafka Streams through its
 * listener.
 */
public final class BothArtifacts {
    private BothArtifacts() {}

    /** Ends when both applications have counted a record in RocksDB. */
    public static void main(String[] arguments) throws InterruptedException {
        CountDownLatch counted = new CountDownLatch(2);
        var ours = new io.splashdam.streams.StreamsBuilder();
        ours.stream("in").groupByKey().count().toStream().foreach((key, count) -> counted.countDown());
        StreamsBuilder theirs = new StreamsBuilder();
        theirs.stream("in").groupByKey().count().toStream().foreach((key, count) -> counted.countDown());

        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopicIfAbsent("in", 1, Map.of());
            try (var writer = TopicWriter.of(splashdam, "in", Serdes.String(), Serdes.String())) {
                writer.write("key", "value", 1);
            }
            String bootstrap = splashdam.listen(0);
            try (var embedded = new io.splashdam.streams.KafkaStreams(
                            ours.build(), settings("embedded", bootstrap), Embedded.on(splashdam));
                    KafkaStreams relocated = new KafkaStreams(theirs.build(), settings("relocated", bootstrap))) {
                embedded.start();
                relocated.start();
                counted.await();
            }
        }
    }

    private static Properties settings(String applicationId, String bootstrap) {
        Properties settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, applicationId);
        settings.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap);
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        // Each artifact must find its own class of this name.
        settings.put(
                StreamsConfig.DEFAULT_TIMESTAMP_EXTRACTOR_CLASS_CONFIG,
                "org.apache.kafka.streams.processor.WallclockTimestampExtractor");
        return settings;
    }
}
