package io.splashdam.kraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.record.BatchBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Grows a single node into a cluster while Kafka's clients stay connected, and then stops that node. */
@Timeout(300)
class GrowthIT {
    private static final TopicPartition WORDS = new TopicPartition("words", 0);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Has a negative hash code, for which single nodes used to choose another partition than clusters. */
    private static final String ID = "my-group";

    private final List<String> received = new ArrayList<>();
    private LocalCluster cluster;
    private Admin admin;

    @BeforeEach
    void prepare(@TempDir Path directory) {
        cluster = new LocalCluster(
                directory,
                1,
                Map.of(
                        "controlled.shutdown.enable",
                        "false",
                        "group.initial.rebalance.delay.ms",
                        "0",
                        "controller.quorum.fetch.timeout.ms",
                        "1000"));
        admin = Admin.create(config(Map.of()));
    }

    @AfterEach
    void stop() {
        admin.close(Duration.ZERO);
        cluster.close();
    }

    @Test
    void groupAndOpenTransactionOfASingleNodeSurviveThatNode() throws Exception {
        try (var consumer = consumer();
                var producer = producer()) {
            SecurityImage security;
            try (Splashdam single = cluster.startSingleNode()) {
                security = SecurityFixtures.changeEverything(Broker.of(single));
                commitEmbedded(single, "embedded");
                pollUntilReceived(consumer, 1);
                producer.initTransactions();
                write(producer, consumer, "aborted");
                producer.abortTransaction();
                write(producer, consumer, "open");
            }
            String member = consumer.groupMetadata().memberId();

            cluster.start(1);
            CompletableFuture.allOf(joinAsync(2), joinAsync(3)).join();
            assertThat(cluster.broker(1).image().brokerConfigs("")).containsEntry("min.insync.replicas", "2");
            replicateEverything();
            cluster.stop(1);
            assertThat(cluster.broker(3).image().security()).isEqualTo(security);

            producer.commitTransaction();
            pollUntilReceived(consumer, 2);
            assertThat(consumer.committed(Set.of(WORDS)).get(WORDS).metadata()).isEqualTo("open");
            assertThat(consumer.groupMetadata().memberId()).isEqualTo(member);
            consumer.seek(WORDS, 0);
            pollUntilReceived(consumer, 4);
            assertThat(received).containsExactly("embedded", "open", "embedded", "open");
        }
    }

    @Tag("soak")
    @Test
    void brokerFindsTheVotersThatJoinedAfterIt() throws Exception {
        cluster.startSingleNode().close();
        cluster.start(1);
        cluster.start(2, 4);
        cluster.stop(2);
        cluster.joinAsVoter(2);
        cluster.joinAsVoter(3);
        await().atMost(PATIENCE)
                .until(() -> cluster.broker(4).image().membership().voterCount() == 3);

        cluster.stop(1);

        await().atMost(PATIENCE).until(() -> cluster.broker(4).image().broker(1).isFenced());
        cluster.stop(4, 3);
        cluster.joinAsVoter(3);
        cluster.start(4);
        cluster.start(1);
        assertThat(voters()).hasSize(3);

        cluster.stop(1);
        cluster.emptyDisk(1);
        Broker replaced = cluster.start(1, Map.of("controller.quorum.bootstrap.servers", cluster.address(2)));
        assertThat(replaced.image().clusterId())
                .isEqualTo(cluster.broker(2).image().clusterId());
    }

    @Tag("soak")
    @Test
    void removedVotersStayRemoved() throws Exception {
        cluster.start(1);
        cluster.joinAsVoter(2);
        cluster.joinAsVoter(3);

        removeVoter(2);
        removeVoter(1);

        await().atMost(PATIENCE)
                .during(Duration.ofSeconds(3))
                .ignoreExceptions()
                .until(() -> voters().size() == 1);
        cluster.stop(1, 2);
        cluster.start(2);
        assertThat(voters()).extracting(QuorumInfo.ReplicaState::replicaId).containsExactly(3);
    }

