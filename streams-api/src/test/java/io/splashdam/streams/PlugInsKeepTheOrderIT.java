package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.ProcessorSupplier;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.processor.internals.DefaultKafkaClientSupplier;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Regroups a backlog with interceptors, wrapped clients and partitioners, and without further settings
 * (docs/internals/order.md#exchanges).
 */
class PlugInsKeepTheOrderIT {
    private static final int RECORDS = 90;
    private static final int PARTITIONS = 3;
    private static final String SEEN = "test.seen";

    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private final Object[] tracing = {
        "main.consumer.interceptor.classes",
        Tracing.class.getName(),
        "producer.interceptor.classes",
        Tracing.class.getName(),
        SEEN,
        seen
    };
    private Rig rig;

    @TempDir
    Path temp;

    @BeforeEach
    void open() throws Exception {
        rig = new Rig(temp).withoutWait();
        rig.grow("in", PARTITIONS);
        rig.grow("out", PARTITIONS);
        write(0, RECORDS);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    /** Notes all records, and starts a trace for each input. */
    public static final class Tracing
            implements ProducerInterceptor<byte[], byte[]>, ConsumerInterceptor<byte[], byte[]> {
        private Set<String> seen;

        @Override
        @SuppressWarnings("unchecked")
        public void configure(Map<String, ?> configs) {
            seen = (Set<String>) configs.get(SEEN);
        }

        @Override
        public ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
            note("sent " + record.topic(), record.value());
            record.headers().forEach(header -> seen.add("header " + header.key()));
            record.headers().add("span", new byte[] {'s'});
            return record;
        }

        @Override
        public ConsumerRecords<byte[], byte[]> onConsume(ConsumerRecords<byte[], byte[]> records) {
            records.forEach(record -> note("read " + record.topic(), record.value()));
            records.records("in").forEach(record -> record.headers().add("trace", record.value()));
            return records;
        }

        private void note(String what, byte[] value) {
            seen.add(what + " " + (value == null ? null : new String(value, StandardCharsets.UTF_8)));
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

        @Override
        public void close() {}
    }

    private static final class Wrapping extends DefaultKafkaClientSupplier {
        private final Tracing tracer = new Tracing();

        @Override
        public KafkaProducer<byte[], byte[]> getProducer(Map<String, Object> config) {
            tracer.configure(config);
            return new KafkaProducer<>(config) {
                @Override
                public Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, Callback callback) {
                    return super.send(tracer.onSend(record), callback);
                }
            };
        }

        @Override
        public KafkaConsumer<byte[], byte[]> getConsumer(Map<String, Object> config) {
            tracer.configure(config);
            return new KafkaConsumer<>(config) {
                @Override
                public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
                    return tracer.onConsume(super.poll(timeout));
                }
            };
        }
    }

    /** Sends all records to the last partition. */
    public static final class Last implements Partitioner {
        @Override
        public int partition(String topic, Object key, byte[] keyBytes, Object value, byte[] bytes, Cluster cluster) {
            return cluster.partitionCountForTopic(topic) - 1;
        }

        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tracingSeesEachRecordOnTwoInstances(boolean isSupplier) throws Exception {
        try (KafkaStreams one = startTraced("one", isSupplier);
                KafkaStreams two = startTraced("two", isSupplier)) {
            Rig.eventually(() -> assertThat(List.of(one, two))
                    .allMatch(app -> app.metadataForLocalThreads().stream()
                            .anyMatch(thread -> !thread.activeTasks().isEmpty())));
            write(RECORDS, 2 * RECORDS);
            Rig.catchUp(one);
            Rig.catchUp(two);
        }

        expectOrder(2 * RECORDS);
        Map<String, Map<String, String>> headers = rig.lines.headers("out");
        for (int i = 0; i < 2 * RECORDS; i++) {
            assertThat(seen).contains("read in " + i, "sent out " + result(i));
            assertThat(headers.get(result(i))).isEqualTo(Map.of("trace", Integer.toString(i), "span", "s"));
        }
        assertThat(seen).noneMatch(record -> record.contains("splashdam-rows"));
    }

    private KafkaStreams startTraced(String name, boolean isSupplier) {
        StreamsBuilder builder = new StreamsBuilder();
        regroup(builder);
        Properties settings = isSupplier ? rig.settings(SEEN, seen) : rig.settings(tracing);
        settings.put("bootstrap.servers", rig.bootstrap());
        settings.put("state.dir", temp.resolve(name).toString());
        settings.put("heartbeat.interval.ms", 100);
        KafkaStreams app = new KafkaStreams(
                builder.build(), settings, isSupplier ? new Wrapping() : new DefaultKafkaClientSupplier());
        app.start();
        return app;
    }

    @Test
    void tracesPassAnInsertedRepartitioning() throws Exception {
        rig.client.createTopic("other", PARTITIONS + 1, Map.of());
        rig.lines.writeByKey("other", "k1", "first", 0);

        run(
                builder -> builder.<String, String>stream("in")
                        .join(builder.<String, String>table("other"), String::concat)
                        .to("out"),
                tracing);

        assertThat(rig.lines.headers("out")).hasSize(8);
        assertThat(rig.lines.headers("out").get("13first"))
                .containsOnlyKeys("trace", "span", "_sd")
                .containsAllEntriesOf(Map.of("trace", "13", "span", "s"));
        assertThat(seen).noneMatch(record -> record.contains("splashdam-rows"));
    }

    @Test
    void ownTopicIsJoinedDespiteThePartitioner() throws Exception {
        rig.client.createTopic("own", PARTITIONS, Map.of());

        run(
                builder -> {
                    var in = builder.<String, String>stream("in");
                    in.to("own");
                    builder.<String, String>stream("own")
                            .join(in.toTable(), (a, b) -> "" + a.equals(b))
                            .to("out");
                },
                "partitioner.class",
                Last.class);

        assertThat(rig.lines.values("out")).hasSize(RECORDS).containsOnly("true");
    }

    @Test
    void interceptorsCanBeAddedAndRemoved() throws Exception {
        run(PlugInsKeepTheOrderIT::regroup);
        write(RECORDS, 2 * RECORDS);
        run(PlugInsKeepTheOrderIT::regroup, tracing);
        write(2 * RECORDS, 3 * RECORDS);
        run(PlugInsKeepTheOrderIT::regroup);

        expectOrder(3 * RECORDS);
    }

    @Test
    void applicationKeepsTheTopicsOfKafkaStreams() throws Exception {
        rig.withDefaultExchange();
        run(PlugInsKeepTheOrderIT::regroup, "exchange", "topic");
        write(RECORDS, 2 * RECORDS);
        run(PlugInsKeepTheOrderIT::regroup, tracing);

        assertThat(seen).contains("header trace").doesNotContain("header splashdam.position");
    }

    @Test
    void partitionerPlacesTheOutput() throws Exception {
        run(PlugInsKeepTheOrderIT::regroup, "partitioner.class", Last.class);

        expectOrder(RECORDS);
        assertThat(rig.client.endOffset("out", 0) + rig.client.endOffset("out", 1))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void processorThatMayRelyOnThePartitionerNeedsADecision(boolean keepsOrder) throws Exception {
        var plain = countByTask(Repartitioned.as("all"));
        assertThatThrownBy(() -> run(plain, "partitioner.class", Last.class))
                .hasMessageContainingAll("streamPartitioner", "exchange=topic and processing.order=arrival");

        if (keepsOrder) {
            var placed = countByTask(Repartitioned.streamPartitioner((topic, key, value, n) -> Optional.of(Set.of(0))));
            run(placed, "partitioner.class", Last.class);
        } else {
            run(plain, "partitioner.class", Last.class, "exchange", "topic", "processing.order", "arrival");
        }

        assertThat(rig.lines.values("out")).contains(Integer.toString(RECORDS));
    }

    private static Consumer<StreamsBuilder> countByTask(Repartitioned<String, String> repartitioned) {
        ProcessorSupplier<String, String, String, String> counter = () -> new ContextualProcessor<>() {
            @Override
            public void process(Record<String, String> record) {
                KeyValueStore<String, String> values = context().getStateStore("values");
                values.put("all", Objects.toString(values.get("all"), "") + "x");
                context()
                        .forward(record.withValue(
                                Integer.toString(values.get("all").length())));
            }
        };
        return builder -> builder
                .addStateStore(Stores.keyValueStoreBuilder(
                        Stores.inMemoryKeyValueStore("values"), Serdes.String(), Serdes.String()))
                .<String, String>stream("in")
                .repartition(repartitioned)
                .process(counter, "values")
                .to("out");
    }

    private static void regroup(StreamsBuilder builder) {
        builder.<String, String>stream("in")
                .groupBy((key, value) -> "g" + Integer.parseInt(value) % 5)
                .reduce((all, value) -> all + " " + value)
                .toStream()
                .filter((key, value) -> value != null)
                .to("out");
    }

    private void run(Consumer<StreamsBuilder> topology, Object... settings) throws InterruptedException {
        try (KafkaStreams app = rig.start(Rig.Mode.MEMBER, topology, settings)) {
            Rig.catchUp(app);
        }
    }

    private void write(int from, int to) {
        IntStream.range(from, to).forEach(i -> rig.lines.writeByKey("in", "k" + i % 12, Integer.toString(i), i + 1L));
    }

    private void expectOrder(int records) {
        assertThat(rig.lines.values("out"))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, records).mapToObj(i -> result(i)).toList());
    }

    private static String result(int record) {
        return record < 5 ? Integer.toString(record) : result(record - 5) + " " + record;
    }
}
