package io.splashdam.perf.workload;

import static io.splashdam.perf.workload.Workload.GRACE;
import static io.splashdam.perf.workload.Workload.TEXT;
import static io.splashdam.perf.workload.Workload.byCity;
import static io.splashdam.perf.workload.Workload.sales;

import io.splashdam.perf.workload.Shop.Order;
import io.splashdam.perf.workload.Shop.Sales;
import io.splashdam.perf.workload.Workload.SourceStreams;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindowedKStream;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Watermarks;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.serde.JsonSerde;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.time.Duration;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Defines the topologies of ordinary variations of the JSON workloads. {@link VariationJob} has their inputs and results. */
public enum Variation {
    TABLE_FILTER("Filter behind a table"),
    SELECT_KEY("New key behind a window"),
    SETTERS("Class with setters"),
    AVRO("Avro class"),
    PROTOBUF("Protobuf class"),
    JSON_KEY("JSON key"),
    HOT_KEY("Hot key"),
    WATERMARKS("Watermarks"),
    SUPPRESS("Suppressed updates"),
    PROCESSOR("Processor with a store"),
    PARTITIONS("64 partitions"),
    LIBRDKAFKA("Inserted repartitioning"),
    FOREIGN_KEY("Foreign-key join"),
    JOIN_AND_SUM("Sum behind a join"),
    BRANCHES("Split and merge"),

    /** Is compared with {@code FlinkOrders}, because Kafka Streams would drop most records as late. */
    FLINK("Final results, beside Flink");

    static final Serde<Segment> SEGMENT = JsonSerde.of(Segment.class);
    static final long LARGE_CENTS = 9_950;

    private static final String STORE = "sales";
    private static final boolean HAS_WATERMARKS = KStream.class.getName().startsWith("io.splashdam.");

    private final String title;

    Variation(String title) {
        this.title = title;
    }

    /** A key with two fields. */
    public record Segment(String city, int items) {
        static Segment of(Order order) {
            return new Segment(order.city(), order.items());
        }
    }

    /** Returns a description for people. */
    public String title() {
        return title;
    }

    /** Returns the workload that is varied. */
    Workload base() {
        return switch (this) {
            case FOREIGN_KEY -> Workload.FOREIGNKEY;
            case JOIN_AND_SUM -> Workload.ENRICHMENT;
            case BRANCHES -> Workload.CLEANUP;
            default -> Workload.ORDERS;
        };
    }

    OrderClass<?> orderClass() {
        return switch (this) {
            case SETTERS -> OrderClass.withSetters();
            case AVRO -> OrderClass.avro();
            case PROTOBUF -> OrderClass.protobuf();
            default -> new OrderClass<>(Shop.ORDER, order -> order, order -> order);
        };
    }

    void build(SourceStreams sources, String output) {
        Produced<Windowed<String>, Sales> windows = Workload.windowsOf(Shop.SALES);
        switch (this) {
            case HOT_KEY, PARTITIONS, FOREIGN_KEY -> base().build(sources, output);
            case SETTERS, AVRO, PROTOBUF -> reduce(orderClass(), sources, output);
            case TABLE_FILTER ->
                sales(byCity(sources.orders(), GRACE))
                        .filter((window, sales) -> sales.maxCents() >= LARGE_CENTS)
                        .toStream()
                        .to(output, windows);
            case SELECT_KEY ->
                sales(byCity(sources.orders(), GRACE))
                        .toStream()
                        .selectKey((window, sales) ->
                                window.key() + "@" + window.window().start())
                        .to(output, Produced.with(TEXT, Shop.SALES));
            case WATERMARKS ->
                sales(HAS_WATERMARKS ? byWatermarks(sources) : byCity(sources.orders(), GRACE))
                        .toStream()
                        .to(output, windows);
            case FLINK ->
                sales(byWatermarks(sources).emitStrategy(EmitStrategy.onWindowClose()))
                        .toStream()
                        .to(output, windows);
            case SUPPRESS ->
                sales(sources.orders()
                                .filter((city, order) -> order.hasItems())
                                .groupByKey()
                                .windowedBy(TimeWindows.ofSizeWithNoGrace(Shop.WINDOW_SIZE)))
                        .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                        .toStream()
                        .to(output, windows);
            case JSON_KEY ->
                sum(
                        sources.orders().groupBy((id, order) -> Segment.of(order), Grouped.with(SEGMENT, Shop.ORDER)),
                        SEGMENT,
                        output);
            case LIBRDKAFKA -> sum(sources.orders().groupByKey(), TEXT, output);
            case PROCESSOR -> {
                sources.builder()
                        .addStateStore(
                                Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore(STORE), TEXT, Shop.SALES));
                sources.orders()
                        .selectKey((id, order) -> order.city())
                        .repartition(Repartitioned.with(TEXT, Shop.ORDER))
                        .process(RunningSales::new, STORE)
                        .to(output, Produced.with(TEXT, Shop.SALES));
            }
            case JOIN_AND_SUM ->
                sources.shipments()
                        .groupBy((customer, shipment) -> shipment.city(), Grouped.with(TEXT, Shop.SHIPMENT))
                        .aggregate(
                                () -> 0L,
                                (city, shipment, cents) -> cents + shipment.cents(),
                                Materialized.with(TEXT, Serdes.Long()))
                        .toStream()
                        .to(output, Produced.with(TEXT, Serdes.Long()));
            case BRANCHES ->
                sources
                        .orders()
                        .split()
                        .branch((id, order) -> order.items() > 5)
                        .branch((id, order) -> order.hasItems())
                        .noDefaultBranch()
                        .values()
                        .stream()
                        .map(branch -> branch.mapValues(Order::cleaned))
                        .reduce(KStream::merge)
                        .orElseThrow()
                        .to(output, Produced.with(TEXT, Shop.ORDER));
        }
    }

    private static TimeWindowedKStream<String, Order> byWatermarks(SourceStreams sources) {
        var consumed = Consumed.with(TEXT, Shop.ORDER).withWatermarks(Watermarks.ascending());
        return byCity(sources.builder().stream(sources.topics().get(0), consumed), Duration.ZERO);
    }

    private static <K> void sum(KGroupedStream<K, Order> orders, Serde<K> keys, String output) {
        orders.aggregate(
                        () -> Sales.NONE, (key, order, sales) -> sales.plus(order), Materialized.with(keys, Shop.SALES))
                .toStream()
                .to(output, Produced.with(keys, Shop.SALES));
    }

    private static <T> void reduce(OrderClass<T> type, SourceStreams sources, String output) {
        sources.builder().stream(sources.topics().get(0), Consumed.with(TEXT, type.serde()))
                .groupBy((id, order) -> type.toOrder().apply(order).city(), Grouped.with(TEXT, type.serde()))
                .windowedBy(TimeWindows.ofSizeAndGrace(Shop.WINDOW_SIZE, GRACE))
                .reduce(type::sum)
                .toStream()
                .to(output, Workload.windowsOf(type.serde()));
    }

    private static final class RunningSales extends ContextualProcessor<String, Order, String, Sales> {
        @Override
        public void process(Record<String, Order> record) {
            KeyValueStore<String, Sales> store = context().getStateStore(STORE);
            String city = Objects.requireNonNull(record.key());
            Sales sales = Objects.requireNonNullElse(store.get(city), Sales.NONE)
                    .plus(Objects.requireNonNull(record.value()));
            store.put(city, sales);
            context().forward(record.withValue(sales));
        }
    }
}
