package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.errors.InvalidStateStoreException;
import io.splashdam.streams.errors.StreamsNotStartedException;
import io.splashdam.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import io.splashdam.streams.errors.UnknownStateStoreException;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TableJoined;
import io.splashdam.streams.state.HostInfo;
import io.splashdam.streams.state.QueryableStoreTypes;
import io.splashdam.streams.state.ReadOnlyKeyValueStore;
import io.splashdam.streams.state.ValueAndTimestamp;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import javax.management.ObjectName;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What programs ask a running application under Kafka Streams' names: stores, who has a key, threads. */
class KafkaStreamsIT {
    private static final Serde<String> STRING = Serdes.String();
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final StoreQueryParameters<ReadOnlyKeyValueStore<String, Long>> COUNTS =
            StoreQueryParameters.fromNameAndType("counts", QueryableStoreTypes.keyValueStore());

    @TempDir
    Path temp;

    private Splashdam splashdam;
    private String bootstrap;

    @BeforeEach
    void startBroker() {
        splashdam = Splashdam.inMemory();
        splashdam.client().createTopicIfAbsent("lines", 4, Map.of());
        splashdam.client().createTopicIfAbsent("counted", 2, Map.of());
        bootstrap = splashdam.listen(0);
    }

    @AfterEach
    void stopBroker() {
        splashdam.close();
    }

    private KafkaStreams instance(int port) {
        return instance(port, WordCountAppIT.wordCount());
    }

