package io.splashdam.streams;

import static io.splashdam.streams.KafkaStreams.State.ERROR;
import static io.splashdam.streams.KafkaStreams.State.NOT_RUNNING;
import static io.splashdam.streams.KafkaStreams.State.PENDING_ERROR;
import static io.splashdam.streams.KafkaStreams.State.PENDING_SHUTDOWN;
import static io.splashdam.streams.KafkaStreams.State.REBALANCING;
import static io.splashdam.streams.KafkaStreams.State.RUNNING;
import static io.splashdam.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.REPLACE_THREAD;
import static io.splashdam.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.SHUTDOWN_APPLICATION;
import static io.splashdam.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.errors.LockException;
import io.splashdam.streams.errors.MissingSourceTopicException;
import io.splashdam.streams.errors.StreamsException;
import io.splashdam.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.processor.api.Processor;
import io.splashdam.streams.processor.api.ProcessorContext;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.state.QueryableStoreTypes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The states and exceptions that programs for Kafka Streams expect. */
class KafkaStreamsLifeCycleIT {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    Path temp;

    private final Splashdam splashdam = Splashdam.inMemory();
    private final List<KafkaStreams.State> states = new CopyOnWriteArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private long idleMs;

    @AfterEach
    void stopBroker() {
        splashdam.close();
    }

    private KafkaStreams instance(String name, String bootstrap, Topology topology) {
        Properties properties = new Properties();
        properties.put("application.id", "app");
        properties.put("bootstrap.servers", bootstrap);
        properties.put("state.dir", temp.resolve(name).toString());
        properties.put("heartbeat.interval.ms", 50);
        properties.put("max.task.idle.ms", idleMs);
        properties.put("default.key.serde", Serdes.String());
        properties.put("default.value.serde", Serdes.String());
        return new KafkaStreams(topology, properties);
    }

    private KafkaStreams observed(KafkaStreams streams, StreamThreadExceptionResponse response) {
        streams.setStateListener((to, from) -> states.add(to));
        streams.setUncaughtExceptionHandler(failure -> {
            failures.add(failure);
            return response;
        });
        return streams;
    }

