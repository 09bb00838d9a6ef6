package io.splashdam.tests.streams.differential;

import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares {@code transformValues} with that of Kafka Streams, including the stores that the transformers use. */
@Tag("scaled")
class TransformValuesDifferentialIT {
    private static final org.apache.kafka.common.serialization.Serde<String> STRING =
            org.apache.kafka.common.serialization.Serdes.String();
    private static final org.apache.kafka.common.serialization.Serde<Long> LONG =
            org.apache.kafka.common.serialization.Serdes.Long();

    /** Counts the changes of each key, including deletions. */
    static final class Theirs
            implements org.apache.kafka.streams.kstream.ValueTransformerWithKey<String, String, String> {
        private org.apache.kafka.streams.processor.ProcessorContext context;
        private org.apache.kafka.streams.state.KeyValueStore<String, Long> counts;

        @Override
        public void init(org.apache.kafka.streams.processor.ProcessorContext given) {
            context = given;
            counts = given.getStateStore("changes");
        }

        @Override
        public String transform(String key, String value) {
            Long before = counts.get(key);
            long count = before == null ? 1 : before + 1;
            counts.put(key, count);
            return count % 5 == 0 ? null : value + "#" + count + "@" + context.timestamp() + context.topic();
        }

        @Override
        public void close() {}
    }

    /** The same for Splashdam. */
    static final class Ours implements io.splashdam.streams.kstream.ValueTransformerWithKey<String, String, String> {
        private io.splashdam.streams.processor.ProcessorContext context;
        private KeyValueStore<String, Long> counts;

        @Override
        public void init(io.splashdam.streams.processor.ProcessorContext given) {
            context = given;
            counts = given.getStateStore("changes");
        }

        @Override
        public String transform(String key, String value) {
            Long before = counts.get(key);
            long count = before == null ? 1 : before + 1;
            counts.put(key, count);
            return count % 5 == 0 ? null : value + "#" + count + "@" + context.timestamp() + context.topic();
        }

        @Override
        public void close() {}
    }

    /** A transformer without a store. */
    static final class TheirSuffix
            implements org.apache.kafka.streams.kstream.ValueTransformerWithKey<String, String, String> {
        @Override
        public void init(org.apache.kafka.streams.processor.ProcessorContext context) {}

        @Override
        public String transform(String key, String value) {
            return value == null ? null : value.length() % 4 == 0 ? null : value + key;
        }

        @Override
        public void close() {}
    }

    /** The same for Splashdam. */
    static final class OurSuffix
            implements io.splashdam.streams.kstream.ValueTransformerWithKey<String, String, String> {
        @Override
        public void init(io.splashdam.streams.processor.ProcessorContext context) {}

        @Override
        public String transform(String key, String value) {
            return value == null ? null : value.length() % 4 == 0 ? null : value + key;
        }

        @Override
        public void close() {}
    }

    private static org.apache.kafka.streams.StreamsBuilder withChanges(org.apache.kafka.streams.StreamsBuilder b) {
        return b.addStateStore(org.apache.kafka.streams.state.Stores.keyValueStoreBuilder(
                org.apache.kafka.streams.state.Stores.inMemoryKeyValueStore("changes"), STRING, LONG));
    }

    private static io.splashdam.streams.StreamsBuilder withChanges(io.splashdam.streams.StreamsBuilder b) {
        return b.addStateStore(
                Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("changes"), Serdes.String(), Serdes.Long()));
    }

    private static org.apache.kafka.streams.kstream.Materialized<
                    String, String, org.apache.kafka.streams.state.KeyValueStore<Bytes, byte[]>>
            as(String name) {
        return org.apache.kafka.streams.kstream.Materialized.as(name);
    }

    static Stream<Case> cases() {
        return Stream.of(
                Case.of(
                        "with a store, not kept",
                        b -> withChanges(b)
                                .<String, String>table("in")
                                .transformValues(Theirs::new, "changes")
                                .toStream()
                                .to("out"),
                        b -> withChanges(b)
                                .<String, String>table("in")
                                .transformValues(Ours::new, "changes")
                                .toStream()
                                .to("out")),
                Case.of(
                        "with a store, kept, named",
                        b -> withChanges(b)
                                .<String, String>table("in")
                                .transformValues(
                                        Theirs::new,
                                        as("kept"),
                                        org.apache.kafka.streams.kstream.Named.as("t"),
                                        "changes")
                                .filter((k, v) -> v.length() % 2 == 0)
                                .toStream()
                                .to("out"),
                        b -> withChanges(b)
                                .<String, String>table("in")
                                .transformValues(
                                        Ours::new,
                                        io.splashdam.streams.kstream.Materialized.as("kept"),
                                        io.splashdam.streams.kstream.Named.as("t"),
                                        "changes")
                                .filter((k, v) -> v.length() % 2 == 0)
                                .toStream()
                                .to("out")),
                Case.of(
                                "not kept, grouped and joined: what was there before is made again",
                                b -> {
                                    var made = b.<String, String>table("in")
                                            .transformValues(
                                                    TheirSuffix::new,
                                                    org.apache.kafka.streams.kstream.Materialized.with(STRING, STRING));
                                    made.groupBy((k, v) -> org.apache.kafka.streams.KeyValue.pair(v.substring(0, 1), v))
                                            .count()
                                            .toStream()
                                            .mapValues(String::valueOf)
                                            .to("counts");
                                    made.outerJoin(b.<String, String>table("right"), (x, y) -> x + "+" + y)
                                            .toStream()
                                            .to("out");
                                },
                                b -> {
                                    var made = b.<String, String>table("in")
                                            .transformValues(
                                                    OurSuffix::new,
                                                    io.splashdam.streams.kstream.Materialized.with(
                                                            Serdes.String(), Serdes.String()));
                                    made.groupBy((k, v) -> io.splashdam.streams.KeyValue.pair(v.substring(0, 1), v))
                                            .count()
                                            .toStream()
                                            .mapValues(String::valueOf)
                                            .to("counts");
                                    made.outerJoin(b.<String, String>table("right"), (x, y) -> x + "+" + y)
                                            .toStream()
                                            .to("out");
                                })
                        .ordered(Case.Order.NONE));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void likeKafkaStreams(Case topology) {
        Oracle.compare(topology);
    }
}
