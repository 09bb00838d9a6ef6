package io.splashdam.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.serde.JsonSerde;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Equal keys meet in stores and joins, however their JSON was written (docs/internals/order.md#where-keys-are). */
@ParameterizedClass(name = "serde of the application: {0}")
@ValueSource(booleans = {false, true})
class EqualKeysIT {
    private static final int SHOPS = 20;
    private static final Serde<String> TEXT = Serdes.String();

    private final Set<String> serializedTopics = ConcurrentHashMap.newKeySet();
    private final Serde<Shop> shops;
    private final Consumed<Shop, String> byShop;
    private Rig rig;

    EqualKeysIT(boolean isOfApplication) {
        Serde<Shop> json = JsonSerde.of(Shop.class);
        Serializer<Shop> recording = (topic, shop) -> {
            serializedTopics.add(topic);
            return json.serializer().serialize(topic, shop);
        };
        shops = isOfApplication
                ? Serdes.serdeFrom(
                        recording, (topic, bytes) -> json.deserializer().deserialize(topic, bytes))
                : json;
        byShop = Consumed.with(shops, TEXT);
    }

    record Shop(String town, int number) {}

    record Series(Map<String, Integer> labels, Set<String> names) {
        static Series of(String text) {
            Map<String, Integer> labels = new LinkedHashMap<>();
            List.of(text.split(" ")).forEach(name -> labels.put(name, 1));
            return new Series(labels, labels.keySet());
        }
    }

    @BeforeEach
    void writeKeysLikePython(@TempDir Path temp) throws Exception {
        rig = new Rig(temp);
        for (String topic : List.of("plans", "orders")) {
            rig.client.createTopic(topic, 3, Map.of("cleanup.policy", "compact"));
            for (int i = 0; i < SHOPS; i++) {
                rig.lines.writeByKey(topic, likePython(i), topic, 1_000);
            }
        }
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void orderOfMapsAndSetsDoesNotSplitAKey(boolean hasWindows) throws Exception {
        List.of("a b c", "c b a", "b c a").forEach(text -> rig.lines.writeByKey("in", text, text, 1_000));

        Rig.catchUp(rig.start(Mode.EMBEDDED, builder -> {
            var grouped = builder.<String, String>stream("in")
                    .groupBy((key, text) -> Series.of(text), Grouped.with(JsonSerde.of(Series.class), TEXT));
            KTable<?, Long> counts = hasWindows
                    ? grouped.windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                            .count()
                    : grouped.count();
            write(counts.toStream());
        }));

        assertThat(rig.lines.values("out")).endsWith("3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"table", "global", "repartitioned"})
    void keyThatAFunctionHasReadFindsAKeyThatNoneHasRead(String kind) throws Exception {
        Rig.catchUp(rig.start(Mode.EMBEDDED, builder -> {
            KStream<Shop, String> orders = builder.stream("orders", byShop).filter((shop, order) -> shop.number() >= 0);
            write(
                    switch (kind) {
                        case "table" -> orders.join(builder.table("plans", byShop), String::concat);
                        case "global" ->
                            orders.join(builder.globalTable("plans", byShop), (shop, order) -> shop, String::concat);
                        default ->
                            orders.repartition()
                                    .join(
                                            builder.stream(
                                                            "plans",
                                                            byShop.withTimestampExtractor((record, previous) -> 0L))
                                                    .repartition()
                                                    .toTable(),
                                            String::concat);
                    });
        }));

        assertThat(rig.lines.values("out")).hasSize(SHOPS);
    }

    @Test
    void keysThatWerePlacedByOtherBytesAreJoinedWithARepartitioning() throws Exception {
        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> write(builder.stream("orders", byShop)
                        .selectKey((shop, order) -> shop)
                        .join(builder.table("plans", byShop), String::concat, Joined.with(shops, TEXT, TEXT))));

        Rig.catchUp(app);
        assertThat(rig.lines.values("out")).hasSize(SHOPS);
        assertThat(serializedTopics)
                .as("subjects that a check may have registered")
                .doesNotContain("plans", "orders");
    }

    @Test
    void repartitioningWithAnotherSerdeIsJoined() throws Exception {
        rig.client.createTopic("compact", 3, Map.of());
        for (int i = 0; i < SHOPS; i++) {
            rig.lines.writeByKey("compact", "{\"town\":\"Ulm\",\"number\":" + i + "}", "plan", 500);
        }

        KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> joinWithKeysLikePython(builder, "compact"));

        Rig.catchUp(app);
        assertThat(rig.lines.values("out")).hasSize(SHOPS);
    }

    @Test
    void repartitioningWithTheBytesOfTheProducerIsJoined() throws Exception {
        Rig.catchUp(rig.start(Mode.EMBEDDED, builder -> joinWithKeysLikePython(builder, "plans")));

        assertThat(rig.lines.values("out")).hasSize(SHOPS);
    }

    private void joinWithKeysLikePython(StreamsBuilder builder, String table) {
        write(builder.stream("orders", byShop)
                .repartition(Repartitioned.with(likePython(), TEXT))
                .join(builder.table(table, byShop), String::concat));
    }

    @Test
    void topicsWithEqualBytesAreJoinedThroughDifferentSerdes() throws Exception {
        Rig.catchUp(rig.start(
                Mode.EMBEDDED,
                builder -> write(builder.table("orders", byShop)
                        .join(builder.table("plans", Consumed.with(likePython(), TEXT)), String::concat)
                        .toStream())));

        assertThat(rig.lines.values("out")).hasSize(SHOPS);
    }

    @Test
    void deserializerOfKeysMayConsumeAHeader() throws Exception {
        Serde<Shop> consuming = Serdes.serdeFrom(shops.serializer(), new Deserializer<Shop>() {
            @Override
            public Shop deserialize(String topic, byte[] bytes) {
                return shops.deserializer().deserialize(topic, bytes);
            }

            @Override
            public Shop deserialize(String topic, Headers headers, byte[] bytes) {
                Objects.requireNonNull(headers.lastHeader("type"));
                headers.remove("type");
                return deserialize(topic, bytes);
            }
        });
        rig.client.createTopic("typed", 3, Map.of());
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", rig.bootstrap()), TEXT.serializer(), TEXT.serializer())) {
            for (int i = 0; i < 3; i++) {
                var _ = producer.send(new ProducerRecord<>(
                        "typed", i, likePython(1), "v", List.of(new RecordHeader("type", new byte[1]))));
            }
        }

        Rig.catchUp(rig.start(
                Mode.EMBEDDED,
                builder -> write(builder.stream("typed", Consumed.with(consuming, TEXT))
                        .groupByKey()
                        .count()
                        .toStream())));

        assertThat(rig.lines.values("out")).endsWith("3");
    }

    private Serde<Shop> likePython() {
        return Serdes.serdeFrom((topic, shop) -> likePython(shop.number()).getBytes(UTF_8), shops.deserializer());
    }

    private static String likePython(int number) {
        return "{\"number\": " + number + ", \"town\": \"Ulm\"}";
    }

    @ParameterizedTest
    @ValueSource(strings = {"stream and table", "tables", "streams"})
    void topicsThatWerePlacedByDifferentBytesAreJoined(String inputs) throws Exception {
        rig.client.createTopic("compact", 3, Map.of());
        for (int i = 0; i < SHOPS; i++) {
            rig.lines.writeByKey("compact", "{\"town\":\"Ulm\",\"number\":" + i + "}", "order", 2_000);
        }

        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> write(
                        switch (inputs) {
                            case "tables" ->
                                builder.table("compact", byShop)
                                        .join(builder.table("plans", byShop), String::concat)
                                        .toStream();
                            case "streams" ->
                                builder.stream("compact", byShop)
                                        .join(
                                                builder.stream("plans", byShop),
                                                String::concat,
                                                JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMinutes(1)),
                                                StreamJoined.with(shops, TEXT, TEXT));
                            default ->
                                builder.stream("compact", byShop).join(builder.table("plans", byShop), String::concat);
                        }));

        Rig.catchUp(app);
        assertThat(rig.lines.values("out")).hasSize(SHOPS);
    }

    @Test
    void repartitioningOfRewrittenKeysCanBeRemoved() throws Exception {
        try (KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> builder.stream("orders", byShop)
                        .repartition()
                        .groupByKey()
                        .count(Materialized.as("counts")))) {
            Rig.catchUp(app);
        }

        for (int i = 0; i < SHOPS; i++) {
            rig.lines.writeByKey("orders", likePython(i), "again", 2_000);
        }
        KafkaStreams app = rig.start(Mode.EMBEDDED, this::count);
        Rig.catchUp(app);

        for (int i = 0; i < SHOPS; i++) {
            assertThat(app.<Shop, Long>store("counts").get(new Shop("Ulm", i))).isEqualTo(2);
        }
    }

    @Test
    void queryFindsAKeyInThePartitionThatItsProducerChose() throws Exception {
        KafkaStreams app = rig.start(Mode.EMBEDDED, this::count);
        Rig.catchUp(app);

        for (int i = 0; i < SHOPS; i++) {
            assertThat(app.<Shop, Long>store("counts").get(new Shop("Ulm", i))).isEqualTo(1);
        }
    }

    private void count(StreamsBuilder builder) {
        builder.stream("orders", byShop).groupByKey().count(Materialized.as("counts"));
    }

    @Test
    void keyInTwoFormsHasOneCount() throws Exception {
        rig.lines.writeByKey("orders", "{\"town\": \"Ulm\", \"number\": 1}", "order", 2_000);

        KafkaStreams app = rig.start(Mode.EMBEDDED, this::count);

        Rig.catchUp(app);
        assertThat(app.<Shop, Long>store("counts").get(new Shop("Ulm", 1))).isEqualTo(2);
    }

    @Test
    void formsOfAReplacedKeyDoNotMatter() throws Exception {
        rig.lines.writeByKey("orders", "{\"town\": \"Ulm\", \"number\": 1}", "order", 2_000);

        Rig.catchUp(rig.start(
                Mode.EMBEDDED,
                builder ->
                        write(builder
                                .addStateStore(
                                        Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("seen"), TEXT, TEXT))
                                .stream("orders", byShop)
                                .selectKey((shop, order) -> order)
                                .process(
                                        () -> new ContextualProcessor<String, String, String, String>() {
                                            @Override
                                            public void process(Record<String, String> order) {
                                                context().forward(order);
                                            }
                                        },
                                        "seen"))));

        assertThat(rig.lines.values("out")).hasSize(SHOPS + 1);
    }

    @Test
    void topicWithOtherBytesForItsKeysIsNoChangelog() throws Exception {
        var builder = new StreamsBuilder();
        write(builder.stream("orders", byShop)
                .join(builder.table("plans", byShop.withProducerPartitioning()), String::concat));
        Properties settings = rig.settings("topology.optimization", "all");

        KafkaStreams app = rig.start(Mode.EMBEDDED, builder.build(settings), settings);

        assertThat(Rig.failureOf(app)).hasStackTraceContaining("reuse.ktable.source.topics");
    }

    private static void write(KStream<?, ?> results) {
        results.map((key, result) -> KeyValue.pair("all", result.toString())).to("out", Produced.with(TEXT, TEXT));
    }
}
