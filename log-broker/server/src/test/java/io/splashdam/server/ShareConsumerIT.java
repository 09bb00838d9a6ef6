package io.splashdam.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.ShareState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests share groups with Kafka's {@link KafkaShareConsumer} on a single node. */
@Timeout(60)
class ShareConsumerIT {
    private static final String GROUP = "workers";
    private static final String TOPIC = "jobs";
    private static final Duration POLL = Duration.ofMillis(50);

    @TempDir
    Path directory;

    private Splashdam splashdam;
    private String bootstrap;
    private Admin admin;

    @BeforeEach
    void start() throws Exception {
        splashdam = Splashdam.open(directory, Map.of("log.cleaner.backoff.ms", "10"));
        bootstrap = splashdam.listen(0);
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
        splashdam.client().createTopicIfAbsent(TOPIC, 1, Map.of());
        set(ConfigResource.Type.GROUP, GROUP, "share.auto.offset.reset", "earliest");
    }

    @AfterEach
    void stop() {
        admin.close();
        splashdam.close();
    }

    @Test
    void aBrokerWithoutShareGroupsHasNoThreadAndNoTopicForThem() {
        produce(10, "job");

        assertThat(Broker.of(splashdam).supervisor().threadNames()).noneMatch(name -> name.contains("share"));
        assertThat(Broker.of(splashdam).image().topic("__share_group_state")).isNull();
    }

    @Test
    void oneBadRecordDoesNotUseUpTheDeliveriesOfItsNeighbors() throws Exception {
        produce(100, "job");
        Set<Long> accepted = new HashSet<>();
        List<Integer> deliveriesOfBad = new ArrayList<>();

        // A worker that fails on a record gives back all that it holds.
        try (var worker = worker(Map.of())) {
            while (accepted.size() < 99 || deliveriesOfBad.size() < 5) {
                ConsumerRecords<String, String> records = worker.poll(POLL);
                boolean hasBad = false;
                for (ConsumerRecord<String, String> record : records) {
                    if (record.offset() == 42) {
                        hasBad = true;
                        deliveriesOfBad.add((int) record.deliveryCount().orElseThrow());
                    }
                }
                for (ConsumerRecord<String, String> record : records) {
                    worker.acknowledge(record, hasBad ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
                    assertThat(hasBad || accepted.add(record.offset())).isTrue();
                }
                commit(worker);
            }
        }

        assertThat(deliveriesOfBad).containsExactly(1, 2, 3, 4, 5);
        assertThat(stored().startOffset()).isEqualTo(100);
        assertThat(stored().exhaustedCount()).isEqualTo(1);
    }

    @Test
    void acknowledgementsAndDeliveryCountsSurviveARestart() throws Exception {
        produce(4, "job");
        List<AcknowledgeType> types = List.of(
                AcknowledgeType.RELEASE, AcknowledgeType.ACCEPT, AcknowledgeType.REJECT, AcknowledgeType.RELEASE);
        try (var worker = worker(Map.of())) {
            next(worker).forEach(record -> worker.acknowledge(record, types.get((int) record.offset())));
            commit(worker);
        }

        stop();
        start();

        try (var worker = worker(Map.of())) {
            assertThat(next(worker))
                    .extracting(record ->
                            record.offset() + " x" + record.deliveryCount().orElseThrow())
                    .containsExactly("0 x2", "3 x2");
        }
    }

    @Test
    void readCommittedSkipsAbortedRecordsAndMarkers() throws Exception {
        set(ConfigResource.Type.GROUP, GROUP, "share.isolation.level", "read_committed");
        try (var producer = producer(Map.of("transactional.id", "writer"))) {
            producer.initTransactions();
            for (String value : List.of("aborted", "first", "aborted", "second", "aborted")) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(TOPIC, value)).get();
                if (value.equals("aborted")) {
                    producer.abortTransaction();
                } else {
                    producer.commitTransaction();
                }
            }
        }

