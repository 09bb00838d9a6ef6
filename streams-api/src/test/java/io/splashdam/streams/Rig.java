package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.serialization.Serdes;
import org.awaitility.core.ThrowingRunnable;

/** Holds a broker with the topics {@code in} and {@code out}, and starts applications on it. */
final class Rig implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    final Splashdam splashdam;
    final LocalClient client;
    final Lines lines;
    private final Path temp;
    private final List<KafkaStreams> started = new ArrayList<>();
    private String bootstrap;
    private boolean holdsInputs = true;
    private boolean hasDefaultExchange;

    /** The ways in which an application uses the broker. */
    enum Mode {
        EMBEDDED,
        /** Through Kafka's clients, as the only instance. */
        STANDALONE,
        /** Through Kafka's clients, as a member of a group. Its records pass the repartition topics, also while it is alone. */
        MEMBER
    }

    Rig(Path temp) {
        this(temp, Map.of());
    }

    Rig(Path temp, Map<String, String> ofBroker) {
        this(temp, Splashdam.inMemory(ofBroker));
    }

    Rig(Path temp, Splashdam splashdam) {
        this.splashdam = splashdam;
        this.client = Broker.of(splashdam).client();
        this.lines = new Lines(client);
        this.temp = temp;
        Stream.of("in", "out").forEach(topic -> client.createTopicIfAbsent(topic, 1, Map.of()));
    }

    /** Leaves the exchange of members to the planner. A single member then bypasses its repartition topics if it can. */
    Rig withDefaultExchange() {
        hasDefaultExchange = true;
        return this;
    }

    /** Sets {@code late.records.wait.ms=0}, for tests that need late records, or whose faults the holds of inputs would hide. */
    Rig withoutWait() {
        holdsInputs = false;
        return this;
    }

    void create(String... topics) {
        Stream.of(topics).forEach(topic -> client.createTopic(topic, 1, Map.of()));
    }

    String bootstrap() {
        bootstrap = bootstrap == null ? splashdam.listen(0) : bootstrap;
        return bootstrap;
    }

    void grow(String topic, int partitions) throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap()))) {
            admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(partitions)))
                    .all()
                    .get();
        }
    }

    /** Returns the settings of an application, with further keys and values. */
    Properties settings(Object... more) {
        Properties settings = new Properties();
        settings.put("application.id", "app");
        settings.put("state.dir", temp.toString());
        settings.put("default.dsl.store", "in_memory");
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("commit.interval.ms", 10);
        settings.put("fetch.max.wait.ms", 20);
        settings.put("retry.backoff.ms", 10);
        if (!holdsInputs) {
            settings.put("late.records.wait.ms", 0);
        }
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        return settings;
    }

    KafkaStreams start(Mode mode, Consumer<StreamsBuilder> topology, Object... more) {
        StreamsBuilder builder = new StreamsBuilder();
        topology.accept(builder);
        return start(mode, builder.build(), settings(more));
    }

    KafkaStreams start(Mode mode, Topology topology, Properties settings) {
        if (mode == Mode.STANDALONE) {
            settings.putIfAbsent("exchange", "local");
        } else if (mode == Mode.MEMBER && !hasDefaultExchange) {
            settings.putIfAbsent("exchange", "packed");
        }
        LogClient log = mode == Mode.EMBEDDED
                ? Embedded.on(splashdam).unwrap(LogClient.class)
                : KafkaCluster.at(bootstrap(), Map.of());
        KafkaStreams app = new KafkaStreams(topology, new StreamsConfig(settings), log);
        started.add(app);
        app.start();
        return app;
    }

    static void copy(StreamsBuilder builder) {
        builder.stream("in").to("out");
    }

    static void catchUp(KafkaStreams app) throws InterruptedException {
        assertThat(app.awaitCaughtUp(TIMEOUT))
                .as(() -> "caught up, failure: " + app.failure())
                .isTrue();
    }

    static Throwable failureOf(KafkaStreams app) throws InterruptedException {
        assertThat(app.await(State.ERROR, TIMEOUT)).as("has failed").isTrue();
        return app.failure();
    }

    static void eventually(ThrowingRunnable assertion) {
        await().pollInterval(Duration.ofMillis(10)).atMost(TIMEOUT).untilAsserted(assertion);
    }

    @Override
    public void close() {
        started.forEach(KafkaStreams::close);
        splashdam.close();
    }
}
