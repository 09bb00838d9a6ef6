package io.splashdam.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An isolated timestamp in the future does not move the later records of its partition (docs/internals/order.md#the-order). */
class FutureTimestampIT {
    private static final long MINUTE_MS = 60_000;

    private final Rig rig;
    private final List<String> expected = new ArrayList<>();
    private long timeMs = System.currentTimeMillis() - 1_000;

    /** How prices and orders reach their join. */
    enum Route {
        DIRECT,
        EXTRACTED,
        LOCAL,
        PACKED,
        OWN_TOPIC
    }

    FutureTimestampIT(@TempDir Path temp) {
        rig = new Rig(temp, Map.of("group.initial.rebalance.delay.ms", "0"));
        Stream.of("prices", "orders", "own-prices", "own-orders")
                .forEach(topic -> rig.client.createTopic(topic, 2, Map.of()));
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @CsvSource({
        "EMBEDDED,DIRECT,prices,50",
        "MEMBER,DIRECT,prices,50",
        "EMBEDDED,EXTRACTED,orders,3",
        "EMBEDDED,LOCAL,orders,50",
        "MEMBER,PACKED,prices,3",
        "EMBEDDED,OWN_TOPIC,prices,50"
    })
    void beforeARestart(Mode mode, Route route, String topic, int minutes) throws Exception {
        writeOutlier(topic, minutes);
        run(mode, route);
        writePairs(100);

        run(mode, route);

        assertThat(rig.lines.values("out")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED,DIRECT", "STANDALONE,EXTRACTED", "EMBEDDED,LOCAL", "EMBEDDED,PACKED", "EMBEDDED,OWN_TOPIC"})
    void withinABacklog(Mode mode, Route route) throws Exception {
        for (String topic : List.of("prices", "orders", "prices")) {
            writeOutlier(topic, 3);
            writePairs(5);
            writeOutlier(topic, 50);
            writeOutlier(topic, 50);
            writePairs(5);
        }

        run(mode, route, "max.poll.records", 1);

        assertThat(rig.lines.values("out")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED,DIRECT", "EMBEDDED,PACKED", "STANDALONE,OWN_TOPIC"})
    void whileRunning(Mode mode, Route route) throws Exception {
        KafkaStreams app = start(mode, route);
        writeOutlier("prices", 50);
        Rig.catchUp(app);

        for (int i = 0; i < 100; i++) {
            writePairs(3);
            writeOutlier(i % 2 == 0 ? "orders" : "prices", 50);
        }
        Rig.catchUp(app);

        assertThat(rig.lines.values("out")).isEqualTo(expected);
    }

    /** The writer has passed the outlier on as its last record, and the reader finds it in a backlog. */
    @Test
    void inTheBacklogOfALaterApplication() throws Exception {
        KafkaStreams writer = rig.start(
                Mode.EMBEDDED,
                builder -> {
                    builder.stream("prices").to("own-prices");
                    builder.stream("orders").to("own-orders");
                },
                "application.id",
                "writer",
                "ordered.topics",
                "own-prices,own-orders");
        writeOutlier("prices", 50);
        Rig.catchUp(writer);
        writePairs(20);
        Rig.catchUp(writer);

        Rig.catchUp(rig.start(
                Mode.EMBEDDED,
                builder -> builder.<String, String>stream("own-orders")
                        .join(builder.<String, String>table("own-prices"), String::concat)
                        .to("out"),
                "upstream.applications",
                "writer"));

        assertThat(rig.lines.values("out")).isEqualTo(expected);
    }

    @Test
    void atTheEndOfAFullQueue() throws Exception {
        rig.lines.write(partitionOfKey("prices"), "other", "x".repeat(1 << 20), timeMs + 50 * MINUTE_MS);
        writePairs(5);

        run(Mode.EMBEDDED, Route.DIRECT, "topology.optimization", "all");

        assertThat(rig.lines.values("out")).isEqualTo(expected);
    }

    @Test
    void beforeARepartitioningOnSeveralThreads() throws Exception {
        rig.lines.write(new TopicPartition("orders", 0), "k", "outlier", timeMs + 50 * MINUTE_MS);
        expected.add("outlier");
        for (int i = 0; i < 20; i++) {
            rig.lines.write(new TopicPartition("orders", i % 2), "k", "order " + i, timeMs++);
            expected.add("order " + i);
        }
        rig.lines.write(new TopicPartition("orders", 0), "k", "last", timeMs + 50 * MINUTE_MS);
        expected.add("last");

        Rig.catchUp(rig.start(
                Mode.EMBEDDED,
                builder -> builder.stream("orders")
                        .selectKey((key, value) -> "all")
                        .repartition()
                        .to("out"),
                "num.stream.threads",
                3));

        assertThat(rig.lines.values("out")).isEqualTo(expected);
    }

    @ParameterizedTest
    @EnumSource(names = {"DIRECT", "PACKED"})
    void steadySkewKeepsTheOrderOfTimestamps(Route route) throws Exception {
        timeMs += 5 * MINUTE_MS;
        writePairs(1);
        run(Mode.EMBEDDED, route);
        writePairs(100);
        writeOutlier("prices", 50);
        for (int i = 0; i < 5; i++) {
            writePairs(1);
            timeMs += 5 * MINUTE_MS;
        }

        run(Mode.EMBEDDED, route);

        assertThat(rig.lines.values("out")).isEqualTo(expected);
    }

    @Test
    void topicThatIsSteadilyAheadFollowsTheOthers() throws Exception {
        for (int i = 0; i < 10; i++) {
            rig.lines.writeByKey("orders", "k", "order", timeMs + 5 * MINUTE_MS + i);
            rig.lines.writeByKey("prices", "k", "@" + i, timeMs + i);
        }

        run(Mode.EMBEDDED, Route.DIRECT);

        assertThat(rig.lines.values("out")).hasSize(10).containsOnly("order@9");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void warningNamesAnOutlierInOldInput(boolean isRestarted) throws Exception {
        timeMs = 0;
        writePairs(2);
        writeOutlier("prices", 50);
        try (LogCapture log = new LogCapture()) {
            if (isRestarted) {
                run(Mode.EMBEDDED, Route.DIRECT);
            }
            writePairs(20);

            run(Mode.EMBEDDED, Route.DIRECT);

            assertThat(log.text())
                    .containsOnlyOnce("ahead of the records after it")
                    .contains("topic prices, partition "
                            + partitionOfKey("prices").partition()
                            + ", offset 2 has the timestamp 1970-01-01T00:50:00.004Z");
        }
    }

    @ParameterizedTest
    @CsvSource({"20, 0, false", "1100, 60, false", "1100, 10, true"})
    void disorderOfAStreamIsAWarningIfItLastsAndExceedsTheGracePeriod(int records, int graceMinutes, boolean warns)
            throws Exception {
        timeMs = 0;
        rig.withoutWait();
        writeOutlier("orders", 50);
        try (var orders = TopicWriter.of(rig.splashdam, "orders", Serdes.String(), Serdes.String())) {
            for (int i = 0; i < records; i++) {
                var _ = orders.write("k", "order", i);
            }
        }
        var days = TimeWindows.ofSizeAndGrace(Duration.ofDays(1), Duration.ofMinutes(graceMinutes));
        try (LogCapture log = new LogCapture()) {
            Rig.catchUp(rig.start(
                    Mode.EMBEDDED,
                    builder -> builder.stream("orders")
                            .groupByKey()
                            .windowedBy(days)
                            .count()));

            assertThat(log.text().lines())
                    .filteredOn(line -> line.matches(".*WARN.*ahead of the records.*"))
                    .hasSize(warns ? 1 : 0);
        }
    }

    private static TopicPartition partitionOfKey(String topic) {
        return new TopicPartition(topic, PartitionHash.partition(new byte[] {'k'}, 0, 1, 2));
    }

    /** Writes an unrelated key that belongs to the same partition as the key of the pairs. */
    private void writeOutlier(String topic, int minutes) {
        String key = Stream.iterate(topic, name -> name + "+")
                .filter(name -> PartitionHash.partition(name.getBytes(UTF_8), 0, name.length(), 2)
                        == partitionOfKey(topic).partition())
                .findFirst()
                .orElseThrow();
        rig.lines.writeByKey(topic, key, "outlier", timeMs + minutes * MINUTE_MS);
    }

    private void writePairs(int count) {
        for (int i = 0; i < count; i++) {
            int number = expected.size();
            rig.lines.writeByKey("prices", "k", "@" + number, timeMs++);
            rig.lines.writeByKey("orders", "k", "order " + number, timeMs++);
            expected.add("order " + number + "@" + number);
        }
    }

    private void run(Mode mode, Route route, Object... more) throws InterruptedException {
        try (KafkaStreams app = start(mode, route, more)) {
            Rig.catchUp(app);
        }
    }

    private KafkaStreams start(Mode mode, Route route, Object... more) {
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, String> prices = route == Route.DIRECT
                ? builder.table("prices")
                : read(builder, "prices", route).toTable();
        read(builder, "orders", route).join(prices, String::concat).to("out");
        Properties settings = rig.settings(more);
        if (route == Route.PACKED) {
            settings.put("exchange", "packed");
        }
        return rig.start(mode, builder.build(settings), settings);
    }

    private static KStream<String, String> read(StreamsBuilder builder, String topic, Route route) {
        return switch (route) {
            case DIRECT -> builder.stream(topic);
            case EXTRACTED ->
                builder.stream(
                        topic,
                        Consumed.<String, String>as(topic)
                                .withTimestampExtractor((record, previous) -> record.timestamp()));
            case LOCAL, PACKED -> builder.<String, String>stream(topic).repartition();
            case OWN_TOPIC -> {
                builder.stream(topic).to("own-" + topic);
                yield builder.stream("own-" + topic);
            }
        };
    }
}