        assertThat(acceptUntil(10, Map.of("max.poll.records", 1, "share.acquire.mode", "record_limit")))
                .containsExactly("first", "second");
    }

    @Test
    void anAbortedTransactionIsSkippedInWholeBatchesHoweverFewRecordsTheWorkerWants() throws Exception {
        set(ConfigResource.Type.GROUP, GROUP, "share.isolation.level", "read_committed");
        int aborted = 50_000;
        try (var producer =
                producer(Map.of("transactional.id", "writer", "batch.size", 500_000, "linger.ms", 10_000))) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int i = 0; i < aborted; i++) {
                var _ = producer.send(new ProducerRecord<>(TOPIC, "aborted"));
            }
            producer.flush();
            producer.abortTransaction();
        }
        produce(1, "job");

        assertThat(acceptUntil(aborted + 2, Map.of("max.poll.records", 1, "share.acquire.mode", "record_limit")))
                .containsExactly("job");
        assertThat(Broker.of(splashdam).shareCoordinator().writes()).isLessThan(20);
    }

    @Test
    void theStartOffsetPassesRecordsThatCompactionHasRemoved() throws Exception {
        try (var worker = worker(Map.of())) {
            produce(3_000, "old");
            next(worker).forEach(record -> worker.acknowledge(record, AcknowledgeType.RELEASE));
            commit(worker);
        }
        set(ConfigResource.Type.TOPIC, TOPIC, "cleanup.policy", "compact");
        set(ConfigResource.Type.TOPIC, TOPIC, "min.cleanable.dirty.ratio", "0");
        set(ConfigResource.Type.TOPIC, TOPIC, "segment.ms", "1");
        var log = Broker.of(splashdam).partitions().leader(key().topicId(), 0).log();
        await().until(() -> {
            produce(1, "new");
            return log.cleanedTo() > 3_000;
        });

        assertThat(acceptUntil(log.endOffset(), Map.of())).isNotEmpty().containsOnly("new");
    }

    @Test
    void largeRecordsAreSentFromTheirFileAndThrottledWithoutLosingADelivery() throws Exception {
        var client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "limited"));
        var limit = new ClientQuotaAlteration.Op("consumer_byte_rate", 150_000.0);
        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(client, List.of(limit))))
                .all()
                .get();
        String large = "x".repeat(400_000);
        produce(5, large);

        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (var worker = worker(Map.of("client.id", "limited", "max.poll.records", 1))) {
            while (records.size() < 5) {
                next(worker).forEach(record -> {
                    records.add(record);
                    worker.acknowledge(record);
                });
            }
            assertThat(worker.metrics().entrySet())
                    .filteredOn(metric -> metric.getKey().name().equals("fetch-throttle-time-max"))
                    .singleElement()
                    .matches(metric -> (double) metric.getValue().metricValue() > 0);
        }

        assertThat(records)
                .allMatch(record ->
                        record.value().equals(large) && record.deliveryCount().orElseThrow() == 1);
    }

    /** Accepts records until the group's start offset has reached an offset, and returns their values. */
    private List<String> acceptUntil(long startOffset, Map<String, Object> settings) {
        List<String> values = new ArrayList<>();
        try (var worker = worker(settings)) {
            while (stored().startOffset() < startOffset) {
                for (ConsumerRecord<String, String> record : worker.poll(POLL)) {
                    values.add(record.value());
                    worker.acknowledge(record);
                }
                commit(worker);
            }
        }
        return values;
    }

    private ShareState stored() {
        return Broker.of(splashdam)
                .sharePersister()
                .readSummary(key())
                .toCompletableFuture()
                .join()
                .state();
    }

    private SharePartitionKey key() {
        return new SharePartitionKey(
                GROUP, Broker.of(splashdam).image().topic(TOPIC).id(), 0);
    }

    private static ConsumerRecords<String, String> next(ShareConsumer<String, String> worker) {
        return await().pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> worker.poll(POLL), records -> !records.isEmpty());
    }

    private static void commit(ShareConsumer<String, String> worker) {
        assertThat(worker.commitSync().values()).allMatch(Optional::isEmpty);
    }

    private ShareConsumer<String, String> worker(Map<String, Object> settings) {
        Map<String, Object> config = new HashMap<>(settings);
        config.put("bootstrap.servers", bootstrap);
        config.put("group.id", GROUP);
        config.put("share.acknowledgement.mode", "explicit");
        config.put("fetch.max.wait.ms", 50);
        var worker = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        worker.subscribe(List.of(TOPIC));
        return worker;
    }

    /** Writes records with the same key, in as few batches as possible. */
    private void produce(int count, String value) {
        try (var producer = producer(Map.of("linger.ms", 10_000))) {
            for (int i = 0; i < count; i++) {
                var _ = producer.send(new ProducerRecord<>(TOPIC, "key", value));
            }
        }
    }

    private KafkaProducer<String, String> producer(Map<String, Object> settings) {
        Map<String, Object> config = new HashMap<>(settings);
        config.put("bootstrap.servers", bootstrap);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    private void set(ConfigResource.Type type, String name, String key, String value) throws Exception {
        var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(change)))
                .all()
                .get();
    }
}
