package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.junit.jupiter.api.Test;

/** Moves the coordinator of a running streams group (KIP-1071) between a broker of Apache Kafka and one of Splashdam. */
class MixedStreamsGroupIT extends ClusterFixture {
    private static final String GROUP = "counter";
    private static final int KEYS = 8;
    private static final String HEARTBEAT = "group.streams.heartbeat.interval.ms=300";
    private static final String MIN_HEARTBEAT = "group.streams.min.heartbeat.interval.ms=300";

    private final Map<Long, Long> counts = new HashMap<>();

    @Test
    void membersAndTheirCountsSurviveMovesInBothDirections() throws Exception {
        cluster.add(1, Product.KAFKA, Roles.BOTH, HEARTBEAT, MIN_HEARTBEAT).start();
        cluster.create(new NewTopic("in", 4, (short) 1));
        cluster.create(new NewTopic("out", 1, (short) 1));
        cluster.add(1, Product.SPLASHDAM, Roles.BROKER, HEARTBEAT, MIN_HEARTBEAT)
                .start();
        for (String internal : List.of(ClusterImage.OFFSETS_TOPIC, ClusterImage.TRANSACTIONS_TOPIC)) {
            cluster.create(new NewTopic(internal, 50, (short) 2).configs(Map.of("cleanup.policy", "compact")));
        }
        MixedCoordinatorsIT.moveLeaders(cluster, ClusterImage.OFFSETS_TOPIC, 2);
        Map<String, Object> reader = Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest");
        try (KafkaStreams streams = application();
                var input = new KafkaProducer<>(
                        cluster.clientConfig(Map.of()), new LongSerializer(), new LongSerializer());
                var output = new KafkaConsumer<>(
                        cluster.clientConfig(reader), new LongDeserializer(), new LongDeserializer())) {
            output.assign(List.of(new TopicPartition("out", 0)));
            streams.start();
            List<String> members = awaitStable(2);
            for (int round = 1; round <= 4; round++) {
                int coordinator = round % 2 == 0 ? 2 : 1;
                MixedCoordinatorsIT.moveLeaders(cluster, ClusterImage.OFFSETS_TOPIC, coordinator);
                for (long key = 0; key < KEYS; key++) {
                    input.send(new ProducerRecord<>("in", key, key)).get();
                }
                awaitCounts(output, round);
                assertThat(awaitStable(coordinator)).isEqualTo(members);
            }
            assertThat(output("groups --describe --members --verbose --group " + GROUP))
                    .contains(members)
                    .contains("in-3");
            assertThat(output("groups --describe --state --group " + GROUP)).contains("Stable");
            assertThat(output("groups --describe --group " + GROUP)).containsPattern(GROUP + " +in +0 ");
        }
    }

    private KafkaStreams application() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(Serdes.Long(), Serdes.Long()))
                .groupByKey()
                .count(Materialized.as("counts"))
                .toStream()
                .to("out");
        Properties settings = new Properties();
        settings.put("bootstrap.servers", cluster.bootstrap());
        settings.put("application.id", GROUP);
        settings.put("group.protocol", "streams");
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("num.stream.threads", "2");
        settings.put("statestore.cache.max.bytes", "0");
        settings.put("state.dir", directory.resolve("state").toString());
        return new KafkaStreams(builder.build(), settings);
    }

    private void awaitCounts(KafkaConsumer<Long, Long> output, long count) {
        Eventually.holds("each key was counted " + count + " times", () -> {
            output.poll(Duration.ofMillis(100))
                    .forEach(record -> counts.merge(record.key(), record.value(), Long::sum));
            assertThat(counts.values()).hasSize(KEYS).containsOnly(count * (count + 1) / 2);
        });
    }

    /** Returns the sorted ids of the members. */
    private List<String> awaitStable(int coordinator) {
        List<String> members = new ArrayList<>();
        Eventually.holds("the group is stable on broker " + coordinator, () -> {
            StreamsGroupDescription group = cluster.admin()
                    .describeStreamsGroups(List.of(GROUP))
                    .all()
                    .get()
                    .get(GROUP);
            assertThat(group.coordinator().id()).isEqualTo(coordinator);
            assertThat(group.groupState()).isEqualTo(GroupState.STABLE);
            assertThat(group.members()).hasSize(2);
            group.members().stream()
                    .map(StreamsGroupMemberDescription::memberId)
                    .sorted()
                    .forEach(members::add);
        });
        return members;
    }
}
