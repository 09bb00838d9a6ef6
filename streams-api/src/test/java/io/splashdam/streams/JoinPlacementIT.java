package io.splashdam.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.TableJoined;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.ValueJoiner;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.WindowedSerdes;
import io.splashdam.streams.processor.StreamPartitioner;
import io.splashdam.streams.serde.JsonSerde;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A repartitioned record finds its partner of a join, or the application says why it cannot (docs/internals/order.md#where-keys-are). */
class JoinPlacementIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final int PARTITIONS = 3;
    private static final List<String> SHOPS =
            IntStream.range(0, 30).mapToObj(i -> "shop" + i).toList();
    private static final Serde<String> TEXT = Serdes.String();
    private static final Serde<Windowed<String>> KEYS = WindowedSerdes.timeWindowedSerdeFrom(String.class, 60_000);
    private static final ValueJoiner<String, String, String> BOTH = (left, right) -> left + " " + right;

    private Rig rig;

    @BeforeEach
    void writeInput(@TempDir Path temp) throws Exception {
        rig = new Rig(temp);
        for (String topic : List.of("payments", "orders", "plans", "keyed")) {
            rig.client.createTopic(topic, PARTITIONS, Map.of());
        }
        for (String shop : SHOPS) {
            rig.lines.write(new TopicPartition("plans", crc32(shop)), shop, "plan", 50_000);
            rig.lines.writeByKey("payments", shop, "payment", 60_000);
            rig.lines.writeByKey("orders", shop, "order", 70_000);
        }
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, table", "MEMBER, table", "EMBEDDED, lookup", "EMBEDDED, streams", "EMBEDDED, foreignKey"})
    void topicWithAnotherPartitionerIsJoined(Mode mode, String join) throws Exception {
        KafkaStreams app = rig.start(mode, builder -> {
            if (join.equals("table")) {
                joinWithPlans(builder);
            } else if (join.equals("lookup")) {
                builder.stream("plans", Consumed.<String, String>with((record, previous) -> 80_000L))
                        .mapValues(plan -> plan.trim())
                        .join(regroupedOrders(builder).toTable(), (plan, order) -> order + " " + plan)
                        .to("out");
            } else if (join.equals("streams")) {
                regroupedOrders(builder)
                        .join(
                                builder.<String, String>stream("plans"),
                                BOTH,
                                JoinWindows.ofTimeDifferenceWithNoGrace(MINUTE))
                        .to("out");
            } else {
                builder.<String, String>table("orders")
                        .leftJoin(builder.<String, String>table("plans"), (shop, order) -> shop, BOTH)
                        .toStream()
                        .filter((shop, both) -> both != null)
                        .to("out");
            }
        });

        Rig.catchUp(app);
        assertAllJoined("order plan");
    }

    @ParameterizedTest
    @CsvSource({"orders, plans, order plan", "plans, orders, plan order"})
    void twoTopicsWithDifferentPartitionersAreJoined(String stream, String table, String result) throws Exception {
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> builder.<String, String>stream(stream)
                        .leftJoin(builder.table(table, Consumed.<String, String>with((record, previous) -> 0L)), BOTH)
                        .to("out"));

        Rig.catchUp(app);
        assertAllJoined(result);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resultOfAForeignKeyJoinLiesWhereItsLeftTableDoes(boolean isRepartitioned) throws Exception {
        KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> {
            KTable<String, String> paid = builder.<String, String>table("plans")
                    .join(builder.<String, String>table("payments"), (shop, plan) -> shop, BOTH);
            (isRepartitioned ? regroupedOrders(builder) : builder.<String, String>stream("orders"))
                    .leftJoin(paid, BOTH)
                    .to("out");
        });

        Rig.catchUp(app);
        assertAllJoined("order plan payment");
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, local", "EMBEDDED, packed", "MEMBER, packed"})
    void repartitioningsWithDifferentBytesAreRefused(Mode mode, String exchange) throws Exception {
        KafkaStreams app = rig.start(
                mode, builder -> joinWithRepartitionedPlans(builder, JsonSerde.of(String.class)), "exchange", exchange);

        assertThat(Rig.failureOf(app)).hasStackTraceContaining("different key serdes");
    }

    @Test
    void repartitioningsWithDifferentSerdesButEqualBytesAreJoined() throws Exception {
        run(builder -> joinWithRepartitionedPlans(
                builder,
                Serdes.serdeFrom((topic, key) -> TEXT.serializer().serialize(topic, key), TEXT.deserializer())));

        assertAllJoined("order plan");
    }

    private static void joinWithRepartitionedPlans(StreamsBuilder builder, Serde<String> keys) {
        regroupedOrders(builder)
                .leftJoin(
                        builder.<String, String>stream("plans")
                                .repartition(Repartitioned.with(keys, TEXT))
                                .toTable(),
                        BOTH)
                .to("out");
    }

    @Test
    void twoTopicsWithTheSameForeignPartitionerAreJoined() throws Exception {
        SHOPS.forEach(shop -> rig.lines.write(new TopicPartition("keyed", crc32(shop)), shop, "order", 70_000));

        run(builder -> builder.<String, String>stream("keyed")
                .leftJoin(builder.<String, String>table("plans"), BOTH)
                .to("out"));

        assertAllJoined("order plan");
    }

    @Test
    void topicWithAnotherPartitionerIsJoinedAfterRepartition() throws Exception {
        run(builder -> regroupedOrders(builder)
                .leftJoin(builder.<String, String>stream("plans").repartition().toTable(), BOTH)
                .to("out"));

        assertAllJoined("order plan");
    }

    @Test
    void topicWithTheSamePartitionerAsTheRepartitioningIsJoined() throws Exception {
        run(builder -> regroupedOrders(builder)
                .repartition(Repartitioned.<String, String>streamPartitioner(
                        (topic, shop, order, count) -> Optional.of(Set.of(crc32(shop)))))
                .leftJoin(builder.<String, String>table("plans"), BOTH)
                .to("out"));

        assertAllJoined("order plan");
    }

    @Test
    void tableThatIsCopiedToAllPartitionsIsJoined() throws Exception {
        run(builder -> {
            builder.<String, String>stream("plans")
                    .to(
                            "keyed",
                            Produced.streamPartitioner((topic, shop, plan, count) -> Optional.of(Set.of(0, 1, 2))));
            regroupedOrders(builder)
                    .leftJoin(builder.<String, String>table("keyed"), BOTH)
                    .to("out");
        });

        assertAllJoined("order plan");
    }

    @Test
    void heartbeatsInAllPartitionsCanBeFilteredOut() throws Exception {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            rig.lines.write(new TopicPartition("orders", partition), "clock", "heartbeat", 80_000);
        }

        run(builder -> {
            KStream<String, String> orders = builder.stream("orders");
            orders.groupByKey().count();
            orders.filter((shop, order) -> !order.equals("heartbeat"))
                    .leftJoin(
                            builder.<String, String>stream("plans")
                                    .repartition()
                                    .toTable(),
                            BOTH)
                    .to("out");
        });

        assertAllJoined("order plan");
    }

    @Test
    void declaredPartitioningThatContradictsARepartitioningStopsDespiteHandlers() throws Exception {
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> regroupedOrders(builder)
                        .leftJoin(
                                builder.table("plans", Consumed.with(TEXT, TEXT).withProducerPartitioning()), BOTH),
                "deserialization.exception.handler",
                "continue",
                "processing.exception.handler",
                "continue");

        assertThat(Rig.failureOf(app)).hasStackTraceContaining("Put repartition()");
    }

    @Test
    void orderOfArrivalAcceptsMisplacedRecords() throws Exception {
        Rig.catchUp(rig.start(Mode.EMBEDDED, JoinPlacementIT::joinWithPlans, "processing.order", "arrival"));

        assertThat(rig.lines.values("out")).hasSameSizeAs(SHOPS).contains("order null");
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, time", "MEMBER, time", "EMBEDDED, session"})
    void newWindowedKeysReachThePartitionOfTheirWindow(Mode mode, String windows) throws Exception {
        Rig.catchUp(rig.start(mode, builder -> {
            if (windows.equals("time")) {
                write(lookUp(builder, KEYS, paid(builder)));
                return;
            }
            KTable<Windowed<String>, String> sessions = payments(builder)
                    .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(MINUTE))
                    .reduce(String::concat);
            write(builder.<String, String>stream("orders")
                    .selectKey((shop, order) -> windowed(shop, 0))
                    .leftJoin(
                            sessions,
                            BOTH,
                            Joined.with(WindowedSerdes.sessionWindowedSerdeFrom(String.class), TEXT, null)));
        }));

        assertAllJoined("order payment");
    }

    @Test
    void explicitRepartitioningIgnoresTheWindowToo() throws Exception {
        run(builder -> write(inWindow(builder, "orders")
                .repartition(Repartitioned.with(KEYS, TEXT))
                .leftJoin(paid(builder), BOTH)));

        assertAllJoined("order payment");
    }

    @Test
    void windowedKeysAreJoinedThroughATopic() throws Exception {
        run(builder -> {
            inWindow(builder, "orders").to("keyed", Produced.with(KEYS, TEXT));
            write(builder.table("keyed", Consumed.with(KEYS, TEXT))
                    .join(paid(builder), BOTH)
                    .toStream());
        });

        assertAllJoined("order payment");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void windowsFromATopicAreJoined(boolean isRepartitioned) throws Exception {
        KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> {
            paid(builder).toStream().to("keyed", Produced.with(KEYS, TEXT));
            KStream<Windowed<String>, String> read = builder.stream("keyed", Consumed.with(KEYS, TEXT));
            write(lookUp(builder, KEYS, (isRepartitioned ? read.repartition() : read).toTable()));
        });

        Rig.catchUp(app);
        assertAllJoined("order payment");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stored", "laterJoin", "ownSerde", "foreignKey"})
    void windowedKeysThatCannotBePlacedAreRefused(String reason) throws Exception {
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> write(
                        switch (reason) {
                            case "stored" ->
                                tableInWindow(builder, "orders")
                                        .join(paid(builder), BOTH)
                                        .toStream();
                            case "laterJoin" ->
                                lookUp(builder, KEYS, paid(builder)).leftJoin(tableInWindow(builder, "plans"), BOTH);
                            case "ownSerde" ->
                                lookUp(
                                        builder,
                                        Serdes.serdeFrom(KEYS.serializer()::serialize, KEYS.deserializer()),
                                        paid(builder));
                            default -> byForeignKey(builder, null);
                        }));

        assertThat(Rig.failureOf(app)).hasStackTraceContaining("hashes only the plain key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stored", "foreignKey"})
    void partitionerOfThePlainKeyIsTheRemedy(String reason) throws Exception {
        run(builder -> write(
                reason.equals("stored")
                        ? inWindow(builder, "orders")
                                .repartition(Repartitioned.with(KEYS, TEXT).withStreamPartitioner(byPlainKey()))
                                .toTable()
                                .join(paid(builder), BOTH)
                                .toStream()
                        : byForeignKey(builder, byPlainKey())));

        assertAllJoined("order payment");
    }

    @Test
    void windowsAreMergedWithTheirTotalsWithoutAJoin() throws Exception {
        run(builder -> {
            KTable<Windowed<String>, String> perShop = paid(builder);
            KTable<Windowed<String>, String> total = perShop.groupBy(
                            (shop, payment) -> KeyValue.pair(new Windowed<>("all", shop.window()), payment),
                            Grouped.with(KEYS, TEXT))
                    .count()
                    .mapValues(count -> "total " + count);
            write(perShop.toStream()
                    .merge(total.toStream())
                    .toTable(Materialized.with(KEYS, TEXT))
                    .toStream());
        });

        assertThat(rig.lines.values("out")).contains("payment", "total 30");
    }

    private void run(Consumer<StreamsBuilder> topology) throws InterruptedException {
        Rig.catchUp(rig.start(Mode.EMBEDDED, topology));
    }

    private void assertAllJoined(String value) {
        assertThat(rig.lines.values("out")).hasSameSizeAs(SHOPS).containsOnly(value);
    }

    private static KStream<String, String> regroupedOrders(StreamsBuilder builder) {
        return builder.<String, String>stream("orders").selectKey((shop, order) -> shop);
    }

    private static void joinWithPlans(StreamsBuilder builder) {
        regroupedOrders(builder)
                .leftJoin(builder.<String, String>table("plans"), BOTH)
                .to("out");
    }

    private static KGroupedStream<String, String> payments(StreamsBuilder builder) {
        return builder.stream("payments", Consumed.with(TEXT, TEXT)).groupByKey();
    }

    private static KTable<Windowed<String>, String> paid(StreamsBuilder builder) {
        return payments(builder)
                .windowedBy(TimeWindows.ofSizeWithNoGrace(MINUTE))
                .reduce(String::concat);
    }

    private static KStream<Windowed<String>, String> inWindow(StreamsBuilder builder, String topic) {
        return builder.<String, String>stream(topic).selectKey((shop, value) -> windowed(shop, MINUTE.toMillis()));
    }

    private static KTable<Windowed<String>, String> tableInWindow(StreamsBuilder builder, String topic) {
        return inWindow(builder, topic).toTable(Materialized.with(KEYS, TEXT));
    }

    private static KStream<Windowed<String>, String> lookUp(
            StreamsBuilder builder, Serde<Windowed<String>> keys, KTable<Windowed<String>, String> table) {
        return inWindow(builder, "orders").leftJoin(table, BOTH, Joined.with(keys, TEXT, null));
    }

    private static KStream<Windowed<String>, String> byForeignKey(
            StreamsBuilder builder, StreamPartitioner<Windowed<String>, Void> partitioner) {
        return builder.<String, String>table("orders")
                .join(
                        paid(builder).toStream().toTable(Materialized.with(KEYS, TEXT)),
                        (shop, order) -> windowed(shop, MINUTE.toMillis()),
                        BOTH,
                        TableJoined.with(null, partitioner))
                .toStream((shop, both) -> windowed(shop, MINUTE.toMillis()));
    }

    private static void write(KStream<Windowed<String>, String> joined) {
        joined.filter((shop, value) -> value != null)
                .selectKey((shop, value) -> shop.key())
                .to("out");
    }

    private static Windowed<String> windowed(String shop, long sizeMs) {
        return new Windowed<>(shop, new Window(60_000, 60_000 + sizeMs) {
            @Override
            public boolean overlap(Window other) {
                throw new UnsupportedOperationException();
            }
        });
    }

    private static <V> StreamPartitioner<Windowed<String>, V> byPlainKey() {
        return (topic, shop, value, count) -> Optional.of(Set.of(murmur2(shop.key())));
    }

    private static int murmur2(String key) {
        return Utils.toPositive(Utils.murmur2(key.getBytes(UTF_8))) % PARTITIONS;
    }

    /** Returns the partition that librdkafka chooses by default. */
    private static int crc32(String key) {
        CRC32 crc = new CRC32();
        crc.update(key.getBytes(UTF_8));
        return (int) (crc.getValue() % PARTITIONS);
    }
}