    @Tag("soak")
    @Test
    void defaultReplicationFactorsFollowTheNumberOfBrokers() throws Exception {
        cluster.startSingleNode().close();
        cluster.start(1);
        assertThat(createWithDefaults(WORDS.topic())).isEqualTo(1);
        try (var consumer = consumer();
                var producer = producer()) {
            producer.initTransactions();
            for (String word : List.of("before the committed offset", "after it")) {
                write(producer, consumer, word);
                producer.commitTransaction();
            }
            pollUntilReceived(consumer, 1);
            assertThat(received).containsExactly("after it");
        }
        for (int brokers = 2; brokers <= 4; brokers++) {
            cluster.start(brokers);
            assertThat(createWithDefaults("topic-" + brokers)).isEqualTo(Math.min(brokers, 3));
        }
    }

    private int createWithDefaults(String topic) throws Exception {
        return admin.createTopics(List.of(new NewTopic(topic, Optional.empty(), Optional.empty())))
                .replicationFactor(topic)
                .get();
    }

    private CompletableFuture<Void> joinAsync(int id) {
        return CompletableFuture.runAsync(() -> cluster.joinAsVoter(id), task -> new Thread(task).start());
    }

    private List<QuorumInfo.ReplicaState> voters() throws Exception {
        return admin.describeMetadataQuorum().quorumInfo().get().voters();
    }

    private void removeVoter(int id) throws Exception {
        var voter = voters().stream()
                .filter(each -> each.replicaId() == id)
                .findAny()
                .orElseThrow();
        admin.removeRaftVoter(id, voter.replicaDirectoryId()).all().get();
    }

    private void replicateEverything() throws Exception {
        Map<TopicPartition, Optional<NewPartitionReassignment>> plan = new HashMap<>();
        for (TopicImage topic : cluster.broker(1).image().topics()) {
            for (int number = 0; number < topic.partitions(); number++) {
                plan.put(
                        new TopicPartition(topic.name(), number),
                        Optional.of(new NewPartitionReassignment(List.of(1, 2, 3))));
            }
        }
        admin.alterPartitionReassignments(plan).all().get();
        await().atMost(PATIENCE)
                .until(() ->
                        admin.listPartitionReassignments().reassignments().get().isEmpty());
    }

    /** With {@code durability=os}, the batches have the attribute that binds them to the journal of the single node. */
    private static void commitEmbedded(Splashdam single, String word) {
        single.client().createTopic(WORDS.topic(), 1, Map.of("durability", "os"));
        var batch = new BatchBuilder();
        batch.begin(ByteBuffer.allocate(256));
        batch.append(Broker.of(single).clock().millis(), null, word.getBytes(StandardCharsets.UTF_8));
        try (var embedded = Broker.of(single).client().transactional(ID)) {
            embedded.begin();
            embedded.append(WORDS.topic(), 0, batch.build());
            embedded.commit().join();
        }
    }

    private static void write(KafkaProducer<String, String> producer, KafkaConsumer<String, String> member, String word)
            throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(WORDS.topic(), word)).get();
        producer.sendOffsetsToTransaction(Map.of(WORDS, new OffsetAndMetadata(1, word)), member.groupMetadata());
    }

    private void pollUntilReceived(KafkaConsumer<String, String> consumer, int count) {
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(PATIENCE)
                .until(() -> {
                    consumer.poll(Duration.ofMillis(50)).forEach(record -> received.add(record.value()));
                    return received.size() >= count;
                });
    }

    private KafkaConsumer<String, String> consumer() {
        Map<String, Object> member = Map.of(
                "group.id",
                ID,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                false,
                "fetch.max.wait.ms",
                50);
        var consumer = new KafkaConsumer<>(config(member), new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(WORDS.topic()));
        return consumer;
    }

    private KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(
                config(Map.of("transactional.id", ID)), new StringSerializer(), new StringSerializer());
    }

    private Map<String, Object> config(Map<String, Object> own) {
        Map<String, Object> config = new HashMap<>(own);
        config.put("bootstrap.servers", Stream.of(1, 2, 3).map(cluster::address).toList());
        config.put("retry.backoff.max.ms", 100);
        config.put("reconnect.backoff.max.ms", 100);
        // A client may know no other broker than node 1 when that stops.
        config.put("metadata.recovery.rebootstrap.trigger.ms", 1_000);
        return config;
    }
}
