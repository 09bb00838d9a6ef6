package io.splashdam.samples.enrichment;

import io.splashdam.broker.Splashdam;
import io.splashdam.samples.Sample;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Joins orders with the customers' cities at the time of the order: {@code bin/splashdam sample enrichment}. */
public final class Enrichment implements Sample {
    // Key: customer. Value: item.
    static final String ORDERS = "orders";
    // Key: customer. Value: city.
    static final String CUSTOMERS = "customers";
    // Key: customer. Value: item and city.
    static final String SHIPMENTS = "shipments";

    private static final Serde<String> TEXT = Serdes.String();

    static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, String> customers = builder.table(CUSTOMERS, Materialized.as("cities", TEXT, TEXT));
        KStream<String, String> orders = builder.stream(ORDERS, Consumed.with(TEXT, TEXT));
        orders.leftJoin(customers, (order, city) -> order + " to " + (city == null ? "an unknown address" : city))
                .to(SHIPMENTS, Produced.with(TEXT, TEXT));
        return builder.build();
    }

    @Override
    public void run(Path directory, PrintStream out) throws InterruptedException {
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"))) {
            for (String topic : new String[] {ORDERS, CUSTOMERS, SHIPMENTS}) {
                splashdam.client().createTopicIfAbsent(topic, 2, Map.of());
            }
            StreamsConfig config = StreamsConfig.of("enrichment").with("state.dir", directory.resolve("state"));
            try (KafkaStreams app = new KafkaStreams(topology(), config, Embedded.on(splashdam));
                    var customers = TopicWriter.of(splashdam, CUSTOMERS, TEXT, TEXT);
                    var orders = TopicWriter.of(splashdam, ORDERS, TEXT, TEXT)) {
                app.start();
                customers.write("ada", "London", 1);
                customers.write("grace", "New York", 1);
                customers.flush();
                app.awaitCaughtUp(Duration.ofSeconds(30));
                orders.write("ada", "a loom", 2);
                orders.write("grace", "a clock", 2);
                // Alan has no row in the table.
                orders.write("alan", "an apple", 2);
                orders.flush();
                app.awaitCaughtUp(Duration.ofSeconds(30));
                // This does not change the shipments of earlier orders.
                customers.write("ada", "Turin", 3);
                customers.flush();
                app.awaitCaughtUp(Duration.ofSeconds(30));
                orders.write("ada", "a pen", 4);
                orders.flush();
                app.awaitCaughtUp(Duration.ofSeconds(30));
            }
            TopicReader.forEach(
                    splashdam, SHIPMENTS, TEXT, TEXT, (customer, what) -> out.println(customer + ": " + what));
        }
    }
}
