package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs Apache's Kafka Streams with {@code group.protocol=streams} and {@code exactly_once_v2} on our broker. Each update is
 * emitted, so the committed counts of a word must increase by one, without duplicates or gaps.
 */
@Tag("soak")
@Timeout(400)
class StreamsProtocolIT {
    private static final String GROUP = "words";
    private static final int PARTITIONS = 4;
    private static final int REPEATS_PER_ROUND = 300;
    private static final List<String> WORDS = List.of("all", "streams", "lead", "to", "the", "same", "counts");
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final Map<String, String> BROKER =
            Map.of("group.streams.min.heartbeat.interval.ms", "200", "group.streams.heartbeat.interval.ms", "200");

    @TempDir
    Path directory;

    private final List<KafkaStreams> instances = new ArrayList<>();
    private final Map<String, Long> counts = new HashMap<>();
    private Splashdam broker;
    private String bootstrap;
    private Admin admin;
    private KafkaConsumer<String, Long> output;
    private long rounds;

    @AfterEach
    void close() {
        instances.forEach(KafkaStreams::close);
        output.close();
        admin.close();
        broker.close();
    }

    @Test
    void countsAreExactThroughRebalancesARestartAndChangesOfTheProtocol() throws Exception {
        prepare();
        KafkaStreams classic = start(1, "classic");
        sendRound();
        awaitCounts();
        leave(classic);

        KafkaStreams first = start(1, "streams");
        sendRound();
        KafkaStreams second = start(2, "streams");
        awaitStable(4, PARTITIONS);
        awaitCounts();
        assertThat(admin.listGroups().all().get())
                .singleElement()
                .matches(group -> group.type().orElseThrow() == GroupType.STREAMS);
        awaitEndpoints(first);

        sendRound();
        broker.close();
        broker = Splashdam.open(directory.resolve("broker"), BROKER);
        broker.listen(Integer.parseInt(bootstrap.substring(bootstrap.lastIndexOf(':') + 1)));
        sendRound();
        awaitCounts();
        awaitStable(4, PARTITIONS);
        awaitEndpoints(second);

        sendRound();
        leave(first);
        awaitStable(2, 0);
        awaitCounts();
        leave(second);

        start(2, "classic");
        sendRound();
        awaitCounts();
    }

    @Test
    void theBrokerCreatesTheInternalTopics() throws Exception {
        prepare();
        KafkaStreams only = start(1, "streams");
        sendRound();
        awaitCounts();

        String changelog = GROUP + "-counts-changelog";
        assertThat(admin.describeTopics(List.of(changelog, GROUP + "-counts-repartition"))
                        .allTopicNames()
                        .get()
                        .values())
                .allMatch(topic -> topic.partitions().size() == PARTITIONS);
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, changelog);
        assertThat(admin.describeConfigs(List.of(resource))
                        .all()
                        .get()
                        .get(resource)
                        .get("cleanup.policy")
                        .value())
                .isEqualTo("compact");
        leave(only);
        admin.deleteStreamsGroups(List.of(GROUP)).all().get();
        assertThat(admin.listGroups().all().get()).isEmpty();
    }

    private void prepare() throws Exception {
        broker = Splashdam.open(directory.resolve("broker"), BROKER);
        bootstrap = broker.listen(0);
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
        admin.createTopics(List.of(new NewTopic("in", PARTITIONS, (short) 1), new NewTopic("out", 1, (short) 1)))
                .all()
                .get();
        var standby = new AlterConfigOp(new ConfigEntry("streams.num.standby.replicas", "1"), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, GROUP), List.of(standby)))
                .all()
                .get();
        output = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        bootstrap,
                        "auto.offset.reset",
                        "earliest",
                        "isolation.level",
                        "read_committed"),
                new StringDeserializer(),
                new LongDeserializer());
        output.assign(List.of(new TopicPartition("out", 0)));
    }

    private KafkaStreams start(int number, String protocol) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((key, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("counts"))
                .toStream()
                .to("out", Produced.with(Serdes.String(), Serdes.Long()));
        Properties settings = new Properties();
        settings.put("application.id", GROUP);
        settings.put("bootstrap.servers", bootstrap);
        settings.put("group.protocol", protocol);
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("num.stream.threads", "2");
        settings.put("statestore.cache.max.bytes", "0");
        settings.put("application.server", "instance:" + number);
        settings.put("state.dir", directory.resolve("state-" + number).toString());
        KafkaStreams streams = new KafkaStreams(builder.build(), settings);
        instances.add(streams);
        streams.start();
        return streams;
    }

    private static void leave(KafkaStreams streams) {
        assertThat(streams.state().isRunningOrRebalancing()).isTrue();
        streams.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
    }

    private void sendRound() {
        rounds++;
        try (var input = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < REPEATS_PER_ROUND; i++) {
                for (String word : WORDS) {
                    input.send(new ProducerRecord<>("in", i % PARTITIONS, null, word));
                }
            }
        }
    }

    private void awaitCounts() {
        await().atMost(PATIENCE).pollInSameThread().until(() -> {
            output.poll(Duration.ofMillis(100))
                    .forEach(record -> assertThat(record.value())
                            .as(record.key())
                            .isEqualTo(counts.merge(record.key(), 1L, Long::sum)));
            return WORDS.stream().allMatch(word -> counts.getOrDefault(word, 0L) == rounds * REPEATS_PER_ROUND);
        });
    }

    private void awaitStable(int members, int standbyTasks) {
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
            StreamsGroupDescription group =
                    admin.describeStreamsGroups(List.of(GROUP)).all().get().get(GROUP);
            assertThat(group.groupState()).isEqualTo(GroupState.STABLE);
            assertThat(group.members())
                    .hasSize(members)
                    .allSatisfy(member -> assertThat(member.assignment().activeTasks())
                            .flatMap(ids -> ids.partitions())
                            .hasSize(2 * PARTITIONS / members));
            assertThat(group.members())
                    .flatMap(member -> member.assignment().standbyTasks())
                    .flatMap(ids -> ids.partitions())
                    .hasSize(standbyTasks);
        });
    }

    /** Waits until an instance knows, for each word, the instance with its active task and the other one as standby. */
    private static void awaitEndpoints(KafkaStreams streams) {
        await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
            for (String word : WORDS) {
                KeyQueryMetadata found = streams.queryMetadataForKey("counts", word, new StringSerializer());
                assertThat(found.standbyHosts())
                        .singleElement()
                        .matches(host -> host.port() + found.activeHost().port() == 3);
            }
        });
    }
}
