package io.splashdam.streams;

import static io.splashdam.streams.query.StateQueryRequest.inStore;
import static io.splashdam.streams.state.QueryableStoreTypes.keyValueStore;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.http.StateServer;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.processor.PunctuationType;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.query.KeyQuery;
import io.splashdam.streams.state.KeyValueStore;
import io.splashdam.streams.state.Stores;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Queries, metadata and {@code close} wait neither for a function of the application nor for a broker. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BlockedFunctionIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration BRIEFLY = Duration.ofMillis(10);

    /** The keys of the partitions 0 and 1. */
    private static final List<String> KEYS = List.of("a", "d");

    @TempDir
    Path temp;

    private Splashdam splashdam;
    private final AtomicReference<String> blockedPlace = new AtomicReference<>("");
    private final Semaphore entered = new Semaphore(0);
    private final Semaphore released = new Semaphore(0);
    private final Map<String, String> settings = new HashMap<>();
    private volatile Runnable inProcessor = () -> {};
    private KafkaStreams app;

    @BeforeEach
    void prepare() {
        splashdam = Splashdam.open(temp.resolve("broker"));
        splashdam.client().createTopicIfAbsent("in", 2, Map.of());
        splashdam.client().createTopicIfAbsent("global", 1, Map.of());
        settings.put("application.id", "app");
        settings.put("state.dir", temp.toString());
        settings.put("num.stream.threads", "2");
        settings.put("application.server", "here:1");
        settings.put("heartbeat.interval.ms", "50");
        settings.put("default.key.serde", Serdes.StringSerde.class.getName());
        settings.put("default.value.serde", Serdes.StringSerde.class.getName());
    }

    @AfterEach
    void stop() {
        released.release(100);
        app.close();
        splashdam.close();
    }

    @ParameterizedTest(name = "over TCP: {0}")
    @ValueSource(booleans = {false, true})
    void queriesAnswerAndOtherThreadsCommit(boolean isOverTcp) throws Exception {
        if (isOverTcp) {
            startOverTcp();
        } else {
            startEmbedded();
        }
        writeAndCommit(0, "before");
        write("global", 0, "before");
        until(() -> "before".equals(app.store("global").get(KEYS.get(0))));

        try (StateServer server = StateServer.start(app, "0")) {
            for (String place : List.of("aggregator", "serializer", "processor", "punctuator", "global")) {
                block(place, () -> write(place.equals("global") ? "global" : "in", 0, "before"));

                writeAndCommit(1, place);
                assertThat(app.store("latest").get(KEYS.get(0))).as(place).isEqualTo("before");
                assertThat(app.store("latest").all()).toIterable().hasSize(2);
                assertThat(app.store("global").get(KEYS.get(0))).isEqualTo("before");
                assertThat(app.droppedRecords()).isEmpty();
                assertThat(get(server, "/")).contains("RUNNING");
                assertThat(get(server, "/stores/latest")).contains("before", place);

                released.release();
                assertThat(app.awaitCaughtUp(PATIENCE)).isTrue();
            }
        }

        block("aggregator", () -> write("in", 0, "last"));
        app.pause();
        app.resume();
        assertThat(app.close(BRIEFLY)).isFalse();
        assertThat(app.state()).isEqualTo(State.PENDING_SHUTDOWN);
        released.release();
        assertThat(app.close(PATIENCE)).isTrue();
    }

    @Test
    void processorsQueryTheirOwnStoreAndThatOfABlockedThread() {
        startEmbedded();
        writeAndCommit(0, "other");
        block("aggregator", () -> write("in", 0, "later"));
        CompletableFuture<List<Object>> found = new CompletableFuture<>();
        inProcessor =
                () -> found.complete(KEYS.stream().map(app.store("latest")::get).toList());

        write("in", 1, "own");

        assertThat(found.join()).containsExactly("other", "own");
    }

    @Test
    void blockedStateListenerDelaysNeitherQueriesNorClose() {
        app = new KafkaStreams(topology(), new StreamsConfig(settings), Embedded.on(splashdam));
        app.setStateListener((to, from) -> pass(to.name()));

        block("RUNNING", app::start);

        assertThat(app.store("latest").get("none")).isNull();
        assertThat(app.isPaused()).isFalse();
        assertThat(app.failure()).isNull();
        assertThat(app.close(BRIEFLY)).isFalse();
    }

    @Test
    void blockedThreadIsDescribedAndRemovedLater() {
        KafkaStreams streams = startOverTcp();
        int partition = streams.metadataForLocalThreads().stream()
                .filter(thread -> thread.threadName().endsWith("-2"))
                .flatMap(thread -> thread.activeTasks().stream())
                .findFirst()
                .orElseThrow()
                .taskId()
                .partition();
        writeAndCommit(partition, "before");
        block("aggregator", () -> write("in", partition, "later"));

        expectAnswers(streams, partition);
        assertThat(streams.allLocalStorePartitionLags().get("latest")).hasSize(2);
        assertThatThrownBy(() -> streams.removeStreamThread(BRIEFLY)).isInstanceOf(TimeoutException.class);
        assertThat(streams.removeStreamThread(BRIEFLY)).as("the last one").isEmpty();

        released.release();
        until(() -> streams.metadataForLocalThreads().size() == 1);
    }

    /** The broker stops while a record is processed, so that the commit of this record stays pending. */
    @ParameterizedTest
    @ValueSource(strings = {"topic", "local"})
    void queriesAnswerWithoutABroker(String exchange) {
        settings.put("exchange", exchange);
        settings.put("num.stream.threads", "1");
        settings.put("default.interactive.query.isolation.level", "READ_COMMITTED");
        KafkaStreams streams = startOverTcp();
        writeAndCommit(0, "before");
        block("processor", () -> write("in", 0, "uncommitted"));
        splashdam.close();
        released.release();

        assertThat(streams.query(inStore("latest")
                                .withQuery(KeyQuery.withKey(KEYS.get(0)))
                                .withIsolationLevel(IsolationLevel.READ_UNCOMMITTED))
                        .getOnlyPartitionResult()
                        .getResult())
                .isEqualTo("uncommitted");
        assertThat(streams.store("latest").get(KEYS.get(0))).isEqualTo("before");
        expectAnswers(streams, 0);
        assertThat(streams.close(CloseOptions.timeout(Duration.ofMillis(200)))).isFalse();
        assertThat(app.store("latest").get(KEYS.get(0))).isEqualTo("before");

        splashdam = Splashdam.open(temp.resolve("broker"));
        splashdam.listen(Integer.parseInt(settings.get("bootstrap.servers").replaceAll(".*:", "")));
    }

    /** Expects that the first record of a partition has been committed, and that the second one has been read. */
    private static void expectAnswers(KafkaStreams streams, int partition) {
        String key = KEYS.get(partition);
        assertThat(streams.store(StoreQueryParameters.fromNameAndType("latest", keyValueStore()))
                        .get(key))
                .isEqualTo("before");
        assertThat(streams.query(inStore("latest").withQuery(KeyQuery.withKey(key)))
                        .getOnlyPartitionResult()
                        .getResult())
                .isEqualTo("before");
        TopicPartition input = new TopicPartition("in", partition);
        assertThat(streams.metadataForLocalThreads())
                .flatMap(ThreadMetadata::activeTasks)
                .filteredOn(task -> task.topicPartitions().contains(input))
                .singleElement()
                .returns(Map.of(input, 1L), TaskMetadata::committedOffsets)
                .returns(Map.of(input, 1L), TaskMetadata::endOffsets);
        assertThat(streams.metadataForAllStreamsClients()).hasSize(1);
        assertThat(streams.queryMetadataForKey("latest", key, new StringSerializer()))
                .returns(partition, KeyQueryMetadata::partition);
        streams.metrics().values().forEach(metric -> metric.metricValue());
        assertThat(streams.droppedRecords()).isEmpty();
        assertThat(streams.state()).isEqualTo(KafkaStreams.State.RUNNING);
    }

    private Topology topology() {
        StringSerializer strings = new StringSerializer();
        Serde<String> blocking = Serdes.serdeFrom(
                (topic, value) -> {
                    pass("serializer");
                    return strings.serialize(topic, value);
                },
                new StringDeserializer());
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .groupByKey()
                .aggregate(
                        () -> "",
                        (key, value, latest) -> {
                            pass("aggregator");
                            return value;
                        },
                        Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as("latest")
                                .withValueSerde(blocking)
                                .withCachingDisabled())
                .toStream()
                .process(Last::new);
        builder.addGlobalStore(
                Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("global"), Serdes.String(), Serdes.String())
                        .withLoggingDisabled(),
                "global",
                Consumed.with(Serdes.String(), Serdes.String()),
                Global::new);
        return builder.build();
    }

    private final class Last implements Processor<String, String, Void, Void> {
        private boolean hasProcessed;

        @Override
        public void init(ProcessorContext<Void, Void> context) {
            context.schedule(Duration.ofMillis(1), PunctuationType.WALL_CLOCK_TIME, nowMs -> {
                if (hasProcessed && context.taskId().partition() == 0) {
                    pass("punctuator");
                }
            });
        }

        @Override
        public void process(Record<String, String> record) {
            hasProcessed = true;
            inProcessor.run();
            pass("processor");
        }
    }

    private final class Global implements Processor<String, String, Void, Void> {
        private KeyValueStore<String, String> store;

        @Override
        public void init(ProcessorContext<Void, Void> context) {
            store = context.getStateStore("global");
        }

        @Override
        public void process(Record<String, String> record) {
            store.put(record.key(), record.value());
            pass("global");
        }
    }

    /** Blocks the caller if the test has chosen this place. */
    private void pass(String place) {
        if (blockedPlace
                .getAndUpdate(chosen -> chosen.equals(place) ? "" : chosen)
                .equals(place)) {
            entered.release();
            released.acquireUninterruptibly();
        }
    }

    /** Returns when the trigger has led a thread to the place, where it stays until it is released. */
    private void block(String place, Runnable trigger) {
        blockedPlace.set(place);
        trigger.run();
        entered.acquireUninterruptibly();
    }

    private void startEmbedded() {
        app = new KafkaStreams(topology(), new StreamsConfig(settings), Embedded.on(splashdam));
        app.start();
        until(() -> app.state() == State.RUNNING);
    }

    private KafkaStreams startOverTcp() {
        settings.put("bootstrap.servers", splashdam.listen(0));
        KafkaStreams streams = new KafkaStreams(topology(), new StreamsConfig(settings));
        app = streams;
        streams.start();
        until(() -> streams.metadataForLocalThreads().stream()
                        .noneMatch(thread -> thread.activeTasks().isEmpty())
                && streams.metadataForLocalThreads().stream()
                                .mapToInt(thread -> thread.activeTasks().size())
                                .sum()
                        == 2
                && app.state() == State.RUNNING);
        return streams;
    }

    private void write(String topic, int partition, String value) {
        try (var writer = TopicWriter.of(splashdam, topic, Serdes.String(), Serdes.String())) {
            writer.write(KEYS.get(partition), value, 1);
        }
    }

    private void writeAndCommit(int partition, String value) {
        write("in", partition, value);
        long end = splashdam.client().endOffset("in", partition);
        until(() -> Embedded.on(splashdam).unwrap(LogClient.class).committedOffsets("app").entrySet().stream()
                .anyMatch(offset -> offset.getKey().partition() == partition && offset.getValue() == end));
    }

    private static String get(StateServer server, String path) throws IOException {
        try (InputStream body = URI.create("http://" + server + path).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(5)).until(condition);
    }
}
