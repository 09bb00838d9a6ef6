package org.example.dropin.dsl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Locale;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;

/**
 * Joins orders with prices, and reads their keys in lower case. Each start restores the table. The arguments
 * are the brokers and the value of {@code topology.optimization}.
 */
public final class LowerCaseKeys {
    private LowerCaseKeys() {}

    public static void main(String[] arguments) {
        Serde<String> keys = Serdes.serdeFrom(
                new StringSerializer(), (topic, bytes) -> new String(bytes, UTF_8).toLowerCase(Locale.ROOT));
        Consumed<String, String> input = Consumed.with(keys, Serdes.String());
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders", input)
                .leftJoin(builder.table("prices", input), (order, price) -> order + " for " + price)
                .to("out");
        Properties settings = Runs.settings(
                "bootstrap.servers", arguments[0], "topology.optimization", arguments[1], "group.instance.id", "only");
        KafkaStreams streams = new KafkaStreams(builder.build(settings), settings);
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.cleanUp();
        streams.start();
    }
}
