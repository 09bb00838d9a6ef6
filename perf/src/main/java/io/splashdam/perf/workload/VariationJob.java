package io.splashdam.perf.workload;

import static io.splashdam.perf.workload.Workload.TEXT;

import io.splashdam.perf.workload.Inputs.InputReceiver;
import io.splashdam.perf.workload.Shop.Order;
import io.splashdam.perf.workload.Shop.Sales;
import io.splashdam.perf.workload.Shop.Shipment;
import io.splashdam.perf.workload.ShopLoop.CityWindow;
import io.splashdam.perf.workload.Variation.Segment;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Combines a variation with an input, and computes its exact results without a streams library. */
public record VariationJob(Variation variation, long records, long seed) implements Job {
    private static final String TOPIC = "orders";

    /** Orders at this time close all earlier windows. There are enough of them to reach each partition. */
    private static final Instant CLOSING_TIME = Instant.parse("2024-01-01T00:00:00Z");

    private static final int CLOSING_ORDERS = 100;

    @Override
    public String name() {
        String name = variation.name().toLowerCase(Locale.ROOT).replace('_', '-');
        return variation == Variation.FLINK ? name : "variation-" + name;
    }

    private Job base() {
        return new WorkloadJob(variation.base(), records, seed);
    }

    @Override
    public List<String> topics() {
        return base().topics().stream().map(topic -> topic + "-" + name()).toList();
    }

    @Override
    public Topology topology(List<String> inputs, String output) {
        var builder = new StreamsBuilder();
        variation.build(new Workload.SourceStreams(builder, inputs), output);
        return builder.build();
    }

    @Override
    public boolean emitsUpdates() {
        return !hasFinalResults() && variation != Variation.BRANCHES;
    }

    /** Flink has its offsets in checkpoints, and can report them to Kafka ten seconds later. */
    @Override
    public boolean endsWithItsOutput() {
        return variation == Variation.FLINK;
    }

    private boolean hasFinalResults() {
        return variation == Variation.SUPPRESS || variation == Variation.FLINK;
    }

    @Override
    public void generate(InputReceiver receiver) {
        if (variation.base() == Workload.ORDERS) {
            generate(variation.orderClass(), receiver);
        } else {
            base().generate(receiver);
        }
    }

    private <T> void generate(OrderClass<T> type, InputReceiver receiver) {
        boolean isByCity = variation == Variation.SUPPRESS || variation == Variation.LIBRDKAFKA;
        Consumer<Order> append = order -> receiver.append(
                0,
                order.at().toEpochMilli(),
                bytes(TEXT, isByCity ? order.city() : order.id()),
                bytes(type.serde(), type.from().apply(order)));
        forEachOrder(append);
        for (int i = 0; i < CLOSING_ORDERS && hasFinalResults(); i++) {
            append.accept(new Order("last" + i, "", "last" + i, 1, 0, CLOSING_TIME));
        }
    }

    private void forEachOrder(Consumer<Order> action) {
        base().generate((topic, timestampMs, key, value) -> {
            Order order = Shop.ORDER.deserializer().deserialize(TOPIC, value);
            String city = variation == Variation.HOT_KEY && timestampMs % 10 != 0 ? "capital" : order.city();
            action.accept(new Order(order.id(), order.customer(), city, order.items(), order.cents(), order.at()));
        });
    }

    @Override
    public void computeResults(BiConsumer<byte[], byte[]> results) {
        BiConsumer<byte[], Sales> emit = (key, sales) -> {
            if (variation != Variation.TABLE_FILTER || sales.maxCents() >= Variation.LARGE_CENTS) {
                results.accept(key, bytes(Shop.SALES, sales));
            }
        };
        switch (variation) {
            case WATERMARKS, SUPPRESS, PARTITIONS, FOREIGN_KEY, BRANCHES, FLINK -> base().computeResults(results);
            case SETTERS, AVRO, PROTOBUF -> reduce(variation.orderClass(), results);
            case TABLE_FILTER, HOT_KEY ->
                sum(Order::hasItems, CityWindow::of).forEach((key, sales) -> emit.accept(key.bytes(), sales));
            case SELECT_KEY ->
                sum(Order::hasItems, CityWindow::of)
                        .forEach((key, sales) -> emit.accept(bytes(TEXT, key.city() + "@" + key.startMs()), sales));
            case JSON_KEY ->
                sum(any -> true, Segment::of)
                        .forEach((key, sales) -> emit.accept(bytes(Variation.SEGMENT, key), sales));
            case PROCESSOR, LIBRDKAFKA ->
                sum(any -> true, Order::city).forEach((key, sales) -> emit.accept(bytes(TEXT, key), sales));
            case JOIN_AND_SUM -> {
                Map<String, Long> cents = new HashMap<>();
                base().computeResults((customer, value) -> {
                    Shipment shipment = Shop.SHIPMENT.deserializer().deserialize(TOPIC, value);
                    cents.merge(shipment.city(), shipment.cents(), Long::sum);
                });
                cents.forEach((city, sum) -> results.accept(bytes(TEXT, city), bytes(Serdes.Long(), sum)));
            }
        }
    }

    private <K> Map<K, Sales> sum(Predicate<Order> isCounted, Function<Order, K> key) {
        Map<K, Sales> sales = new HashMap<>();
        forEachOrder(order -> {
            if (isCounted.test(order)) {
                sales.compute(key.apply(order), (same, sum) -> (sum == null ? Sales.NONE : sum).plus(order));
            }
        });
        return sales;
    }

    private <T> void reduce(OrderClass<T> type, BiConsumer<byte[], byte[]> results) {
        Map<CityWindow, T> sums = new HashMap<>();
        forEachOrder(order -> sums.merge(CityWindow.of(order), type.from().apply(order), type::sum));
        sums.forEach((window, sum) -> results.accept(window.bytes(), bytes(type.serde(), sum)));
    }

    private static <T> byte[] bytes(Serde<T> serde, T value) {
        return serde.serializer().serialize(TOPIC, value);
    }
}
