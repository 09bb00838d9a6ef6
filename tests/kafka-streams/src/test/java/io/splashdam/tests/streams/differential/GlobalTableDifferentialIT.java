package io.splashdam.tests.streams.differential;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares global tables and stores, and joins with them, with those of Kafka Streams. */
@Tag("scaled")
class GlobalTableDifferentialIT {
    private static final Inputs MANY = Inputs.USUAL.withSteps(250);

    /** Fills a store with the lengths of the values, by keys in upper case. */
    private static final class TheirFill
            implements org.apache.kafka.streams.processor.api.Processor<String, String, Void, Void> {
        private org.apache.kafka.streams.state.KeyValueStore<String, String> store;

        @Override
        public void init(org.apache.kafka.streams.processor.api.ProcessorContext<Void, Void> context) {
            store = context.getStateStore("filled");
        }

        @Override
        public void process(org.apache.kafka.streams.processor.api.Record<String, String> record) {
            if (record.key() != null) {
                store.put(record.key(), record.value() == null ? null : record.value() + "@" + record.timestamp());
            }
        }
    }

    private static final class OurFill
            implements io.splashdam.streams.processor.api.Processor<String, String, Void, Void> {
        private io.splashdam.streams.state.KeyValueStore<String, String> store;

        @Override
        public void init(io.splashdam.streams.processor.api.ProcessorContext<Void, Void> context) {
            store = context.getStateStore("filled");
        }

        @Override
        public void process(io.splashdam.streams.processor.api.Record<String, String> record) {
            if (record.key() != null) {
                store.put(record.key(), record.value() == null ? null : record.value() + "@" + record.timestamp());
            }
        }
    }

    /** Reads the filled store and a global table, without being connected to them. */
    private static final class TheirAsk
            implements org.apache.kafka.streams.processor.api.FixedKeyProcessor<String, String, String> {
        private org.apache.kafka.streams.processor.api.FixedKeyProcessorContext<String, String> context;
        private org.apache.kafka.streams.state.KeyValueStore<String, String> store;

        @Override
        public void init(org.apache.kafka.streams.processor.api.FixedKeyProcessorContext<String, String> context) {
            this.context = context;
            this.store = context.getStateStore("filled");
        }

        @Override
        public void process(org.apache.kafka.streams.processor.api.FixedKeyRecord<String, String> record) {
            StringBuilder all = new StringBuilder(record.key() + "=" + store.get("k1"));
            try (var entries = store.range("k0", "k2")) {
                entries.forEachRemaining(
                        entry -> all.append(' ').append(entry.key).append(entry.value));
            }
            context.forward(record.withValue(all.toString()));
        }
    }

    private static final class OurAsk
            implements io.splashdam.streams.processor.api.FixedKeyProcessor<String, String, String> {
        private io.splashdam.streams.processor.api.FixedKeyProcessorContext<String, String> context;
        private io.splashdam.streams.state.KeyValueStore<String, String> store;

        @Override
        public void init(io.splashdam.streams.processor.api.FixedKeyProcessorContext<String, String> context) {
            this.context = context;
            this.store = context.getStateStore("filled");
        }

        @Override
        public void process(io.splashdam.streams.processor.api.FixedKeyRecord<String, String> record) {
            StringBuilder all = new StringBuilder(record.key() + "=" + store.get("k1"));
            try (var entries = store.range("k0", "k2")) {
                entries.forEachRemaining(
                        entry -> all.append(' ').append(entry.key).append(entry.value));
            }
            context.forward(record.withValue(all.toString()));
        }
    }

