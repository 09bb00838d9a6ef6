package io.splashdam.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.coordinator.group.offset.FetchOffsetsRequest;
import io.splashdam.broker.limit.Budget;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One user creates state of each kind until it is refused. Her existing state and another user must not be affected. */
@Timeout(60)
class StateLimitsIT {
    private static final String TOPIC = "orders";
    private static final int MAX_ATTEMPTS = 200;

    @TempDir
    Path directory;

    private final Map<String, String> settings = new HashMap<>(SecurityFixtures.brokerSettings());
    private Splashdam splashdam;
    private Broker broker;
    private RawClient eve;
    private RawClient alice;
    private int names;

    @AfterEach
    void stop() {
        eve.close();
        alice.close();
        splashdam.close();
    }

    @Test
    void producersAreLimitedAndKnownOnesKeepTheirProtectionFromDuplicates() {
        start("max.producer.states", "64");
        long first = newProducerId();
        assertThat(produce(eve, first, 0)).isEqualTo(Errors.NONE);

        assertThat(fill(name -> produce(eve, newProducerId(), 0), Errors.POLICY_VIOLATION))
                .isEqualTo(47);
        assertThat(produce(alice, newProducerId(), 0)).isEqualTo(Errors.NONE);
        restart();

        assertThat(broker.budgets().producers().used()).isEqualTo(49);
        assertThat(produce(eve, first, 0)).isEqualTo(Errors.NONE);
        assertThat(splashdam.client().endOffset(TOPIC, 0)).as("no duplicate").isEqualTo(49);
        assertThat(produce(eve, first, 1)).isEqualTo(Errors.NONE);
        assertThat(fill(name -> produce(eve, newProducerId(), 0), Errors.POLICY_VIOLATION))
                .isEqualTo(2);
        assertThat(produce(alice, newProducerId(), 0)).isEqualTo(Errors.NONE);
        broker.topics().delete(TOPIC).join();
        assertThat(broker.budgets().producers().used()).isZero();
    }

    @Test
    void producersKeepTheirOwnerIfEachBatchRollsASegment() {
        settings.put("log.roll.ms", "1");
        start("max.producer.states", "16");

        assertThat(fill(name -> produce(eve, newProducerId(), 0), Errors.POLICY_VIOLATION))
                .isEqualTo(12);
        assertThat(fill(name -> produce(alice, newProducerId(), 0), Errors.POLICY_VIOLATION))
                .isEqualTo(3);
    }

    @Test
    void inventedProducerIdIsRefused() {
        start("max.producer.states", "64");

        assertThat(produce(eve, newProducerId() + 1_000, 0)).isEqualTo(Errors.INVALID_PRODUCER_ID_MAPPING);
    }

    @Test
    void offsetsOfGroupsWithLongNamesAreLimited() {
        start("group.coordinator.offsets.max.bytes", "2mb");
        assertThat(commit(eve, "first")).isEqualTo(Errors.NONE);

        assertShared(
                name -> commit(eve, name + "x".repeat(30_000)),
                name -> commit(alice, name + "x".repeat(30_000)),
                Errors.INVALID_COMMIT_OFFSET_SIZE,
                () -> broker.budgets().offsets());
        assertThat(commit(eve, "first")).isEqualTo(Errors.NONE);
        assertThat(broker.metrics().page()).hasSizeLessThan(100_000);
    }

    @Test
    void groupsWithoutMembersAreLimited() {
        start("group.coordinator.members.max.bytes", "2mb");

        // Groups with such names are too large to be swapped out.
        assertShared(
                name -> joinAndLeave(eve, name + "x".repeat(30_000)),
                name -> joinAndLeave(alice, name + "x".repeat(30_000)),
                Errors.GROUP_MAX_SIZE_REACHED,
                () -> broker.budgets().members());
    }

    @Test
    void swappedGroupsAreLimited() {
        settings.put("group.coordinator.offsets.max.bytes", "2000");
        start("group.coordinator.members.max.bytes", "40000");

        assertThat(fill(name -> joinAndLeave(eve, name), Errors.GROUP_MAX_SIZE_REACHED))
                .isGreaterThan(80);
        assertThat(joinAndLeave(alice, "alice")).isEqualTo(Errors.NONE);
    }

    @Test
    void transactionalIdsAreLimitedAndKnownOnesCanStartTransactions() {
        start("transaction.coordinator.ids.max.bytes", "10000");
        InitProducerIdResponseData first = init(eve, "first");

        assertShared(
                name -> Errors.forCode(init(eve, name).errorCode()),
                name -> Errors.forCode(init(alice, name).errorCode()),
                Errors.POLICY_VIOLATION,
                () -> broker.budgets().transactions());
        splashdam.client().createTopic("wide", 20, Map.of());
        assertThat(addPartitions(first, "wide", 20)).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(addPartitions(first, TOPIC, 1)).isEqualTo(Errors.NONE);
    }

