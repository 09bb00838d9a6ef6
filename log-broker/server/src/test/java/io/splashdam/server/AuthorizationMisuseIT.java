package io.splashdam.server;

import static io.splashdam.broker.access.SecurityFixtures.addAcls;
import static io.splashdam.broker.access.SecurityFixtures.removeAcls;
import static io.splashdam.server.AuthorizedBroker.fetch;
import static io.splashdam.server.AuthorizedBroker.produce;
import static io.splashdam.server.AuthorizedBroker.sample;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.splashdam.broker.cluster.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tries to get around ACLs. {@code EveryApiAuthorizesIT} covers clients without any permission. */
@Timeout(60)
class AuthorizationMisuseIT {
    private static final short REFUSED = ErrorCode.TOPIC_AUTHORIZATION_FAILED.code();

    private final AuthorizedBroker node = new AuthorizedBroker();
    private final Logger auditLogger = (Logger) LoggerFactory.getLogger("io.splashdam.audit");
    private final ListAppender<ILoggingEvent> audit = new ListAppender<>();

    @BeforeEach
    void start() {
        addAcls(node.broker, "ALLOW alice ALL TOPIC orders*", "ALLOW alice READ GROUP group");
        audit.start();
        auditLogger.addAppender(audit);
        auditLogger.setLevel(Level.INFO);
        auditLogger.setAdditive(false);
    }

    @AfterEach
    void stop() {
        node.close();
        auditLogger.detachAppender(audit);
        auditLogger.setLevel(null);
        auditLogger.setAdditive(true);
    }

    @Test
    void ownerOfATopicCannotActAsABroker() {
        RawClient alice = node.as("alice");
        var markers = alice.ask(
                sample(new WriteTxnMarkersRequestData(), 1, "orders", Map.of()), 1, WriteTxnMarkersResponseData.class);
        assertThat(markers.markers().get(0).topics().get(0).partitions().get(0).errorCode())
                .isEqualTo(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code());
        assertThat(errorOf(ask(alice, fetch("orders").setReplicaId(2)))).isEqualTo(REFUSED);
        assertThat(errorOf(ask(alice, fetch("secret").setReplicaId(-2)))).isEqualTo(REFUSED);
        assertThat(errorOf(ask(alice, fetch("orders")))).isZero();
    }

    @Test
    void revocationEndsAWaitingFetchOfASession() {
        RawClient alice = node.as("alice");
        int session = ask(alice, fetch("orders").setSessionEpoch(0)).sessionId();
        alice.send(
                new FetchRequestData()
                        .setSessionId(session)
                        .setSessionEpoch(1)
                        .setMinBytes(1)
                        .setMaxWaitMs(50_000),
                12);
        await().until(() ->
                node.broker.metrics().page().lines().anyMatch(line -> line.matches(".*purgatorysize.*Fetch.* 1")));

        removeAcls(node.broker, "alice");
        produce(node.as("root"), "orders", 1);

        var response = alice.receive(FetchResponseData.class, 12);
        assertThat(errorOf(response)).isEqualTo(REFUSED);
        assertThat(response.responses().get(0).partitions().get(0).records().sizeInBytes())
                .isZero();
    }

    @Test
    void sessionOfAnotherUserCanNeitherBeUsedNorEnded() {
        RawClient alice = node.as("alice");
        RawClient eve = node.as("eve");
        var next = new FetchRequestData()
                .setSessionId(ask(alice, fetch("orders").setSessionEpoch(0)).sessionId())
                .setSessionEpoch(1);
        assertThat(ask(eve, next).errorCode()).isEqualTo(ErrorCode.FETCH_SESSION_ID_NOT_FOUND.code());
        ask(eve, next.duplicate().setSessionEpoch(-1));
        assertThat(ask(alice, next).errorCode()).isZero();
    }

