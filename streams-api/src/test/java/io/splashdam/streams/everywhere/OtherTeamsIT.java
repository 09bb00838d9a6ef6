package io.splashdam.streams.everywhere;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.Compression;
import io.splashdam.broker.record.CompressionConversion;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.changes.Announcements;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.everywhere.Shop.Order;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A user with the documented ACLs cannot break the applications of others through the announcements
 * (docs/internals/design/security.md).
 */
class OtherTeamsIT {
    private static final String ANNOUNCEMENTS = "__splashdam_applications";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Serde<String> TEXT = Serdes.String();
    private static final List<Order> ORDERS = Shop.ORDERS.subList(0, 8_000);

    private final Splashdam splashdam = Splashdam.inMemory(brokerSettings());
    private final String bootstrap = splashdam.listen(0);

    @TempDir
    Path temp;

    private static Map<String, String> brokerSettings() {
        Map<String, String> settings = SecurityFixtures.brokerSettings();
        settings.put("group.initial.rebalance.delay.ms", "0");
        return settings;
    }

    /** Each user has the application of the same name. */
    @BeforeEach
    void createUsersAndTopics() {
        Broker broker = Broker.of(splashdam);
        Stream.of("root", "writer", "reader", "eve").forEach(user -> SecurityFixtures.addUser(broker, user));
        for (String user : List.of("writer", "reader", "eve")) {
            Stream.of(
                            "ALL TOPIC %s-*",
                            "ALL GROUP %s",
                            "ALL TRANSACTIONAL_ID %s-*",
                            "CREATE TOPIC " + ANNOUNCEMENTS,
                            "READ TOPIC " + ANNOUNCEMENTS,
                            "WRITE TOPIC " + ANNOUNCEMENTS)
                    .forEach(acl -> SecurityFixtures.addAcls(broker, "ALLOW " + user + " " + acl.replace("%s", user)));
        }
        SecurityFixtures.addAcls(
                broker,
                "ALLOW writer READ TOPIC orders",
                "ALLOW writer WRITE TOPIC by-product",
                "ALLOW reader READ TOPIC by-product",
                "ALLOW reader DESCRIBE TOPIC orders",
                "ALLOW reader DESCRIBE GROUP writer");
        for (String topic : List.of("orders", "by-product", "idle")) {
            splashdam.client().createTopic(topic, Shop.PARTITIONS, Map.of("retention.ms", "-1"));
        }
    }

    /** Runs the writer with one input partition after the other, as in a backlog. */
    private void runWriter() throws Exception {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(TEXT, Shop.ORDER))
                .selectKey((key, order) -> order.product())
                .to("by-product", Produced.with(TEXT, Shop.ORDER));
        try (KafkaStreams writer = start("writer", builder, bootstrap, temp)) {
            for (int partition = 0; partition < Shop.PARTITIONS; partition++) {
                try (var orders = TopicWriter.of(splashdam, "orders", TEXT, Shop.ORDER)) {
                    for (int index = partition; index < ORDERS.size(); index += Shop.PARTITIONS) {
                        Order order = ORDERS.get(index);
                        var _ = orders.write(
                                new ProducerRecord<>("orders", partition, order.timeMs(), order.id(), order));
                    }
                }
                assertThat(writer.awaitCaughtUp(TIMEOUT)).isTrue();
            }
        }
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    @Test
    void tombstoneOfAnotherUserIsRefused() throws Exception {
        runWriter();
        Throwable refusal;
        try (var eve = producer("eve")) {
            refusal = catchThrowable(() -> eve.send(new ProducerRecord<>(ANNOUNCEMENTS, 0, "writer", null))
                    .get());
        }
        assertThat(Reader.count(bootstrap, temp)).isEqualTo(ORDERS.size());
        assertThat(refusal).hasCauseInstanceOf(GroupAuthorizationException.class);
    }

