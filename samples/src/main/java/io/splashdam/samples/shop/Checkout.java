package io.splashdam.samples.shop;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.serde.JsonSerde;
import java.math.BigDecimal;
import java.time.Duration;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Charges each order to the card of its customer, and counts the paid orders per city and minute. */
final class Checkout {
    // The key of these topics is the id of the customer.
    static final String ORDERS = "orders";
    static final String CUSTOMERS = "customers";
    static final String CITY_MINUTES = "city-minutes";
    static final String CHARGED = "charged";

    record Order(String id, String city, int items, BigDecimal total) {}

    record Customer(String name, String card) {}

    record Purchase(Order order, Customer customer) {}

    record CityCount(String city, String since, long orders) {}

    private static final Serde<String> KEYS = Serdes.String();
    private static final Serde<Order> ORDER = JsonSerde.of(Order.class);

    private Checkout() {}

    static Topology topology(CardService cards) {
        StreamsBuilder builder = new StreamsBuilder();
        // With the timestamp 0, even a late order finds its customer.
        KTable<String, Customer> customers = builder.table(
                CUSTOMERS,
                Consumed.with(KEYS, JsonSerde.of(Customer.class)).withTimestampExtractor((record, previous) -> 0L),
                Materialized.as("customer"));
        Watermarks watermarks = Watermarks.outOfOrderness(Duration.ofSeconds(5));

        KStream<String, Order> charged = builder.stream(
                        ORDERS, Consumed.with(KEYS, ORDER).withWatermarks(watermarks))
                .join(customers, Purchase::new, Joined.as("with-customer"))
                .mapValues(cards::charge, Named.as("charge"));
        charged.to(CHARGED, Produced.with(KEYS, ORDER));

        charged.groupBy((customer, order) -> order.city(), Grouped.with("by-city", KEYS, ORDER))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .count(Named.as("per-city"), Materialized.as("orders-per-city"))
                .toStream()
                .map(Checkout::row, Named.as("to-row"))
                .to(CITY_MINUTES, Produced.with(KEYS, JsonSerde.of(CityCount.class)));
        return builder.build();
    }

    private static KeyValue<String, CityCount> row(Windowed<String> city, long orders) {
        return KeyValue.pair(
                city.key(), new CityCount(city.key(), city.window().startTime().toString(), orders));
    }
}
