package io.splashdam.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.serde.ImmutableSerde;
import io.splashdam.streams.serde.JsonSerde;
import io.splashdam.streams.serde.SimpleSerde;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Immutable values are converted only where they enter or leave the process (docs/internals/design/serialization.md).
 */
class KeptObjectsIT {
    private static final Serde<String> STRING = Serdes.String();
    private static final int RECORDS = 6_000;
    private static final int KEYS = 3;

    private final AtomicInteger conversions = new AtomicInteger();

    private final Serde<Amount> amounts = ImmutableSerde.of(SimpleSerde.of(
            amount -> {
                conversions.incrementAndGet();
                return ("" + amount.cents()).getBytes(UTF_8);
            },
            bytes -> {
                conversions.incrementAndGet();
                return new Amount(Long.parseLong(new String(bytes, UTF_8)));
            }));

    @TempDir
    Path temp;

    record Amount(long cents) {
        Amount plus(Amount other) {
            return new Amount(cents + other.cents);
        }
    }

    private void sum(StreamsBuilder builder, String kind) {
        KStream<String, Amount> keyed = builder.stream("in", Consumed.with(STRING, amounts))
                .selectKey((none, amount) -> "k" + amount.cents() % KEYS)
                .repartition(Repartitioned.with(STRING, amounts));
        KGroupedStream<String, Amount> grouped = keyed.groupByKey(Grouped.with(STRING, amounts));
        Duration year = Duration.ofDays(365);
        KStream<String, Amount> sums = switch (kind) {
            case "table" -> grouped.reduce(Amount::plus).toStream();
            case "window" ->
                grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(year))
                        .reduce(Amount::plus)
                        .toStream((window, sum) -> window.key());
            case "session" ->
                grouped.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(year))
                        .reduce(Amount::plus)
                        .toStream((window, sum) -> window.key());
            default -> {
                builder.addStateStore(
                        Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("sums"), STRING, amounts));
                yield keyed.process(Adding::new, "sums");
            }
        };
        sums.filter((key, sum) -> sum != null)
                .mapValues(sum -> "" + sum.cents())
                .to("out", Produced.with(STRING, STRING));
    }

    private static final class Adding extends ContextualProcessor<String, Amount, String, Amount> {
        @Override
        public void process(Record<String, Amount> record) {
            KeyValueStore<String, Amount> sums = context().getStateStore("sums");
            Amount before = sums.get(record.key());
            sums.put(record.key(), before == null ? record.value() : before.plus(record.value()));
            context().forward(record.withValue(sums.get(record.key())));
        }
    }

    @ParameterizedTest
    @CsvSource({"table, 1", "table, 2", "window, 1", "session, 1", "processor, 1"})
    void eachInputIsReadOnceAndTheSumsSurviveARestart(String kind, int threads) throws Exception {
        try (Rig rig = new Rig(temp)) {
            Map<String, Long> expected = new HashMap<>();
            for (int run = 0; run < 2; run++) {
                conversions.set(0);
                for (int i = 0; i < RECORDS; i++) {
                    rig.lines.writeByKey("in", "any", "" + i, 1_700_000_000_000L + run * RECORDS + i);
                    expected.merge("k" + i % KEYS, (long) i, Long::sum);
                }

                try (KafkaStreams app = rig.start(
                        Rig.Mode.EMBEDDED,
                        builder -> sum(builder, kind),
                        "commit.interval.ms",
                        1_000,
                        "num.stream.threads",
                        threads)) {
                    Rig.catchUp(app);
                }

                List<String> sums = rig.lines.values("out");
                expected.values().forEach(sum -> assertThat(sums).contains("" + sum));
                // Without objects, there would be five conversions for each record.
                assertThat(conversions.get()).isBetween(RECORDS, RECORDS + RECORDS / 4);
            }
        }
    }

    @Test
    void aRowIsReadOnceForAllItsPartners() throws Exception {
        try (Rig rig = new Rig(temp)) {
            rig.create("prices");
            rig.lines.writeByKey("prices", "tea", "5", 1);
            IntStream.range(0, 100).forEach(i -> rig.lines.writeByKey("in", "tea", "order", 2 + i));

            Rig.catchUp(rig.start(
                    Rig.Mode.EMBEDDED,
                    builder -> builder.<String, String>stream("in")
                            .join(
                                    builder.table("prices", Consumed.with(STRING, amounts)),
                                    (order, price) -> "" + price.cents())
                            .to("out")));

            assertThat(rig.lines.values("out")).hasSize(100).containsOnly("5");
            assertThat(conversions.get()).isLessThanOrEqualTo(3);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"local", "packed"})
    void outputsAndDeadLettersBehindAnExchangeHaveWhatTheSerdeWrites(String exchange) throws Exception {
        Serde<Amount> json = JsonSerde.of(Amount.class);
        try (Rig rig = new Rig(temp)) {
            rig.create("dead");
            List.of(1, 2, 3, 4).forEach(i -> rig.lines.writeByKey("in", "k", "{\"card\": 4111, \"cents\": " + i + "}"));
            Consumer<StreamsBuilder> topology = builder -> builder.stream("in", Consumed.with(STRING, json))
                    .selectKey((key, amount) -> "k" + amount.cents())
                    .repartition(Repartitioned.with(STRING, json))
                    .filter((key, amount) -> 12 / (amount.cents() - 3) != 0)
                    .to("out", Produced.with(STRING, json));

            Rig.catchUp(rig.start(
                    Rig.Mode.EMBEDDED,
                    topology,
                    "exchange",
                    exchange,
                    "processing.exception.handler",
                    "continue",
                    "errors.dead.letter.queue.topic.name",
                    "dead"));

            assertThat(rig.lines.values("out")).containsExactly("{\"cents\":1}", "{\"cents\":2}", "{\"cents\":4}");
            assertThat(rig.lines.values("dead")).containsExactly("{\"cents\":3}");
        }
    }

    static List<Arguments> sizes() {
        return List.of(
                Arguments.of(Soak.size(10_000_000, 1_000_000), 2, 10),
                Arguments.of(1_500, 10, 20_000),
                Arguments.of(20, 50, 10_000));
    }

    @ParameterizedTest
    @MethodSource("sizes")
    @Tag("soak")
    void aSmallHeapHoldsManyKeysAndLargeAggregates(int keys, int updates, int growthBytes) throws Exception {
        Process process = new ProcessBuilder(JavaCommand.of(
                        "-Xmx256m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=4",
                        "-Dlogback.configurationFile=logback-test.xml",
                        Appending.class,
                        temp,
                        keys,
                        updates,
                        growthBytes))
                .redirectErrorStream(true)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).contains(keys + " complete");
        assertThat(process.waitFor()).isZero();
    }

    /** Appends to a text for each key. The arguments are a directory, the keys, their updates and the bytes of each. */
    static final class Appending {
        private Appending() {}

        record Text(String text) {}

        public static void main(String[] arguments) throws InterruptedException {
            int keys = Integer.parseInt(arguments[1]);
            int updates = Integer.parseInt(arguments[2]);
            String added = "x".repeat(Integer.parseInt(arguments[3]));
            // The changes of one input record must fit into the heap.
            int keysPerLine = keys < 1_000_000 ? 1 : 1_000;
            Serde<Text> json = JsonSerde.of(Text.class);
            AtomicLong complete = new AtomicLong();
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream("in", Consumed.with(STRING, STRING))
                    .flatMap((none, line) -> IntStream.range(0, keysPerLine)
                            .mapToObj(i -> KeyValue.pair(line + "-" + i, new Text(added)))
                            .toList())
                    .groupByKey(Grouped.with(STRING, json))
                    .reduce((all, next) -> new Text(all.text() + next.text()), Materialized.with(STRING, json))
                    .toStream()
                    .filter((key, all) -> all.text().length() == updates * added.length())
                    .foreach((key, all) -> complete.incrementAndGet());
            StreamsConfig config = StreamsConfig.of("large").with("state.dir", arguments[0] + "/state");
            try (Splashdam broker = Splashdam.open(Path.of(arguments[0], "broker"));
                    KafkaStreams app = new KafkaStreams(builder.build(), config, Embedded.on(broker))) {
                broker.client().createTopic("in", 2, Map.of());
                String[] lines = IntStream.range(0, keys / keysPerLine)
                        .mapToObj(Integer::toString)
                        .toArray(String[]::new);
                IntStream.range(0, updates)
                        .forEach(update -> new Lines(Broker.of(broker).client()).write("in", 0, lines));
                app.start();
                app.awaitCaughtUp(Duration.ofMinutes(20));
            }
            System.out.println(complete + " complete");
        }
    }
}
