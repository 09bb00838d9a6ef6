package io.splashdam.tests.cluster;

import com.google.protobuf.Field;
import io.splashdam.schemas.serde.SchemaSerdes;
import io.splashdam.streams.Application;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.api.ContextualFixedKeyProcessor;
import io.splashdam.streams.processor.api.FixedKeyRecord;
import io.splashdam.streams.state.Stores;
import io.splashdam.streams.state.VersionedKeyValueStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * The applications of {@link ReleasedPipeline}. Their input are numbers, and each result is a line of text. Topologies,
 * names and schemas must not change, because they have to match the state that earlier releases have written.
 */
final class ReleasedTopologies {
    private static final Serde<String> TEXT = Serdes.String();
    private static final Serde<Integer> NUMBER = Serdes.Integer();

    private ReleasedTopologies() {}

    /** The value of windows, in Avro. */
    record Members(List<Integer> numbers, Instant latest) {}

    /** The value of sessions, with a JSON Schema. */
    record Sum(long sum, Map<String, Boolean> flags) {}

    /** Numbers are a second apart, with a further minute before each multiple of 25. */
    static long timeMs(int number) {
        return number * 1_000L + number / 25 * 60_000L;
    }

    static String keyOf(int number) {
        return List.of("ada", "bob", "eve").get(number % 3);
    }

    /** Has windows, sessions, a join, a table with a time to live, and a versioned store behind a repartitioning. */
    public static final class Windows implements Application {
        @Override
        public Topology topology(StreamsConfig config) {
            String haltAt = String.valueOf(config.originals().get("custom.halt.at"));
            StreamsBuilder builder = new StreamsBuilder();
            KStream<String, Integer> all = builder.stream(
                            "lines",
                            Consumed.with(TEXT, TEXT)
                                    .withTimestampExtractor((line, time) -> timeMs(parse((String) line.value()))))
                    .map((key, line) -> KeyValue.pair(keyOf(parse(line)), parse(line)))
                    .repartition(Repartitioned.with(TEXT, NUMBER).withName("by-key"))
                    .peek((key, number) -> {
                        if (haltAt.equals(number.toString())) {
                            Runtime.getRuntime().halt(ReleasedPipeline.HALTED);
                        }
                    });
            windows(all);
            KStream<String, Integer> onTime = all.filter((key, number) -> number != ReleasedPipeline.LATE);
            sessions(onTime);
            join(onTime);
            totals(onTime);
            versions(builder, onTime);
            onTime.to("numbers", Produced.with(TEXT, NUMBER));
            return builder.build();
        }

        private static int parse(String line) {
            return Integer.parseInt(line.replaceAll(".*\"number\":\"(\\d+)\".*", "$1"));
        }
    }

    private static void windows(KStream<String, Integer> numbers) {
        var windows = numbers.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofSeconds(10)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .aggregate(
                        () -> new Members(List.of(), Instant.EPOCH),
                        (key, number, before) -> new Members(
                                Stream.concat(before.numbers().stream(), Stream.of(number))
                                        .toList(),
                                Instant.ofEpochMilli(timeMs(number))),
                        Materialized.as("windows", TEXT, SchemaSerdes.avro(Members.class)));
        write(windows.toStream(), (key, members) -> "window " + key.window().start() + " " + members.numbers());
    }

    private static void sessions(KStream<String, Integer> numbers) {
        var sessions = numbers.groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofSeconds(10)))
                .aggregate(
                        () -> new Sum(0, Map.of()),
                        (key, number, before) -> new Sum(before.sum() + number, Map.of("seen", true)),
                        (key, left, right) -> new Sum(left.sum() + right.sum(), Map.of()),
                        Materialized.as("sessions", TEXT, SchemaSerdes.json(Sum.class)))
                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded())
                        .withName("final"));
        write(sessions.toStream(), (key, sum) -> "session " + key.window().start() + " " + sum.sum());
    }

    private static void join(KStream<String, Integer> numbers) {
        var pairs = numbers.filter((key, number) -> number % 2 == 1)
                .leftJoin(
                        numbers.filter((key, number) -> number % 8 == 0),
                        (left, right) -> left + " " + right,
                        JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(3)),
                        StreamJoined.with(TEXT, NUMBER, NUMBER).withStoreName("pairs"));
        write(pairs, (key, pair) -> "pair " + pair);
    }

    /** The keys have a schema too. The values are of a class of the Protobuf library, whose file has imports. */
    private static void totals(KStream<String, Integer> numbers) {
        Materialized<String, Field, StateStore> store =
                Materialized.as("totals", SchemaSerdes.avro(String.class), SchemaSerdes.protobuf(Field.class));
        var totals = numbers.groupByKey()
                .aggregate(
                        Field::getDefaultInstance,
                        (key, number, total) -> total.toBuilder()
                                .setNumber(total.getNumber() + number)
                                .build(),
                        store.withTtl(Duration.ofSeconds(30)));
        write(
                totals.toStream().filter((key, total) -> total != null),
                (key, total) -> "total " + key + " " + total.getNumber());
    }

    /** Looks up the number that each key had 20 seconds earlier. */
    private static void versions(StreamsBuilder builder, KStream<String, Integer> numbers) {
        builder.addStateStore(Stores.versionedKeyValueStoreBuilder(
                Stores.persistentVersionedKeyValueStore("versions", Duration.ofMinutes(5)), TEXT, NUMBER));
        KStream<String, String> found = numbers.processValues(
                () -> new ContextualFixedKeyProcessor<String, Integer, String>() {
                    @Override
                    public void process(FixedKeyRecord<String, Integer> record) {
                        VersionedKeyValueStore<String, Integer> store =
                                context().getStateStore("versions");
                        store.put(record.key(), record.value(), record.timestamp());
                        var earlier = store.get(record.key(), record.timestamp() - 20_000);
                        context()
                                .forward(record.withValue(
                                        record.value() + " " + (earlier == null ? 0 : earlier.value())));
                    }
                },
                "versions");
        write(found, (key, versions) -> "version " + versions);
    }

    /** Calls a service for the numbers that {@link Windows} passes on. During an outage, some calls fail or hang. */
    public static final class Calls implements Application {
        @Override
        public Topology topology(StreamsConfig config) {
            boolean isOutage = config.originals().containsKey("custom.outage");
            StreamsBuilder builder = new StreamsBuilder();
            KStream<String, Integer> numbers = builder.stream("numbers", Consumed.with(TEXT, NUMBER));
            var charged = numbers.retry(Retry.after(Duration.ofHours(1)), Held.as("charge"))
                    .mapValues(number -> {
                        if (isOutage && number % 7 == 0) {
                            throw new IllegalStateException("outage");
                        }
                        return number;
                    });
            write(charged, (key, number) -> "charged " + key + " " + number);
            KStream<String, Integer> called = numbers.mapAsync(
                    (key, number, call) -> isOutage && number % 11 == 0
                            ? new CompletableFuture<Integer>()
                            : CompletableFuture.completedFuture(number),
                    Async.unordered().withTimeout(Duration.ofHours(1)),
                    Held.with(TEXT, NUMBER).withName("call"));
            called.mapValues((key, number) -> "called " + key + " " + number).to("results", Produced.with(TEXT, TEXT));
            return builder.build();
        }
    }

    private static <K, V> void write(KStream<K, V> results, BiFunction<K, V, String> line) {
        results.map((key, value) -> KeyValue.pair("", line.apply(key, value))).to("results", Produced.with(TEXT, TEXT));
    }
}