    @Test
    void internalTopicsOfAnAnnouncementNeedNoFurtherAcls() {
        SecurityFixtures.addAcls(Broker.of(splashdam), "ALLOW writer READ TOPIC idle");
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("orders", Consumed.with(TEXT, TEXT))
                .selectKey((key, value) -> value)
                .toTable(Materialized.with(TEXT, TEXT))
                .join(builder.table("idle", Consumed.with(TEXT, TEXT)), value -> value, (left, right) -> right)
                .toStream()
                .to("by-product", Produced.with(TEXT, TEXT));
        try (KafkaStreams unused = start("writer", builder, bootstrap, temp)) {
            LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);
            await().atMost(TIMEOUT)
                    .until(() -> !Announcements.matching(log, any -> true).isEmpty());
            assertThat(Announcements.matching(log, any -> true).get(0).topics("inputs"))
                    .containsExactlyInAnyOrder("orders", "idle");
        }
    }

    /** The super user stands for each user of Apache Kafka, whose brokers do not check the records. */
    @Test
    void readerWithASmallHeapStartsBehindCompressedGarbage() throws Exception {
        runWriter();
        String megabyte = "x".repeat(1_000_000);
        try (var root = producer("root")) {
            for (int number = 0; number < 200; number++) {
                root.send(new ProducerRecord<>(ANNOUNCEMENTS, number % 2, "garbage" + number, megabyte))
                        .get();
            }
            root.send(new ProducerRecord<>(ANNOUNCEMENTS, 1, "writer/stopped", "no time"))
                    .get();
        }
        announceMalformedWriters();
        assertThat(runReader("-XX:+ExitOnOutOfMemoryError")).contains("counted 8000");
    }

    /** Only Apache Kafka accepts such a record from a client. The reader cannot get past it, and runs without its neighbors. */
    @Test
    @Tag("soak")
    void readerStartsBehindARecordThatExceedsItsHeap() throws Exception {
        runWriter();
        BatchBuilder batch = new BatchBuilder();
        batch.begin(ByteBuffer.allocate(101_000_000));
        batch.append(System.currentTimeMillis(), new byte[] {'x'}, new byte[100_000_000], List.of());
        ByteBuffer compressed = new CompressionConversion(Integer.MAX_VALUE).convert(batch.build(), Compression.ZSTD);
        Broker.of(splashdam).client().appendAsync(ANNOUNCEMENTS, 0, compressed).join();
        assertThat(runReader("-XX:-ExitOnOutOfMemoryError")).contains("does not fit into the heap", "counted ");
    }

    private String runReader(String option) throws Exception {
        Path output = temp.resolve("output");
        Process reader = new ProcessBuilder(JavaCommand.of("-Xmx80m", option, Reader.class, bootstrap, temp))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(reader.waitFor(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
        } finally {
            reader.destroyForcibly();
        }
        return Files.readString(output);
    }

    /** Announces writers of the reader's input that could not run. */
    private void announceMalformedWriters() throws Exception {
        String valid = "version=1\nsub-topologies=0\n0.inputs=idle\n0.outputs=by-product\n0.tasks=1\n";
        List<String> changes = List.of(
                "0.tasks=0",
                "0.tasks=-1",
                "0.tasks=many",
                "0.tasks=2000000000",
                "routes=left",
                "sub-topologies=0,0",
                "sub-topologies=0,x",
                "sub-topologies=0,00\n00.tasks=1",
                "sub-topologies=-1\n-1.tasks=1\n-1.outputs=by-product",
                "sub-topologies=2000000000\n2000000000.tasks=1\n2000000000.outputs=by-product",
                "0.inputs=idle,idle\n0.outputs=by-product,by-product",
                "0.inputs=,no such topic",
                "0.inputs=unwritten\nrepartitions=unwritten",
                "0.outputs=by-product,unread\nrepartitions=unread",
                "0.inputs=loop\n0.outputs=by-product,loop\nrepartitions=loop");
        SecurityFixtures.addAcls(
                Broker.of(splashdam), "ALLOW reader DESCRIBE GROUP *", "ALLOW reader DESCRIBE TOPIC *");
        try (var root = producer("root")) {
            for (int number = 0; number < changes.size(); number++) {
                String id = "malformed" + number;
                root.send(new ProducerRecord<>(ANNOUNCEMENTS, 0, id, valid + changes.get(number)))
                        .get();
                root.send(new ProducerRecord<>(ANNOUNCEMENTS, 1, id, String.valueOf(System.currentTimeMillis())))
                        .get();
            }
        }
    }

    private KafkaProducer<String, String> producer(String user) {
        Map<String, Object> settings = SecurityFixtures.clientSettings(bootstrap, user);
        settings.put("compression.type", "zstd");
        settings.put("linger.ms", 0);
        return new KafkaProducer<>(settings, TEXT.serializer(), TEXT.serializer());
    }

    private static KafkaStreams start(String id, StreamsBuilder builder, String bootstrap, Path stateDirectory) {
        Map<String, String> login = new HashMap<>();
        SecurityFixtures.clientSettings(bootstrap, id).forEach((key, value) -> login.put(key, value.toString()));
        // The wait would hide the disorder of a backlog that takes only a moment.
        StreamsConfig config =
                StreamsConfig.of(id).with("state.dir", stateDirectory).with("late.records.wait.ms", 0);
        KafkaStreams app = new KafkaStreams(builder.build(), config, KafkaCluster.at(bootstrap, login));
        app.start();
        return app;
    }

    /** Counts the results of the writer in windows without a grace period. */
    static final class Reader {
        public static void main(String[] arguments) throws InterruptedException {
            System.out.println("counted " + count(arguments[0], Path.of(arguments[1])));
        }

        static long count(String bootstrap, Path stateDirectory) throws InterruptedException {
            Map<Object, Long> counts = new ConcurrentHashMap<>();
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream("by-product", Consumed.with(TEXT, Shop.ORDER))
                    .groupByKey()
                    .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(5)))
                    .emitStrategy(EmitStrategy.onWindowClose())
                    .count()
                    .toStream()
                    .foreach(counts::put);
            try (KafkaStreams reader = start("reader", builder, bootstrap, stateDirectory)) {
                assertThat(reader.awaitCaughtUp(TIMEOUT) && reader.endInput(TIMEOUT))
                        .isTrue();
            }
            return counts.values().stream().mapToLong(count -> count).sum();
        }
    }
}