    @Test
    void generatedTransactionalIdsExpireEarlyAlsoAfterARestart() {
        start("transaction.coordinator.ids.max.bytes", "150000");
        InitProducerIdResponseData first = init(eve, "first");

        for (int checkpoint = 0; checkpoint < 400; checkpoint++) {
            assertThat(init(eve, "job-0-" + checkpoint).errorCode()).isZero();
            if (checkpoint == 200) {
                restart();
            }
        }

        assertThat(addPartitions(first, TOPIC, 1)).isEqualTo(Errors.NONE);
    }

    @Test
    void idleGroupsLeaveTheHeapAndAreStillListed() {
        settings.put("offsets.topic.num.partitions", "1");
        start("group.coordinator.offsets.max.bytes", "400000");
        assertThat(commit(eve, "billing")).isEqualTo(Errors.NONE);

        for (int run = 0; run < 400; run++) {
            assertThat(commit(eve, "console-consumer-" + run)).isEqualTo(Errors.NONE);
            if (run == 200) {
                restart();
            }
        }

        assertThat(broker.groups().admin().swappedGroups()).isGreaterThan(200);
        for (int version = 0; version <= 5; version++) {
            var listed = eve.ask(new ListGroupsRequestData(), version, ListGroupsResponseData.class);
            assertThat(listed.groups()).hasSize(401).doesNotHaveDuplicates();
        }
        for (int run = 0; run < 400; run++) {
            var offsets = broker.groups().fetchOffsets(FetchOffsetsRequest.of("console-consumer-" + run, null));
            assertThat(offsets.toCompletableFuture().join().offsets()).hasSize(1);
        }
    }

    @Test
    void topicsAreLimitedEvenIfOneRequestCreatesThem() {
        start("topics.max.bytes", "50000");
        var request = new CreateTopicsRequestData();
        for (int i = 0; i < 50; i++) {
            request.topics().add(topic("t" + i));
        }

        var results = eve.ask(request, 7, CreateTopicsResponseData.class).topics();

        assertThat(results).filteredOn(result -> result.errorCode() == 0).hasSizeBetween(4, 8);
        fill(name -> create(eve, name), Errors.POLICY_VIOLATION);
        assertThat(create(eve, "t0")).isEqualTo(Errors.TOPIC_ALREADY_EXISTS);
        assertThat(create(alice, "other")).isEqualTo(Errors.NONE);
        var growth = new CreatePartitionsRequestData();
        growth.topics()
                .add(new CreatePartitionsRequestData.CreatePartitionsTopic()
                        .setName("t0")
                        .setCount(9)
                        .setAssignments(null));
        assertThat(errorOf(eve, growth, 3, CreatePartitionsResponseData.class)).isEqualTo(Errors.POLICY_VIOLATION);
        fill(this::configureGroup, Errors.POLICY_VIOLATION);
        broker.topics().delete("t0").join();
        assertThat(configureGroup("another")).isEqualTo(Errors.NONE);
    }

    @Test
    void aclsAreLimited() {
        start("security.metadata.max.bytes", "5000");
        Function<String, Errors> allow = name -> errorOf(
                eve,
                new CreateAclsRequestData()
                        .setCreations(List.of(new CreateAclsRequestData.AclCreation()
                                .setResourceType((byte) 2)
                                .setResourceName(name)
                                .setResourcePatternType((byte) 3)
                                .setPrincipal("User:bob")
                                .setHost("*")
                                .setOperation((byte) 3)
                                .setPermissionType((byte) 3))),
                3,
                CreateAclsResponseData.class);

        assertThat(fill(allow, Errors.POLICY_VIOLATION)).isPositive();
        assertThat(allow.apply("n0")).as("exists already").isEqualTo(Errors.NONE);
    }

    private void assertShared(
            Function<String, Errors> ofEve, Function<String, Errors> ofAlice, Errors refusal, Supplier<Budget> budget) {
        assertThat(fill(ofEve, refusal)).isPositive();
        long used = budget.get().used();
        restart();

        assertThat(budget.get().used()).isEqualTo(used);
        assertThat(fill(ofEve, refusal)).as("a restart gives no new share").isZero();
        assertThat(ofAlice.apply("alice")).isEqualTo(Errors.NONE);
    }