    private static Topology failing() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("lines").foreach((key, value) -> {
            throw new ArithmeticException();
        });
        return builder.build();
    }

    private static void awaitState(KafkaStreams.State state, KafkaStreams... instances) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> Stream.of(instances).allMatch(each -> each.state() == state));
    }

    @Test
    void missingSourceTopicReachesTheHandler() {
        try (KafkaStreams streams = observed(instance("a", splashdam.listen(0), failing()), SHUTDOWN_CLIENT)) {
            streams.start();
            await().atMost(PATIENCE).until(() -> states.contains(ERROR));
        }
        assertThat(failures).singleElement().isInstanceOf(MissingSourceTopicException.class);
        assertThat(states).containsExactly(REBALANCING, PENDING_ERROR, ERROR);
    }

    @Test
    void replacedThreadFindsATopicThatIsCreatedLater() {
        try (KafkaStreams streams = observed(instance("a", splashdam.listen(0), failing()), REPLACE_THREAD)) {
            streams.start();
            await().atMost(PATIENCE).until(() -> !failures.isEmpty());
            splashdam.client().createTopicIfAbsent("lines", 1, Map.of());
            awaitState(RUNNING, streams);
        }
        assertThat(states).containsExactly(REBALANCING, RUNNING, PENDING_SHUTDOWN, NOT_RUNNING);
    }

    @Test
    void replacedThreadStartsATaskWhoseProcessorHasFailedInInit() {
        splashdam.client().createTopicIfAbsent("lines", 1, Map.of());
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("lines", Materialized.as("lines")).toStream().process(() -> new Processor<>() {
            @Override
            public void init(ProcessorContext<Object, Object> context) {
                if (failures.isEmpty()) {
                    throw new ArithmeticException();
                }
            }

            @Override
            public void process(Record<Object, Object> record) {}
        });
        try (KafkaStreams streams = observed(instance("a", splashdam.listen(0), builder.build()), REPLACE_THREAD)) {
            streams.start();
            awaitState(RUNNING, streams);
        }
        assertThat(failures).singleElement().isInstanceOf(StreamsException.class);
    }

    @Test
    void filteredRecordFromTheFutureDoesNotMakeTheBrokerRejectChangelogs() throws InterruptedException {
        splashdam.client().createTopicIfAbsent("lines", 1, Map.of());
        try (var lines = TopicWriter.of(splashdam, "lines", Serdes.String(), Serdes.String())) {
            lines.write("wrong", Long.toString(Long.MAX_VALUE / 2), 1);
            lines.write("right", "1", 1);
        }
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(
                        "lines",
                        Consumed.with(Serdes.String(), Serdes.String())
                                .withTimestampExtractor((record, timeMs) -> Long.parseLong((String) record.value())))
                .filter((key, value) -> key.equals("right"))
                .groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMinutes(1)))
                .count();
        try (KafkaStreams streams = observed(instance("a", splashdam.listen(0), builder.build()), SHUTDOWN_CLIENT)) {
            streams.start();
            assertThat(streams.awaitCaughtUp(PATIENCE)).isTrue();
        }
        assertThat(failures).isEmpty();
    }

    @Test
    void metadataShowsThatATaskIsIdling() throws Exception {
        splashdam.client().createTopicIfAbsent("lines", 1, Map.of());
        splashdam.client().createTopicIfAbsent("silent", 1, Map.of());
        new Lines(Broker.of(splashdam).client()).write(0, "a");
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(List.of("lines", "silent")).foreach((key, value) -> {});
        idleMs = 600_000;
        try (KafkaStreams streams = instance("one", splashdam.listen(0), builder.build())) {
            streams.start();

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(streams.metadataForLocalThreads())
                            .flatMap(ThreadMetadata::activeTasks)
                            .anyMatch(task -> task.timeCurrentIdlingStarted().isPresent()));
        }
    }

    @Test
    void startsAndClosesWithoutABroker() {
        KafkaStreams streams = observed(instance("a", "127.0.0.1:1", failing()), SHUTDOWN_CLIENT);
        streams.start();

        assertThat(streams.metadataForAllStreamsClients()).isEmpty();
        assertThatThrownBy(streams::start).isInstanceOf(IllegalStateException.class);
        StreamsBuilder stateful = new StreamsBuilder();
        stateful.stream("lines").groupByKey().count();
        try (KafkaStreams second = instance("a", "127.0.0.1:1", stateful.build())) {
            assertThatThrownBy(second::start).isInstanceOf(LockException.class);
        }
        try (KafkaStreams stateless = instance("a", "127.0.0.1:1", failing())) {
            stateless.start();
            assertThat(stateless.state()).isEqualTo(REBALANCING);
        }
        assertThat(streams.close(PATIENCE)).isTrue();
        assertThat(states).containsExactly(REBALANCING, PENDING_SHUTDOWN, NOT_RUNNING);
        assertThat(failures).isEmpty();
    }

    @Test
    void closeBeforeStartPassesThroughPendingShutdown() {
        observed(instance("a", "127.0.0.1:1", failing()), SHUTDOWN_CLIENT).close();

        assertThat(states).containsExactly(PENDING_SHUTDOWN, NOT_RUNNING);
    }

    @Test
    void globalStoreCanBeQueriedAfterStartAndOthersInTheListener() {
        splashdam.client().createTopicIfAbsent("lines", 1, Map.of());
        splashdam.client().createTopicIfAbsent("names", 1, Map.of());
        try (var names = TopicWriter.of(splashdam, "names", Serdes.String(), Serdes.String())) {
            names.write("k", "v", 1);
        }
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable("names", Materialized.as("names"));
        builder.table("lines", Materialized.as("lines"));
        List<Object> found = new CopyOnWriteArrayList<>();
        try (KafkaStreams streams = instance("a", splashdam.listen(0), builder.build())) {
            streams.setStateListener((to, from) -> {
                if (to == RUNNING) {
                    found.add(String.valueOf(get(streams, "lines")));
                }
            });
            streams.start();

            assertThat(get(streams, "names")).isEqualTo("v");
            await().atMost(PATIENCE).until(() -> found.contains("null"));
        }
    }

    @Test
    void topologyWithOnlyGlobalStoresRunsWithoutStreamThreads() {
        splashdam.client().createTopicIfAbsent("names", 1, Map.of());
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable("names", Consumed.with(Serdes.String(), Serdes.String()), Materialized.as("names"));
        Properties properties = new Properties();
        properties.putAll(Map.of("application.id", "app", "state.dir", temp.toString(), "num.stream.threads", 0));
        properties.put("bootstrap.servers", splashdam.listen(0));
        try (KafkaStreams streams = observed(new KafkaStreams(builder.build(), properties), SHUTDOWN_CLIENT);
                var names = TopicWriter.of(splashdam, "names", Serdes.String(), Serdes.String())) {
            streams.start();
            names.write("k", "v", 1);
            names.flush();

            await().atMost(PATIENCE).until(() -> streams.state() == RUNNING && "v".equals(get(streams, "names")));
            assertThat(streams.metadataForLocalThreads()).isEmpty();
        }
        assertThat(failures).isEmpty();
    }

    private static @Nullable Object get(KafkaStreams streams, String store) {
        return streams.store(StoreQueryParameters.fromNameAndType(store, QueryableStoreTypes.keyValueStore()))
                .get("k");
    }

    @Test
    void shutdownApplicationStopsAllInstancesButNotTheirNextRun() {
        splashdam.client().createTopicIfAbsent("lines", 2, Map.of());
        String bootstrap = splashdam.listen(0);
        try (KafkaStreams one = observed(instance("a", bootstrap, failing()), SHUTDOWN_APPLICATION);
                KafkaStreams two = observed(instance("b", bootstrap, failing()), SHUTDOWN_APPLICATION)) {
            one.start();
            two.start();
            awaitState(RUNNING, one, two);
            new Lines(Broker.of(splashdam).client()).write(0, "a");
            awaitState(ERROR, one, two);
        }
        assertThat(failures).singleElement().isInstanceOf(StreamsException.class);
        assertThat(failures.get(0)).hasCauseInstanceOf(ArithmeticException.class);

        StreamsBuilder repaired = new StreamsBuilder();
        repaired.stream("lines").foreach((key, value) -> {});
        try (KafkaStreams one = instance("a", bootstrap, repaired.build());
                KafkaStreams two = instance("b", bootstrap, repaired.build())) {
            one.start();
            two.start();
            await().atMost(PATIENCE).until(() -> Stream.of(one, two).allMatch(KafkaStreamsLifeCycleIT::runsOneTask));
        }
    }

    private static boolean runsOneTask(KafkaStreams streams) {
        return streams.metadataForLocalThreads().stream()
                .anyMatch(thread -> thread.activeTasks().size() == 1);
    }
}
