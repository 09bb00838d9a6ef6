package io.splashdam.perf.workload;

import io.splashdam.perf.workload.Shop.Order;
import io.splashdam.perf.workload.Shop.Sales;
import io.splashdam.perf.workload.Shop.Shipment;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.TimeWindowedKStream;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.WindowedSerdes;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Defines a topology together with the expected sum of its output. The topologies also run on Kafka Streams, so they
 * must use only the API that it has too.
 */
public enum Workload {
    /** Sums up the orders of each city in windows of five minutes. */
    ORDERS {
        @Override
        void build(SourceStreams sources, String output) {
            sales(byCity(sources.orders(), GRACE)).toStream().to(output, windowsOf(Shop.SALES));
        }
    },

    /** Repartitions orders by customer, and joins them with a table of customers that was filled before. */
    ENRICHMENT {
        @Override
        void build(SourceStreams sources, String output) {
            sources.shipments().to(output, Produced.with(TEXT, Shop.SHIPMENT));
        }

        @Override
        boolean emitsUpdates() {
            return false;
        }
    },

    /** Joins a table of orders with a table of customers by a foreign key. */
    FOREIGNKEY {
        @Override
        void build(SourceStreams sources, String output) {
            sources.builder()
                    .table(sources.topics().get(0), Consumed.with(TEXT, Shop.ORDER))
                    .join(
                            sources.builder().table(sources.topics().get(1), Consumed.with(TEXT, Shop.CUSTOMER)),
                            (Order order) -> order.customer(),
                            Shipment::of)
                    .toStream()
                    .filter((id, shipment) -> shipment != null)
                    .to(output, Produced.with(TEXT, Shop.SHIPMENT));
        }
    },
    /** Filters out empty orders, and changes two fields of the others. */
    CLEANUP {
        @Override
        void build(SourceStreams sources, String output) {
            sources.orders()
                    .filter((id, order) -> order.hasItems())
                    .mapValues(Order::cleaned)
                    .to(output, Produced.with(TEXT, Shop.ORDER));
        }

        @Override
        boolean emitsUpdates() {
            return false;
        }
    },

    /** Counts the words in lines of ten words. The sum of all counts is ten times the number of lines. */
    WORDCOUNT {
        @Override
        void build(SourceStreams sources, String output) {
            sources.stream(0)
                    .flatMapValues(line -> Arrays.asList(line.split(" ", -1)))
                    .groupBy((key, word) -> word, Grouped.with(TEXT, TEXT))
                    .count()
                    .toStream()
                    .to(output, Produced.with(TEXT, Serdes.Long()));
        }

        @Override
        public long target(long records) {
            return records * Inputs.WORDS_PER_LINE;
        }
    },

    /** Filters out half of the records and converts the others to upper case. */
    MAP {
        @Override
        void build(SourceStreams sources, String output) {
            sources.stream(0)
                    .filter((key, value) -> (value.charAt(0) & 1) == 0)
                    .map((key, value) -> KeyValue.pair(key, value.toUpperCase(Locale.ROOT)))
                    .to(output, Produced.with(TEXT, TEXT));
        }

        @Override
        public long target(long records) {
            return records / 2;
        }

        @Override
        boolean emitsUpdates() {
            return false;
        }
    },

    /** Counts records by key. */
    COUNT {
        @Override
        void build(SourceStreams sources, String output) {
            sources.stream(0)
                    .groupByKey(Grouped.with(TEXT, TEXT))
                    .count()
                    .toStream()
                    .to(output, Produced.with(TEXT, Serdes.Long()));
        }
    },

    /** Counts records by key, with nearly as many keys as records, so that the state does not fit into memory. */
    LARGESTATE {
        @Override
        void build(SourceStreams sources, String output) {
            COUNT.build(sources, output);
        }
    },

    /** Counts records by key in windows of ten seconds. */
    WINDOW {
        @Override
        void build(SourceStreams sources, String output) {
            sources.stream(0)
                    .groupByKey(Grouped.with(TEXT, TEXT))
                    .windowedBy(TimeWindows.ofSizeWithNoGrace(WINDOW_SIZE))
                    .count()
                    .toStream()
                    .to(
                            output,
                            Produced.with(
                                    WindowedSerdes.timeWindowedSerdeFrom(String.class, WINDOW_SIZE.toMillis()),
                                    Serdes.Long()));
        }
    },

