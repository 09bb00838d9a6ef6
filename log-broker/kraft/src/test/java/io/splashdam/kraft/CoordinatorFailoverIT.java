package io.splashdam.kraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TransactionVersion;
import io.splashdam.broker.local.LocalClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs Kafka's clients against three nodes, and stops their coordinators in the middle of transactions. */
@Timeout(300)
class CoordinatorFailoverIT {
    private static final String TOPIC = "numbers";
    private static final String GROUP = "my-group";
    private static final String TRANSACTIONAL_ID = "writer";
    private static final int PARTITIONS = 3;
    private static final TopicPartition FIRST = new TopicPartition(TOPIC, 0);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final List<Long> received = new ArrayList<>();
    private LocalCluster cluster;
    private Admin admin;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        cluster = new LocalCluster(directory, 3, Map.of("controlled.shutdown.enable", "false"));
        cluster.startAll();
        admin = Admin.create(config(Map.of()));
        admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 3)))
                .all()
                .get();
        awaitOnAllNodes(image -> image.topic(TOPIC) != null);
    }

    @AfterEach
    void stop() {
        admin.close(Duration.ZERO);
        cluster.close();
    }

    @Test
    void anOpenTransactionSurvivesItsCoordinator() throws Exception {
        runTransactions("consumer", ClusterImage.TRANSACTIONS_TOPIC);
    }

    @Tag("soak")
    @ParameterizedTest
    @CsvSource({"classic, 1", "consumer, 1", "classic, 2", "consumer, 2"})
    void eachProtocolSurvivesBothCoordinators(String groupProtocol, short transactionVersion) throws Exception {
        var update = new FeatureUpdate(transactionVersion, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
        admin.updateFeatures(Map.of(TransactionVersion.FEATURE, update), new UpdateFeaturesOptions())
                .all()
                .get();
        awaitOnAllNodes(image -> image.features().transactionVersion() == transactionVersion);

        runTransactions(groupProtocol, ClusterImage.OFFSETS_TOPIC, ClusterImage.TRANSACTIONS_TOPIC);
    }

    @Test
    void theEmbeddedClientNamesTheRemedyForTransactions() {
        ClusterImage image = cluster.broker(1).image();
        int follower = image.partition(image.topic(TOPIC), 0).replicas().get(1);
        LocalClient client = cluster.broker(follower).client();
        List<Runnable> requests = List.of(
                () -> client.transactional(TRANSACTIONAL_ID),
                () -> client.appendAll(List.of()).join());

        assertThat(requests)
                .allSatisfy(
                        request -> assertThatThrownBy(request::run).hasMessageContaining(cluster.address(follower)));
    }

    /** Aborts one transaction and commits one for each coordinator, which is named by its topic. */
    private void runTransactions(String groupProtocol, String... stoppedCoordinators) throws Exception {
        Map<String, Object> member = Map.of(
                "group.id",
                GROUP,
                "group.protocol",
                groupProtocol,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                false,
                "fetch.max.wait.ms",
                50);
        try (var consumer = new KafkaConsumer<>(config(member), new LongDeserializer(), new LongDeserializer());
                var producer = new KafkaProducer<>(
                        config(Map.of("transactional.id", TRANSACTIONAL_ID)),
                        new LongSerializer(),
                        new LongSerializer())) {
            consumer.subscribe(List.of(TOPIC));
            pollUntil(consumer, () -> consumer.assignment().size() == PARTITIONS);
            consumer.assignment().forEach(consumer::position);
            producer.initTransactions();
            long number = 0;
            for (String internalTopic : stoppedCoordinators) {
                write(producer, consumer, ++number);
                producer.abortTransaction();
                write(producer, consumer, ++number);
                int coordinator = coordinatorOf(internalTopic);

                cluster.stop(coordinator);
                producer.commitTransaction();

                pollUntil(consumer, () -> received.size() >= PARTITIONS);
                assertThat(received).hasSize(PARTITIONS).containsOnly(number);
                assertThat(consumer.committed(Set.of(FIRST)).get(FIRST).offset())
                        .isEqualTo(number);
                received.clear();
                cluster.start(coordinator);
                awaitOnAllNodes(CoordinatorFailoverIT::isFullyReplicated);
            }
            assertThat(admin.listGroups().all().get())
                    .extracting(GroupListing::groupId)
                    .containsExactly(GROUP);
            assertThat(admin.listTransactions().all().get())
                    .extracting(TransactionListing::transactionalId)
                    .containsExactly(TRANSACTIONAL_ID);
        }
    }

    private static void write(KafkaProducer<Long, Long> producer, KafkaConsumer<Long, Long> member, long number)
            throws Exception {
        producer.beginTransaction();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            producer.send(new ProducerRecord<>(TOPIC, partition, null, number)).get();
        }
        producer.sendOffsetsToTransaction(Map.of(FIRST, new OffsetAndMetadata(number)), member.groupMetadata());
    }

    private int coordinatorOf(String internalTopic) {
        Broker any = cluster.broker(1);
        int shard = internalTopic.equals(ClusterImage.OFFSETS_TOPIC)
                ? any.groups().partitionFor(GROUP)
                : any.transactions().partitionFor(TRANSACTIONAL_ID);
        return any.image().partition(any.image().topic(internalTopic), shard).leader();
    }

    private static boolean isFullyReplicated(ClusterImage image) {
        return image.topics().stream()
                .flatMap(topic -> topic.assignment().stream())
                .allMatch(partition -> partition.isr().size() == 3);
    }

    private void awaitOnAllNodes(Predicate<ClusterImage> condition) {
        await().atMost(PATIENCE)
                .until(() ->
                        Stream.of(1, 2, 3).map(id -> cluster.broker(id).image()).allMatch(condition));
    }

    private void pollUntil(KafkaConsumer<Long, Long> consumer, BooleanSupplier condition) {
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(PATIENCE)
                .until(() -> {
                    consumer.poll(Duration.ofMillis(50)).forEach(record -> received.add(record.value()));
                    return condition.getAsBoolean();
                });
    }

    private Map<String, Object> config(Map<String, Object> own) {
        Map<String, Object> config = new HashMap<>(own);
        config.putAll(Map.of(
                "bootstrap.servers",
                cluster.bootstrap(),
                "retry.backoff.max.ms",
                100,
                "reconnect.backoff.max.ms",
                100));
        return config;
    }
}