    @Test
    void denialHoldsWhileAclsChange() {
        RawClient eve = node.as("eve");
        var changes = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 1_000; i++) {
                addAcls(node.broker, "ALLOW eve READ TOPIC *", "ALLOW eve READ TOPIC sec*", "DENY eve READ TOPIC s*");
                removeAcls(node.broker, "eve");
            }
        });
        do {
            assertThat(errorOf(ask(eve, fetch("secret")))).isEqualTo(REFUSED);
        } while (!changes.isDone());
        changes.join();
    }

    @Test
    void regularExpressionAndGroupDescriptionHideOtherTopics() {
        addAcls(node.broker, "ALLOW eve DESCRIBE GROUP group");
        node.broker.topics().findOrCreateOffsets().join();
        RawClient alice = node.as("alice");
        var join = new ConsumerGroupHeartbeatRequestData()
                .setGroupId("group")
                .setMemberId("m")
                .setRebalanceTimeoutMs(10_000)
                .setSubscribedTopicRegex(".*")
                .setTopicPartitions(List.of());
        await().until(() ->
                alice.ask(join, 1, ConsumerGroupHeartbeatResponseData.class).errorCode() == 0);
        var describe = new ConsumerGroupDescribeRequestData().setGroupIds(List.of("group"));
        assertThat(node.as("root")
                        .ask(describe, 1, ConsumerGroupDescribeResponseData.class)
                        .toString())
                .contains("orders")
                .doesNotContain("secret");
        assertThat(node.as("eve")
                        .ask(describe, 1, ConsumerGroupDescribeResponseData.class)
                        .toString())
                .contains("errorCode=" + REFUSED)
                .doesNotContain("orders");
    }

    @Test
    void streamsGroupNeitherRevealsNorCreatesOtherTopics() {
        addAcls(node.broker, "ALLOW eve DESCRIBE GROUP group", "ALLOW alice DESCRIBE TOPIC changelog");
        node.broker.topics().findOrCreateOffsets().join();
        RawClient alice = node.as("alice");
        assertThat(alice.ask(streamsJoin("secret"), 1, StreamsGroupHeartbeatResponseData.class)
                        .errorCode())
                .isEqualTo(REFUSED);
        var join = streamsJoin("orders");
        await().untilAsserted(() -> assertThat(alice.ask(join, 1, StreamsGroupHeartbeatResponseData.class)
                        .toString())
                .contains("; The client may not create changelog."));
        assertThat(node.broker.image().topic("changelog")).isNull();
        var describe = new StreamsGroupDescribeRequestData().setGroupIds(List.of("group"));
        assertThat(node.as("eve")
                        .ask(describe, 1, StreamsGroupDescribeResponseData.class)
                        .toString())
                .contains("errorCode=" + REFUSED)
                .doesNotContain("orders");

        addAcls(node.broker, "ALLOW alice CREATE TOPIC changelog");
        await().untilAsserted(() -> assertThat(alice.ask(join, 1, StreamsGroupHeartbeatResponseData.class)
                        .activeTasks())
                .isNotEmpty());
    }

    private static StreamsGroupHeartbeatRequestData streamsJoin(String source) {
        var subtopology = new StreamsGroupHeartbeatRequestData.Subtopology()
                .setSourceTopics(List.of(source))
                .setStateChangelogTopics(
                        List.of(new StreamsGroupHeartbeatRequestData.TopicInfo().setName("changelog")));
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId("group")
                .setMemberId("m")
                .setRebalanceTimeoutMs(10_000)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of())
                .setTopology(new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(List.of(subtopology)));
    }

    @Test
    void placeholderInASettingIsAuthorizedFirstAndNeverResolved(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "key=content-of-the-file");
        var request = sample(
                new IncrementalAlterConfigsRequestData(),
                1,
                "orders",
                Map.of("configs", 1, "name", "retention.ms", "value", "${file:" + file + ":key}"));
        assertThat(node.as("eve")
                        .ask(request, 1, IncrementalAlterConfigsResponseData.class)
                        .responses()
                        .get(0)
                        .errorCode())
                .isEqualTo(REFUSED);
        assertThat(node.as("alice")
                        .ask(request, 1, IncrementalAlterConfigsResponseData.class)
                        .toString())
                .contains("errorCode=" + ErrorCode.INVALID_CONFIG.code())
                .doesNotContain("content-of");
    }

    @Test
    void filterThatNeedsNoPermissionCannotUseUpTheHeap() {
        var request = new ListTransactionsRequestData().setTransactionalIdPattern("((a{1000}){1000}){1000}");
        assertThat(node.as("eve")
                        .ask(request, 2, ListTransactionsResponseData.class)
                        .errorCode())
                .isEqualTo(ErrorCode.INVALID_REGULAR_EXPRESSION.code());
    }

    @Test
    void longGroupInAFilterCannotBeRepeated() {
        for (String repetition : List.of("{200}", "\\Q\\E{200}")) {
            var request = new ListTransactionsRequestData()
                    .setTransactionalIdPattern("(" + "a".repeat(9_000) + ")" + repetition);

            assertThat(node.as("eve")
                            .ask(request, 2, ListTransactionsResponseData.class)
                            .errorCode())
                    .isEqualTo(ErrorCode.INVALID_REGULAR_EXPRESSION.code());
        }
    }

    @Test
    void sessionDoesNotKeepNamesThatNoTopicCanHave() {
        RawClient eve = node.as("eve");
        String name = "x".repeat(32_000);
        int session = ask(eve, fetch("secret").setSessionEpoch(0)).sessionId();

        assertThat(ask(eve, fetch(name).setSessionEpoch(0)).sessionId()).isZero();
        assertThat(ask(eve, fetch(name).setSessionId(session).setSessionEpoch(1))
                        .errorCode())
                .isEqualTo(ErrorCode.FETCH_SESSION_ID_NOT_FOUND.code());
    }

    @Test
    void produceRequestWithCountlessPartitionsIsNotDecoded() {
        var request = new ProduceRequestData().setAcks((short) 1);
        for (String topic : List.of("orders", "secret")) {
            request.topicData()
                    .add(new ProduceRequestData.TopicProduceData()
                            .setName(topic)
                            .setPartitionData(
                                    Collections.nCopies(50_001, new ProduceRequestData.PartitionProduceData())));
        }

        assertThat(node.as("eve").send(request, 9).isClosedByBroker()).isTrue();
    }

    @Test
    void floodOfRefusalsNeitherForgesLinesNorHidesChanges() {
        var flood = new DescribeGroupsRequestData()
                .setGroups(IntStream.range(0, 2_000)
                        .mapToObj(i -> i + "\nevent=acl.deleted")
                        .toList());
        node.as("eve").ask(flood, 5, DescribeGroupsResponseData.class);
        node.as("root")
                .ask(sample(new CreateAclsRequestData(), 3, "secret", Map.of()), 3, CreateAclsResponseData.class);

        List<String> lines =
                audit.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        assertThat(lines).hasSizeLessThan(1_000).noneMatch(line -> line.contains("\n"));
        assertThat(lines.get(0))
                .startsWith("event=access.denied operation=DESCRIBE type=GROUP")
                .contains("principal=User:eve");
        assertThat(lines.getLast())
                .startsWith("event=acl.created permission=ALLOW for=User:other")
                .contains("principal=User:root");
        assertThat(node.broker.audit().refusalCount()).isEqualTo(2_000);
    }

    private static FetchResponseData ask(RawClient client, FetchRequestData request) {
        return client.ask(request, 12, FetchResponseData.class);
    }

    private static short errorOf(FetchResponseData response) {
        return response.responses().get(0).partitions().get(0).errorCode();
    }
}