    /** Creates things with new names until the error occurs, and returns their number. */
    private int fill(Function<String, Errors> create, Errors refusal) {
        for (int created = 0; created < MAX_ATTEMPTS; created++) {
            Errors error = create.apply("n" + names++);
            if (error != Errors.NONE) {
                assertThat(error).isEqualTo(refusal);
                return created;
            }
        }
        throw new AssertionError("Expected " + refusal + ", but nothing was refused");
    }

    private void start(String limit, String value) {
        settings.putAll(Map.of(limit, value, "journal.bytes", "8mb", "super.users", "User:eve;User:alice"));
        splashdam = Splashdam.open(directory, settings);
        List.of("alice", "eve").forEach(user -> SecurityFixtures.addUser(Broker.of(splashdam), user));
        splashdam.client().createTopic(TOPIC, 1, Map.of());
        connect();
    }

    private void restart() {
        stop();
        splashdam = Splashdam.open(directory, settings);
        connect();
    }

    private void connect() {
        broker = Broker.of(splashdam);
        String bootstrap = splashdam.listen(0);
        eve = new RawClient(bootstrap).as("eve");
        alice = new RawClient(bootstrap).as("alice");
        await().pollInterval(Duration.ofMillis(2))
                .until(() -> broker.groups().isLoaded() && broker.transactions().isLoaded());
    }

    private long newProducerId() {
        return init(eve, null).producerId();
    }

    private static InitProducerIdResponseData init(RawClient client, String transactionalId) {
        var request = new InitProducerIdRequestData()
                .setTransactionalId(transactionalId)
                .setTransactionTimeoutMs(60_000);
        return client.ask(request, 4, InitProducerIdResponseData.class);
    }

    private static Errors produce(RawClient client, long producerId, int sequence) {
        var records = MemoryRecords.withIdempotentRecords(
                Compression.NONE,
                producerId,
                (short) 0,
                sequence,
                new SimpleRecord(System.currentTimeMillis(), new byte[1]));
        var request = AuthorizedBroker.sample(new ProduceRequestData(), 9, TOPIC, Map.of("records", records));
        return errorOf(client, request.setTransactionalId(null), 9, ProduceResponseData.class);
    }

    private static Errors commit(RawClient client, String group) {
        var partition = new OffsetCommitRequestData.OffsetCommitRequestPartition();
        var topic = new OffsetCommitRequestData.OffsetCommitRequestTopic()
                .setName(TOPIC)
                .setPartitions(List.of(partition));
        var request = new OffsetCommitRequestData().setGroupId(group).setTopics(List.of(topic));
        return errorOf(client, request, 8, OffsetCommitResponseData.class);
    }

    private static Errors joinAndLeave(RawClient client, String group) {
        var request = new ConsumerGroupHeartbeatRequestData().setGroupId(group).setMemberId("m");
        request.setRebalanceTimeoutMs(1_000)
                .setSubscribedTopicNames(List.of(TOPIC))
                .setTopicPartitions(List.of());
        Errors error = errorOf(client, request, 1, ConsumerGroupHeartbeatResponseData.class);
        client.ask(request.setMemberEpoch(-1), 1, ConsumerGroupHeartbeatResponseData.class);
        return error;
    }

    private Errors addPartitions(InitProducerIdResponseData producer, String topic, int count) {
        var request = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId("first")
                .setV3AndBelowProducerId(producer.producerId())
                .setV3AndBelowProducerEpoch(producer.producerEpoch());
        request.v3AndBelowTopics()
                .add(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic()
                        .setName(topic)
                        .setPartitions(IntStream.range(0, count).boxed().toList()));
        return errorOf(eve, request, 3, AddPartitionsToTxnResponseData.class);
    }

    private static CreateTopicsRequestData.CreatableTopic topic(String name) {
        return new CreateTopicsRequestData.CreatableTopic()
                .setName(name)
                .setNumPartitions(1)
                .setReplicationFactor((short) 1);
    }

    private static Errors create(RawClient client, String name) {
        var request = new CreateTopicsRequestData();
        request.topics().add(topic(name));
        return errorOf(client, request, 7, CreateTopicsResponseData.class);
    }

    private Errors configureGroup(String group) {
        var resource = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType((byte) 32)
                .setResourceName(group);
        resource.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName("consumer.session.timeout.ms")
                        .setValue("50000"));
        var request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        return errorOf(eve, request, 1, IncrementalAlterConfigsResponseData.class);
    }

    private static Errors errorOf(RawClient client, ApiMessage request, int version, Class<? extends ApiMessage> type) {
        Matcher code = Pattern.compile("[eE]rrorCode=(-?[1-9][0-9]*)")
                .matcher(client.ask(request, version, type).toString());
        return code.find() ? Errors.forCode(Short.parseShort(code.group(1))) : Errors.NONE;
    }
}
