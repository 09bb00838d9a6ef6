package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TransactionVersion;
import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Moves both coordinators between a broker of Apache Kafka and one of Splashdam while transactions are open. */
class MixedCoordinatorsIT extends ClusterFixture {
    private static final int KAFKA = 1;
    private static final int SPLASHDAM = 2;
    private static final String TOPIC = "numbers";
    private static final TopicPartition FIRST = new TopicPartition(TOPIC, 0);

    /** The group id and the transactional id. Its hash code is negative, which the two products must treat alike. */
    private static final String KEY = "my-group";

    private static final String[] FEWER_PARTITIONS = {
        "offsets.topic.num.partitions=4", "transaction.state.log.num.partitions=4"
    };

    private final List<Long> received = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"classic, 1", "consumer, 2"})
    void membersAndOpenTransactionsMoveInBothDirections(String groupProtocol, short transactionVersion)
            throws Exception {
        start(transactionVersion);
        Map<String, Object> member = Map.of(
                "group.id",
                KEY,
                "group.protocol",
                groupProtocol,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                false);
        try (var consumer = new KafkaConsumer<>(
                        cluster.clientConfig(member), new LongDeserializer(), new LongDeserializer());
                var producer = new KafkaProducer<>(
                        cluster.clientConfig(Map.of("transactional.id", KEY)),
                        new LongSerializer(),
                        new LongSerializer())) {
            consumer.subscribe(List.of(TOPIC));
            pollUntil(consumer, () -> consumer.assignment().size() == 2);
            consumer.assignment().forEach(consumer::position);
            String memberId = consumer.groupMetadata().memberId();
            producer.initTransactions();
            // Passes twice through the four placements of the two coordinators.
            for (long round = 0; round < 8; round++) {
                write(producer, consumer, 1_000);
                producer.abortTransaction();
                write(producer, consumer, round);

                moveLeaders(cluster, ClusterImage.OFFSETS_TOPIC, round % 2 == 0 ? KAFKA : SPLASHDAM);
                moveLeaders(cluster, ClusterImage.TRANSACTIONS_TOPIC, round % 4 < 2 ? KAFKA : SPLASHDAM);
                if (round == 0) {
                    assertThatTheConsoleShowsWhatKafkaHas();
                }
                producer.commitTransaction();

                pollUntil(consumer, () -> received.size() >= 2);
                assertThat(received).containsExactly(round, round);
                assertThat(consumer.committed(Set.of(FIRST)).get(FIRST).offset())
                        .isEqualTo(round);
                received.clear();
            }
            assertThat(consumer.groupMetadata().memberId()).isEqualTo(memberId);
        }
    }

    private void assertThatTheConsoleShowsWhatKafkaHas() throws IOException {
        String console = cluster.node(SPLASHDAM).log().replaceFirst("(?s).*console=(http://\\S+).*", "$1");
        await().atMost(Duration.ofSeconds(40)).ignoreExceptions().untilAsserted(() -> {
            assertThat(get(console + "/api/status")).contains("\"missing\":[]");
            assertThat(get(console + "/api/groups/" + KEY)).contains("\"coordinator\":" + KAFKA, "Stable");
            assertThat(get(console + "/api/transactions")).contains(KEY, TOPIC);
        });
    }

    private static String get(String url) throws IOException {
        try (InputStream in = URI.create(url).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void start(short transactionVersion) throws Exception {
        cluster.add(1, Product.KAFKA, Roles.BOTH).start();
        var update = new FeatureUpdate(transactionVersion, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
        cluster.admin()
                .updateFeatures(Map.of(TransactionVersion.FEATURE, update), new UpdateFeaturesOptions())
                .all()
                .get();
        cluster.add(1, Product.SPLASHDAM, Roles.BROKER, FEWER_PARTITIONS).start();
        cluster.create(new NewTopic(TOPIC, Map.of(0, replicasLedBy(KAFKA), 1, replicasLedBy(SPLASHDAM))));
        // Splashdam is configured with another number of partitions, which it must ignore.
        for (String internal : List.of(ClusterImage.OFFSETS_TOPIC, ClusterImage.TRANSACTIONS_TOPIC)) {
            cluster.create(new NewTopic(internal, 50, (short) 2).configs(Map.of("cleanup.policy", "compact")));
        }
    }

    private static void write(KafkaProducer<Long, Long> producer, KafkaConsumer<Long, Long> member, long number)
            throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(TOPIC, 1, null, number)).get();
        producer.send(new ProducerRecord<>(TOPIC, 0, null, number)).get();
        producer.sendOffsetsToTransaction(Map.of(FIRST, new OffsetAndMetadata(number)), member.groupMetadata());
    }

    static void moveLeaders(ProcessCluster cluster, String topic, int leader) throws Exception {
        Map<TopicPartition, Optional<NewPartitionReassignment>> order = new HashMap<>();
        cluster.partitions(topic)
                .forEach(each -> order.put(
                        each.topicPartition, Optional.of(new NewPartitionReassignment(replicasLedBy(leader)))));
        cluster.admin().alterPartitionReassignments(order).all().get();
        Eventually.holds(leader + " leads " + topic, () -> {
            cluster.admin()
                    .electLeaders(ElectionType.PREFERRED, order.keySet())
                    .partitions()
                    .get();
            assertThat(cluster.partitions(topic)).allMatch(each -> each.leaderId.equals(Optional.of(leader)));
        });
    }

    private static List<Integer> replicasLedBy(int leader) {
        return List.of(leader, leader == KAFKA ? SPLASHDAM : KAFKA);
    }

    private void pollUntil(KafkaConsumer<Long, Long> consumer, BooleanSupplier condition) {
        Eventually.holds("the consumer makes progress", () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> received.add(record.value()));
            assertThat(condition.getAsBoolean()).isTrue();
        });
    }
}