    static Stream<Case> cases() {
        return Stream.of(
                        Case.of(
                                "inner, by the value's first letter",
                                b -> {
                                    var table = b.<String, String>globalTable("table");
                                    b.<String, String>stream("in")
                                            .join(
                                                    table,
                                                    (k, v) -> v == null || v.startsWith("a") ? null : "k" + v.charAt(1),
                                                    (l, r) -> l + "+" + r)
                                            .to("out");
                                },
                                b -> {
                                    var table = b.<String, String>globalTable("table");
                                    b.<String, String>stream("in")
                                            .join(
                                                    table,
                                                    (k, v) -> v == null || v.startsWith("a") ? null : "k" + v.charAt(1),
                                                    (l, r) -> l + "+" + r)
                                            .to("out");
                                }),
                        Case.of(
                                "left, named, behind new keys, then counted",
                                b -> {
                                    var table = b.<String, String>globalTable(
                                            "table",
                                            org.apache.kafka.streams.kstream.Consumed.as("read"),
                                            org.apache.kafka.streams.kstream.Materialized.as("kept"));
                                    b.<String, String>stream("in")
                                            .filter((k, v) -> v != null)
                                            .selectKey((k, v) -> v.length() % 2 == 0 ? null : "k" + v.charAt(1))
                                            .leftJoin(
                                                    table,
                                                    (k, v) -> k,
                                                    (k, l, r) -> k + l + "+" + r,
                                                    org.apache.kafka.streams.kstream.Named.as("enrich"))
                                            .groupByKey()
                                            .count()
                                            .toStream()
                                            .mapValues(n -> "" + n)
                                            .to("out");
                                },
                                b -> {
                                    var table = b.<String, String>globalTable(
                                            "table",
                                            io.splashdam.streams.kstream.Consumed.as("read"),
                                            io.splashdam.streams.kstream.Materialized.as("kept"));
                                    b.<String, String>stream("in")
                                            .filter((k, v) -> v != null)
                                            .selectKey((k, v) -> v.length() % 2 == 0 ? null : "k" + v.charAt(1))
                                            .leftJoin(
                                                    table,
                                                    (k, v) -> k,
                                                    (k, l, r) -> k + l + "+" + r,
                                                    io.splashdam.streams.kstream.Named.as("enrich"))
                                            .groupByKey()
                                            .count()
                                            .toStream()
                                            .mapValues(n -> "" + n)
                                            .to("out");
                                }),
                        Case.of(
                                "a global table that the topology writes itself",
                                b -> {
                                    var table = b.<String, String>globalTable("own");
                                    var in = b.<String, String>stream("in");
                                    in.leftJoin(table, (k, v) -> k, (l, r) -> l + "+" + r)
                                            .to("out");
                                    in.mapValues(v -> "<" + v + ">").to("own");
                                },
                                b -> {
                                    var table = b.<String, String>globalTable("own");
                                    var in = b.<String, String>stream("in");
                                    in.leftJoin(table, (k, v) -> k, (l, r) -> l + "+" + r)
                                            .to("out");
                                    in.mapValues(v -> "<" + v + ">").to("own");
                                }),
                        Case.of(
                                "a global store, filled and asked by processors",
                                b -> {
                                    b.addGlobalStore(
                                            org.apache.kafka.streams.state.Stores.keyValueStoreBuilder(
                                                    org.apache.kafka.streams.state.Stores.inMemoryKeyValueStore(
                                                            "filled"),
                                                    org.apache.kafka.common.serialization.Serdes.String(),
                                                    org.apache.kafka.common.serialization.Serdes.String()),
                                            "table",
                                            org.apache.kafka.streams.kstream.Consumed.<String, String>with(null, null),
                                            TheirFill::new);
                                    b.<String, String>stream("in")
                                            .processValues(TheirAsk::new)
                                            .to("out");
                                },
                                b -> {
                                    b.addGlobalStore(
                                            io.splashdam.streams.state.Stores.keyValueStoreBuilder(
                                                    io.splashdam.streams.state.Stores.inMemoryKeyValueStore("filled"),
                                                    org.apache.kafka.common.serialization.Serdes.String(),
                                                    org.apache.kafka.common.serialization.Serdes.String()),
                                            "table",
                                            io.splashdam.streams.kstream.Consumed.<String, String>with(null, null),
                                            OurFill::new);
                                    b.<String, String>stream("in")
                                            .processValues(OurAsk::new)
                                            .to("out");
                                }))
                .map(c -> c.with(MANY));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void likeKafkaStreams(Case topology) {
        Oracle.compare(topology);
    }
}
