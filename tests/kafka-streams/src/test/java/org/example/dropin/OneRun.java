package org.example.dropin;

import java.util.List;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;

/** Counts three words of the topic {@code lines}, and ends. The arguments are the brokers and the guarantee. */
public final class OneRun {
    private OneRun() {}

    public static void main(String[] arguments) throws InterruptedException {
        Properties settings = new Properties();
        settings.put("application.id", "once");
        settings.put("bootstrap.servers", arguments[0]);
        settings.put("processing.guarantee", arguments[1]);
        settings.put("statestore.cache.max.bytes", 0);
        settings.put("consumer.session.timeout.ms", 60_000);
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        CountDownLatch counted = new CountDownLatch(3);
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("lines")
                .flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word)
                .count()
                .toStream()
                .peek((word, count) -> counted.countDown())
                .mapValues(String::valueOf)
                .to("counts");
        Topology topology = builder.build();
        new TopologyTestDriver(topology, settings).close();
        try (KafkaStreams streams = new KafkaStreams(topology, settings)) {
            streams.start();
            counted.await();
        }
    }
}
