package org.example;

import io.apicurio.registry.serde.avro.AvroSerde;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;

/** Counts three words as Avro records, which pass a repartition topic and a store, and ends. */
public final class WordCount {
    private static final Schema COUNT =
            SchemaBuilder.record("Count").fields().requiredLong("count").endRecord();

    private WordCount() {}

    /** The arguments are the addresses of the broker and the registry. */
    public static void main(String[] arguments) throws InterruptedException {
        CountDownLatch counted = new CountDownLatch(3);
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String()))
                .flatMapValues(line -> List.of(line.split(" ")))
                .selectKey((key, word) -> word)
                .mapValues(word -> count(1))
                .groupByKey(Grouped.as("words"))
                .reduce((one, other) -> count((Long) one.get("count") + (Long) other.get("count")), Materialized.as("counts"))
                .toStream()
                .peek((word, count) -> counted.countDown())
                .mapValues(count -> count.get("count").toString())
                .to("counts", Produced.with(Serdes.String(), Serdes.String()));
        Properties settings = new Properties();
        settings.put(StreamsConfig.APPLICATION_ID_CONFIG, "avro");
        settings.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, arguments[0]);
        settings.put(StreamsConfig.DEFAULT_KEY_SERDE_CLASS_CONFIG, Serdes.StringSerde.class);
        settings.put(StreamsConfig.DEFAULT_VALUE_SERDE_CLASS_CONFIG, AvroSerde.class);
        settings.put(StreamsConfig.STATESTORE_CACHE_MAX_BYTES_CONFIG, 0);
        settings.put("apicurio.registry.url", arguments[1]);
        settings.put("apicurio.registry.auto-register", true);
        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
            streams.setStateListener((state, before) -> {
                if (state == KafkaStreams.State.ERROR) {
                    Runtime.getRuntime().halt(1);
                }
            });
            streams.start();
            counted.await();
        }
        // The registry's client has threads that are not daemons.
        System.exit(0);
    }

    private static GenericRecord count(long count) {
        return new GenericRecordBuilder(COUNT).set("count", count).build();
    }
}
