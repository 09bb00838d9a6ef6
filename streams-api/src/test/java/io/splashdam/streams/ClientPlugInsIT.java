package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.processor.internals.DefaultKafkaClientSupplier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the application's settings, interceptors and suppliers reach Kafka's clients and work there. */
class ClientPlugInsIT {
    private Rig rig;

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    /** Drops the value {@code drop}, splits values at commas, and leaves out the next offsets. */
    public static final class Splitting implements ConsumerInterceptor<byte[], byte[]> {
        @Override
        public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
            return split(records);
        }

        @SuppressWarnings("removal")
        static ConsumerRecords<byte[], byte[]> split(ConsumerRecords<byte[], byte[]> records) {
            Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> kept = new HashMap<>();
            for (ConsumerRecord<byte[], byte[]> record : records) {
                long offset = record.offset();
                for (String part : new String(record.value(), StandardCharsets.UTF_8).split(",", -1)) {
                    if (!part.equals("drop")) {
                        kept.computeIfAbsent(
                                        new TopicPartition(record.topic(), record.partition()),
                                        any -> new ArrayList<>())
                                .add(new ConsumerRecord<>(
                                        record.topic(),
                                        record.partition(),
                                        offset,
                                        1L,
                                        TimestampType.CREATE_TIME,
                                        -1,
                                        -1,
                                        record.key(),
                                        part.getBytes(StandardCharsets.UTF_8),
                                        new RecordHeaders(),
                                        Optional.empty()));
                    }
                    offset = -1;
                }
            }
            return new ConsumerRecords<>(kept);
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @CsvSource({"STANDALONE, classic", "MEMBER, classic", "MEMBER, streams"})
    void aConsumerInterceptorDropsReplacesAndAddsRecords(Mode mode, String protocol) throws Exception {
        rig.lines.write("in", 0, "a", "drop", "b,c", "d");
        KafkaStreams app = rig.start(
                mode, Rig::copy, "consumer.interceptor.classes", Splitting.class.getName(), "group.protocol", protocol);
        Rig.catchUp(app);
        rig.lines.write("in", 0, "drop");
        Rig.catchUp(app);

        assertThat(rig.lines.values("out")).containsExactly("a", "b", "c", "d");
    }

    @Test
    void theRestoreAndGlobalConsumersHaveTheirOwnInterceptors() throws Exception {
        rig.create("everywhere", "app-table-changelog");
        rig.lines.writeByKey("everywhere", "k", "global,drop");
        rig.lines.writeByKey("app-table-changelog", "k", "12345678restored,drop");

        KafkaStreams app = rig.start(
                Mode.STANDALONE,
                builder -> {
                    builder.table("in", Materialized.as("table"));
                    builder.globalTable("everywhere", Materialized.as("all"));
                },
                "processing.guarantee",
                "at_least_once",
                "restore.consumer.interceptor.classes",
                Splitting.class.getName(),
                "global.consumer.interceptor.classes",
                Splitting.class.getName());

        assertThat(app.await(State.RUNNING, Rig.TIMEOUT)).isTrue();
        assertThat(app.<String, String>store("all").get("k")).isEqualTo("global");
        assertThat(app.<String, String>store("table").get("k")).endsWith("restored");
    }

    /** Gives each record the key {@code k} and its old value's length as the value, like a claim check. */
    public static final class Shrinking implements ProducerInterceptor<byte[], byte[]> {
        @Override
        public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
            byte[] value = Integer.toString(record.value().length).getBytes(StandardCharsets.UTF_8);
            return new ProducerRecord<>(record.topic(), record.partition(), new byte[] {'k'}, value);
        }

        @Override
        public void onAcknowledgement(RecordMetadata metadata, Exception exception) {}

        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public void close() {}
    }

    @Test
    void sizeAndPartitionAreThoseOfTheRecordThatAProducerInterceptorReturns() throws Exception {
        rig.client.createTopic("wide", 3, Map.of());
        rig.lines.writeByKey("in", "a", "x");

        Rig.catchUp(rig.start(
                Mode.STANDALONE,
                builder -> builder.stream("in")
                        .mapValues(value -> "x".repeat(2_000_000))
                        .to("wide"),
                "producer.interceptor.classes",
                Shrinking.class.getName()));

        assertThat(rig.lines.values("wide")).containsExactly("2000000");
        assertThat(rig.client.endOffset("wide", 2)).isPositive();
    }

    @Test
    void aSupplierGetsAllSettingsAndMayWrapItsConsumers() {
        rig.create("everywhere");
        rig.lines.write("in", 0, "a,b", "drop");
        Map<String, Map<String, Object>> configs = new ConcurrentHashMap<>();
        KafkaClientSupplier supplier = new DefaultKafkaClientSupplier() {
            @Override
            public Admin getAdmin(Map<String, Object> config) {
                configs.put("admin", config);
                return super.getAdmin(config);
            }

            @Override
            public org.apache.kafka.clients.producer.Producer<byte[], byte[]> getProducer(Map<String, Object> config) {
                configs.put("producer", config);
                return super.getProducer(config);
            }

            @Override
            public KafkaConsumer<byte[], byte[]> getGlobalConsumer(Map<String, Object> config) {
                configs.put("global", config);
                return new KafkaConsumer<>(config);
            }

            @Override
            public KafkaConsumer<byte[], byte[]> getConsumer(Map<String, Object> config) {
                configs.put("main", config);
                return new KafkaConsumer<>(config) {
                    @Override
                    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
                        return Splitting.split(super.poll(timeout));
                    }
                };
            }
        };
        StreamsBuilder builder = new StreamsBuilder();
        Rig.copy(builder);
        builder.globalTable("everywhere");
        Object bundle = new Object();
        Properties settings = rig.settings(
                "bootstrap.servers", rig.bootstrap(), "org.example.SslBundle", bundle, "group.instance.id", "pod");

        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings, supplier)) {
            streams.start();
            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("a", "b"));
        }

        assertThat(configs).containsOnlyKeys("admin", "producer", "global", "main");
        assertThat(configs.values()).allMatch(config -> config.get("org.example.SslBundle") == bundle);
        assertThat(configs.get("main")).containsEntry("group.instance.id", "pod-1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "request.timeout.ms=120000 producer.retries=0 heartbeat.interval.ms=10000 buffer.memory=65536",
                "acks=0 enable.idempotence=false max.in.flight.requests.per.connection=10 consumer.group.protocol=consumer"
            })
    void settingsThatKafkaStreamsAcceptsWork(String given) throws Exception {
        Object[] settings = ("processing.guarantee=at_least_once " + given).split("[ =]");
        rig.lines.writeByKey("in", "k", "v");
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("in", Materialized.as("table")).toStream().to("out");
        Properties all = rig.settings(settings);
        all.put("bootstrap.servers", rig.bootstrap());

        try (KafkaStreams streams = new KafkaStreams(builder.build(), all)) {
            streams.start();
            Rig.eventually(() -> assertThat(rig.lines.values("out")).containsExactly("v"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"main.consumer.interceptor.classes", "interceptor.classes", "producer.partitioner.class"})
    void anEmbeddedBrokerRefusesPlugInsOfClients(String key) {
        assertThatThrownBy(() -> rig.start(Mode.EMBEDDED, Rig::copy, key, "org.example.PlugIn"))
                .hasMessageStartingWith(key + "=org.example.PlugIn would have no effect");
        assertThatThrownBy(() -> Embedded.on(rig.splashdam, Map.of(key, "org.example.PlugIn")))
                .isInstanceOf(StartFailure.class);
    }
}
