package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes and checks the users, topics, settings, transactions and offsets of {@link ReleasedNode} and {@link ReleasedCluster}.
 * What it writes must not change, because the checks also apply to the data of earlier releases.
 */
final class ReleasedLog implements AutoCloseable {
    static final TopicPartition NUMBERS = new TopicPartition("numbers", 0);
    static final int COUNT = 40;

    /** The state of a producer expires by the timestamps of its records, so they are far in the future. */
    static final long FUTURE_MS = Instant.parse("2200-01-01T00:00:00Z").toEpochMilli();

    /** The settings of the nodes. Nothing expires, however old the data is. */
    static final String[] SETTINGS = {
        "log.retention.ms=-1",
        "offsets.retention.minutes=" + Integer.MAX_VALUE,
        "transactional.id.expiration.ms=" + Long.MAX_VALUE / 2,
        "log.message.timestamp.after.max.ms=" + Long.MAX_VALUE,
        "log.cleaner.backoff.ms=200",
        "offsets.topic.num.partitions=2",
        "transaction.state.log.num.partitions=2",
        "share.coordinator.state.topic.num.partitions=2",
        "journal.bytes=1048576",
        "console.listener=off"
    };

    private static final TopicPartition LATEST = new TopicPartition("latest", 0);
    private static final TopicPartition PAYMENTS = new TopicPartition("payments", 1);
    private static final int DELETED = 3;
    private static final String TRANSACTIONAL_ID = "payer";
    private static final ConfigResource TOPIC = new ConfigResource(ConfigResource.Type.TOPIC, NUMBERS.topic());
    private static final ConfigResource BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final ConfigResource GROUP = new ConfigResource(ConfigResource.Type.GROUP, "readers");
    private static final OffsetAndMetadata READ = new OffsetAndMetadata(17, "a note");
    private static final Map<ConfigResource, ConfigEntry> CHANGED = Map.of(
            TOPIC, new ConfigEntry("max.message.bytes", "54321"),
            BROKERS, new ConfigEntry("log.cleaner.min.cleanable.ratio", "0.01"),
            GROUP, new ConfigEntry("consumer.session.timeout.ms", "50000"));