    /** Counts records by key and session. When two sessions are merged, the output also contains their deletion. */
    SESSIONS {
        @Override
        void build(SourceStreams sources, String output) {
            sources.stream(0)
                    .groupByKey(Grouped.with(TEXT, TEXT))
                    .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(SESSION_GAP))
                    .count()
                    .toStream()
                    .to(output, Produced.with(WindowedSerdes.sessionWindowedSerdeFrom(String.class), Serdes.Long()));
        }
    },

    /** Joins each record with a row of a table that was filled before. */
    TABLEJOIN {
        @Override
        void build(SourceStreams sources, String output) {
            sources.stream(0)
                    .leftJoin(
                            sources.builder().table(sources.topics().get(1), Consumed.with(TEXT, TEXT)),
                            (value, row) -> row == null ? NOT_FOUND + value : value + row,
                            Joined.with(TEXT, TEXT, TEXT))
                    .to(output, Produced.with(TEXT, TEXT));
        }

        @Override
        boolean emitsUpdates() {
            return false;
        }
    },

    /** Joins two streams within five seconds. Every key occurs once in each stream. */
    STREAMJOIN {
        @Override
        void build(SourceStreams sources, String output) {
            sources.stream(0)
                    .join(
                            sources.stream(1),
                            (left, right) -> left + right,
                            JoinWindows.ofTimeDifferenceWithNoGrace(JOIN_DIFFERENCE),
                            StreamJoined.with(TEXT, TEXT, TEXT))
                    .to(output, Produced.with(TEXT, TEXT));
        }

        @Override
        public long target(long records) {
            return records / 2;
        }

        @Override
        boolean emitsUpdates() {
            return false;
        }
    };

    static final Serde<String> TEXT = Serdes.String();
    static final Duration WINDOW_SIZE = Duration.ofSeconds(10);
    private static final Duration JOIN_DIFFERENCE = Duration.ofSeconds(5);
    static final Duration SESSION_GAP = Duration.ofSeconds(5);

    /** Behind a repartitioning, Kafka Streams would otherwise drop most records of a backlog as late. */
    static final Duration GRACE = Duration.ofDays(1);

    /** The first character of an output value whose join partner was not found, which is an error. */
    private static final char NOT_FOUND = '-';

    abstract void build(SourceStreams sources, String output);

    static TimeWindowedKStream<String, Order> byCity(KStream<String, Order> orders, Duration grace) {
        return orders.filter((id, order) -> order.hasItems())
                .groupBy((id, order) -> order.city(), Grouped.with(TEXT, Shop.ORDER))
                .windowedBy(TimeWindows.ofSizeAndGrace(Shop.WINDOW_SIZE, grace));
    }

    static KTable<Windowed<String>, Sales> sales(TimeWindowedKStream<String, Order> orders) {
        return orders.aggregate(
                () -> Sales.NONE, (city, order, sales) -> sales.plus(order), Materialized.with(TEXT, Shop.SALES));
    }

    static <V> Produced<Windowed<String>, V> windowsOf(Serde<V> values) {
        return Produced.with(WindowedSerdes.timeWindowedSerdeFrom(String.class, Shop.WINDOW_SIZE.toMillis()), values);
    }

    /** Returns true if the values are the records of {@link Shop}. */
    public boolean isJson() {
        return this == ORDERS || this == ENRICHMENT || this == FOREIGNKEY || this == CLEANUP;
    }

    /** Returns the sum of the last counts of all keys, or the number of outputs. Does not apply to JSON workloads. */
    public long target(long records) {
        return records;
    }

    /** Returns true if each output replaces the previous one with its key. */
    boolean emitsUpdates() {
        return true;
    }

    /** Returns a number of inputs that takes several seconds to process. */
    public long defaultRecords() {
        return this == WORDCOUNT || isJson() ? 2_000_000 : 6_000_000;
    }

    /** Builds the topology for the given input and output topics. */
    public Topology topology(List<String> inputs, String output) {
        StreamsBuilder builder = new StreamsBuilder();
        build(new SourceStreams(builder, inputs), output);
        return builder.build();
    }

    /** The input streams of a topology. */
    record SourceStreams(StreamsBuilder builder, List<String> topics) {
        KStream<String, String> stream(int topic) {
            return builder.stream(topics.get(topic), Consumed.with(TEXT, TEXT));
        }

        KStream<String, Shipment> shipments() {
            return orders().selectKey((id, order) -> order.customer())
                    .join(
                            builder.table(topics.get(1), Consumed.with(TEXT, Shop.CUSTOMER)),
                            Shipment::of,
                            Joined.with(TEXT, Shop.ORDER, Shop.CUSTOMER));
        }

        KStream<String, Order> orders() {
            return builder.stream(topics.get(0), Consumed.with(TEXT, Shop.ORDER));
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