    private KafkaStreams instance(int port, Topology topology) {
        Properties properties = new Properties();
        properties.put(StreamsConfig.APPLICATION_ID_CONFIG, "word-count");
        properties.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap);
        properties.put(StreamsConfig.APPLICATION_SERVER_CONFIG, "here:" + port);
        properties.put(
                StreamsConfig.STATE_DIR_CONFIG, temp.resolve("state" + port).toString());
        properties.put(StreamsConfig.CLIENT_ID_CONFIG, "client" + port);
        properties.put(StreamsConfig.NUM_STANDBY_REPLICAS_CONFIG, 1);
        return new KafkaStreams(topology, properties);
    }

    private static void awaitRunning(KafkaStreams... instances) {
        await().atMost(PATIENCE)
                .until(() -> List.of(instances).stream().allMatch(each -> each.state() == KafkaStreams.State.RUNNING));
    }

    @Test
    void everyInstanceKnowsWhoHasAKey() {
        try (KafkaStreams one = instance(1);
                KafkaStreams two = instance(2)) {
            assertThatThrownBy(() -> one.store(COUNTS)).isInstanceOf(StreamsNotStartedException.class);
            one.start();
            two.start();
            new Lines(Broker.of(splashdam).client()).write(0, "a b c d e f g h");
            await().atMost(PATIENCE)
                    .ignoreExceptionsMatching(InvalidStateStoreException.class::isInstance)
                    .untilAsserted(() -> {
                        assertThat(one.streamsMetadataForStore("counts")).hasSize(2);
                        for (String word : List.of("a", "b", "c", "d", "e", "f", "g", "h")) {
                            KeyQueryMetadata where = two.queryMetadataForKey(
                                    "counts", word, Serdes.String().serializer());
                            assertThat(one.queryMetadataForKey(
                                            "counts", word, Serdes.String().serializer()))
                                    .isEqualTo(where);
                            KafkaStreams owner = where.activeHost().equals(new HostInfo("here", 1)) ? one : two;
                            assertThat(owner.store(COUNTS.withPartition(where.partition()))
                                            .get(word))
                                    .isEqualTo(1L);
                            assertThat(where.standbyHosts()).hasSize(1).doesNotContain(where.activeHost());
                        }
                    });
            ReadOnlyKeyValueStore<String, ValueAndTimestamp<Long>> timed = one.store(
                    StoreQueryParameters.fromNameAndType("counts", QueryableStoreTypes.timestampedKeyValueStore()));
            try (var all = timed.all()) {
                assertThat(all.next().value.value()).isEqualTo(1L);
            }
            await().atMost(PATIENCE) // two that it runs, two that it follows
                    .untilAsserted(
                            () -> assertThat(one.allLocalStorePartitionLags().get("counts"))
                                    .hasSize(4));
            assertThatThrownBy(() -> one.store(
                            StoreQueryParameters.fromNameAndType("none", QueryableStoreTypes.keyValueStore())))
                    .isInstanceOf(UnknownStateStoreException.class)
                    .hasMessageContaining("There is no store none");
        }
    }

    @Test
    void aGlobalStoreHasItsKeysHereAndAnUnknownStoreNowhere() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable("counted", Consumed.with(STRING, STRING), Materialized.as("global"));
        builder.stream("lines", Consumed.with(STRING, STRING));
        try (KafkaStreams streams = instance(1, builder.build())) {
            streams.start();
            awaitRunning(streams);

            assertThat(streams.queryMetadataForKey("global", "a", STRING.serializer()))
                    .isEqualTo(new KeyQueryMetadata(new HostInfo("here", 1), Set.of(), -1));
            assertThat(streams.queryMetadataForKey("none", "a", STRING.serializer()))
                    .isNull();
        }
    }

    @Test
    void aMissingSerdeFailsItsTaskInsteadOfTheStart() throws Exception {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("lines");
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        try (KafkaStreams streams = instance(1, builder.build())) {
            streams.setUncaughtExceptionHandler(cause -> {
                failure.complete(cause);
                return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });

            streams.start();

            assertThat(failure).succeedsWithin(PATIENCE).asString().contains("has no key serde");
        }
    }

    @Test
    void aForeignKeyJoinFindsRowsThatAPartitionerHasPlaced() {
        splashdam.client().createTopicIfAbsent("rows", 4, Map.of());
        List<String> keys = List.of("a", "b", "c", "d", "e");
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap), STRING.serializer(), STRING.serializer())) {
            for (String key : keys) {
                producer.send(new ProducerRecord<>("rows", 3, key, key));
                producer.send(new ProducerRecord<>("lines", 1, key + key, key));
            }
        }
        Set<String> joined = ConcurrentHashMap.newKeySet();
        StreamsBuilder builder = new StreamsBuilder();
        TableJoined<String, String> placed = TableJoined.with(
                (topic, key, none, count) -> Optional.of(Set.of(1)),
                (topic, key, none, count) -> Optional.of(Set.of(3)));
        builder.table("lines", Consumed.with(STRING, STRING))
                .join(
                        builder.table("rows", Consumed.with(STRING, STRING)),
                        (String value) -> value,
                        (String line, String row) -> row,
                        placed)
                .toStream()
                .filter((key, row) -> row != null)
                .foreach((key, row) -> joined.add(row));
        try (KafkaStreams streams = instance(1, builder.build())) {
            streams.start();

            await().atMost(PATIENCE).untilAsserted(() -> assertThat(joined).hasSameElementsAs(keys));
        }
    }

    @Test
    void threadsComeAndGoWhileItRuns() throws Exception {
        try (KafkaStreams streams = instance(1)) {
            assertThat(streams.addStreamThread()).isEmpty();
            streams.start();
            awaitRunning(streams);
            assertThat(streams.addStreamThread()).contains("client1-StreamThread-2");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(streams.metadataForLocalThreads())
                            .hasSize(2)
                            .allMatch(thread -> thread.threadState().equals("RUNNING")
                                    && !thread.activeTasks().isEmpty()));
            new Lines(Broker.of(splashdam).client()).write(0, "a b a");
            assertThat(streams.removeStreamThread(PATIENCE)).contains("client1-StreamThread-2");
            assertThat(streams.removeStreamThread(PATIENCE)).as("the last one").isEmpty();
            await().atMost(PATIENCE)
                    .ignoreExceptionsMatching(InvalidStateStoreException.class::isInstance)
                    .untilAsserted(() -> {
                        assertThat(streams.state()).isEqualTo(KafkaStreams.State.RUNNING);
                        assertThat(streams.store(COUNTS).get("a")).isEqualTo(2L);
                    });
            await().atMost(PATIENCE).untilAsserted(() -> expectMetrics(streams));
            assertThat(streams.close(CloseOptions.timeout(PATIENCE)
                            .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP)))
                    .isTrue();
            assertThat(beans("kafka.streams:*,thread-id=client1-*")).isEmpty();
            assertThat(beans("kafka.*:*,client-id=client1*")).isEmpty();
        }
    }

    private static void expectMetrics(KafkaStreams streams) throws Exception {
        ThreadMetadata thread = streams.metadataForLocalThreads().iterator().next();
        assertThat(values(streams, "alive-stream-threads")).containsExactly(1);
        assertThat(values(streams, "state")).containsExactlyInAnyOrder(KafkaStreams.State.RUNNING, "RUNNING");
        assertThat(values(streams, "dropped-records-total")).hasSize(8).containsOnly(0.0);
        assertThat(values(streams, "put-rate")).hasSize(4);
        assertThat(values(streams, "size-all-mem-tables")).hasSize(4).doesNotContain(BigInteger.ZERO);
        double created = (Double) values(streams, "task-created-total").get(0);
        assertThat(values(streams, "task-closed-total")).containsExactly(created - 8);
        assertThat(streams.metrics().keySet())
                .extracting(name -> name.tags().get("client-id"))
                .contains(thread.consumerClientId(), thread.adminClientId())
                .containsAll(thread.producerClientIds());
        assertThat(beans("kafka.streams:type=stream-thread-metrics,thread-id=client1-*"))
                .hasSize(1);
        // The broker does not collect metrics of clients.
        assertThat(streams.clientInstanceIds(Duration.ofMillis(1)).producerInstanceIds())
                .isEmpty();
    }

    private static List<Object> values(KafkaStreams streams, String name) {
        return streams.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .map(Metric::metricValue)
                .toList();
    }

    private static Set<ObjectName> beans(String pattern) throws Exception {
        return ManagementFactory.getPlatformMBeanServer().queryNames(new ObjectName(pattern), null);
    }
}