    private static final ClientQuotaEntity ALICE = new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "alice"));
    private static final String QUOTA = "consumer_byte_rate";
    private static final double BYTES_PER_SECOND = 10_000_000;
    private static final List<AclBinding> ACLS = List.of(
            acl("num", PatternType.PREFIXED, "User:*", AclPermissionType.ALLOW),
            acl("numbers", PatternType.LITERAL, "User:bob", AclPermissionType.DENY));

    final Admin admin;
    private final Map<String, Object> client;

    ReleasedLog(String bootstrap, Map<String, Object> login) {
        client = new HashMap<>(login);
        client.putAll(Map.of("bootstrap.servers", bootstrap, "enable.metrics.push", false));
        admin = Admin.create(client);
    }

    /** Adds the user alice with a quota. All users but bob may read {@link #NUMBERS}. */
    void writeUsers() throws Exception {
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        var alice = new UserScramCredentialUpsertion("alice", scram, "alice-secret");
        var quota = new ClientQuotaAlteration(ALICE, List.of(new ClientQuotaAlteration.Op(QUOTA, BYTES_PER_SECOND)));
        admin.alterUserScramCredentials(List.of(alice)).all().get();
        admin.alterClientQuotas(List.of(quota)).all().get();
        admin.createAcls(ACLS).all().get();
    }

    /** Writes topics with several segments each, and waits until one of them has been compacted. */
    void writeTopics(int replicas) throws Exception {
        admin.createTopics(List.of(
                        new NewTopic(NUMBERS.topic(), 1, (short) replicas).configs(Map.of("segment.ms", "10000")),
                        new NewTopic(LATEST.topic(), 1, (short) replicas)
                                .configs(Map.of("segment.ms", "10000", "cleanup.policy", "compact")),
                        new NewTopic(PAYMENTS.topic(), 1, (short) replicas),
                        new NewTopic("deleted", 1, (short) replicas)))
                .all()
                .get();
        admin.createPartitions(Map.of(PAYMENTS.topic(), NewPartitions.increaseTo(2)))
                .all()
                .get();
        admin.deleteTopics(List.of("deleted")).all().get();
        for (var change : CHANGED.entrySet()) {
            var set = new AlterConfigOp(change.getValue(), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(change.getKey(), List.of(set)))
                    .all()
                    .get();
        }
        try (var producer = producer(Map.of())) {
            for (int i = 0; i < COUNT; i++) {
                send(producer, NUMBERS, FUTURE_MS + 1000L * i, null, number(i));
                send(producer, LATEST, 1000L * i, "k" + i % 4, i == COUNT - 1 ? null : number(i));
            }
        }
        admin.deleteRecords(Map.of(NUMBERS, RecordsToDelete.beforeOffset(DELETED)))
                .all()
                .get();
        admin.alterConsumerGroupOffsets(GROUP.name(), Map.of(NUMBERS, READ))
                .all()
                .get();
        Eventually.holds(
                "the topic is compacted", () -> assertThat(read(LATEST)).hasSizeLessThan(COUNT / 2));
    }

    /** Commits a transaction, aborts the second, commits the third, and leaves the fourth open. */
    void writeTransactions() throws Exception {
        var producer = producer(Map.of("transactional.id", TRANSACTIONAL_ID, "transaction.timeout.ms", 900_000));
        producer.initTransactions();
        pay(producer, 1).commitTransaction();
        pay(producer, 2).abortTransaction();
        pay(producer, 3).commitTransaction();
        pay(producer, 4).close(Duration.ZERO);
    }

    void verify() throws Exception {
        assertThat(admin.listTopics().names().get()).doesNotContain("deleted");
        for (var change : CHANGED.entrySet()) {
            var configs = admin.describeConfigs(List.of(change.getKey())).all().get();
            assertThat(configs.get(change.getKey())
                            .get(change.getValue().name())
                            .value())
                    .isEqualTo(change.getValue().value());
        }
        assertThat(offsets(GROUP.name())).isEqualTo(Map.of(NUMBERS, READ));
        assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get()).hasSameElementsAs(ACLS);
        assertThat(admin.describeClientQuotas(ClientQuotaFilter.all())
                        .entities()
                        .get())
                .isEqualTo(Map.of(ALICE, Map.of(QUOTA, BYTES_PER_SECOND)));
        assertThat(admin.describeUserScramCredentials().users().get()).contains("alice");
        verifyNumbers();
        verifyCompactedTopic();
        verifyTransactions();
    }

    private void verifyNumbers() throws Exception {
        assertThat(producerOfNumbers().lastSequence()).isEqualTo(COUNT - 1);
        var byTime = admin.listOffsets(Map.of(NUMBERS, OffsetSpec.forTimestamp(FUTURE_MS + 27_500)));
        assertThat(byTime.partitionResult(NUMBERS).get().offset()).isEqualTo(28);
        try (var producer = producer(Map.of())) {
            send(producer, NUMBERS, FUTURE_MS + 1000L * COUNT, null, number(COUNT));
        }
        assertThat(read(NUMBERS))
                .allMatch(record -> record.value().equals(number(record.offset())))
                .map(ConsumerRecord::offset)
                .isEqualTo(LongStream.rangeClosed(DELETED, COUNT).boxed().toList());
    }

    private void verifyCompactedTopic() {
        List<ConsumerRecord<String, String>> records = read(LATEST);
        Map<String, String> latest = new HashMap<>();
        records.forEach(record -> latest.compute(record.key(), (key, before) -> record.value()));
        assertThat(records).hasSizeLessThan(COUNT / 2);
        assertThat(latest).isEqualTo(Map.of("k0", number(36), "k1", number(37), "k2", number(38)));
    }

    /** The open transaction is aborted by its timeout or by the new producer, whichever comes first. */
    private void verifyTransactions() throws Exception {
        assertThat(offsets("payers").get(NUMBERS).offset()).isEqualTo(3);
        try (var producer = producer(Map.of("transactional.id", TRANSACTIONAL_ID))) {
            producer.initTransactions();
            pay(producer, 5).commitTransaction();
        }
        assertThat(read(PAYMENTS)).map(ConsumerRecord::value).containsExactly("1", "3", "5");
        Eventually.holds(
                "the offset is committed",
                () -> assertThat(offsets("payers").get(NUMBERS).offset()).isEqualTo(5));
    }

    /** Returns the state of the only producer of {@link #NUMBERS}, until {@link #verify} adds another producer. */
    ProducerState producerOfNumbers() {
        var producers = Eventually.get(
                        "the producers",
                        () -> admin.describeProducers(List.of(NUMBERS)).partitionResult(NUMBERS))
                .activeProducers();
        assertThat(producers).hasSize(1);
        return producers.get(0);
    }

    /** Returns a value that is long enough for the segments to have entries in their indexes. */
    static String number(long number) {
        return number + ".".repeat(1000);
    }

    @SuppressWarnings("removal")
    private static KafkaProducer<String, String> pay(KafkaProducer<String, String> producer, int number)
            throws Exception {
        producer.beginTransaction();
        send(producer, PAYMENTS, number, null, String.valueOf(number));
        producer.sendOffsetsToTransaction(
                Map.of(NUMBERS, new OffsetAndMetadata(number)), new ConsumerGroupMetadata("payers"));
        return producer;
    }

    static void send(KafkaProducer<String, String> producer, TopicPartition to, long timeMs, String key, String value)
            throws Exception {
        producer.send(new ProducerRecord<>(to.topic(), to.partition(), timeMs, key, value))
                .get();
    }

    KafkaProducer<String, String> producer(Map<String, Object> own) {
        return new KafkaProducer<>(clientConfig(own), new StringSerializer(), new StringSerializer());
    }

    Map<String, Object> clientConfig(Map<String, Object> own) {
        Map<String, Object> config = new HashMap<>(client);
        config.putAll(own);
        return config;
    }

    private Map<TopicPartition, OffsetAndMetadata> offsets(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
    }

    /** Returns the committed records up to the high watermark. */
    List<ConsumerRecord<String, String>> read(TopicPartition partition) {
        long end = Eventually.get(
                        "the end of " + partition,
                        () -> admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                                .partitionResult(partition))
                .offset();
        Map<String, Object> config = clientConfig(
                Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest", "fetch.max.wait.ms", 50));
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            Eventually.holds(partition + " has been read", () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(records::add);
                assertThat(consumer.position(partition)).isGreaterThanOrEqualTo(end);
            });
        }
        return records;
    }

    private static AclBinding acl(String topic, PatternType type, String user, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, type),
                new AccessControlEntry(user, "*", AclOperation.ALL, permission));
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
