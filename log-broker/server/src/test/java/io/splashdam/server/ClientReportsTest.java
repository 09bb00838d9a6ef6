package io.splashdam.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.InstanceReport.Kind;
import io.splashdam.broker.console.InstanceReport.Node;
import io.splashdam.broker.console.PushedReports;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescription;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescriptionNode;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescriptionSubtopology;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.MetricsData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sends metrics and descriptions that the official clients do not. The module console tests those clients. */
@Timeout(60)
class ClientReportsTest {
    private final AuthorizedBroker node = new AuthorizedBroker();
    private final RawClient alice = node.as("alice");

    @BeforeEach
    void start() {
        SecurityFixtures.addAcls(node.broker, "ALLOW alice ALL TOPIC orders", "ALLOW alice READ GROUP app");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aBrokerWithoutAConsoleAsksForNothing() {
        assertThat(node.broker.remoteReports().wantedMetrics("app-admin")).isEmpty();
        assertThat(heartbeat(0).topologyDescriptionRequired()).isFalse();
        assertThat(describe("m", List.of())).isEqualTo(Errors.UNSUPPORTED_VERSION);
        assertThat(push(alice, metrics())).isEqualTo(Errors.UNSUPPORTED_VERSION);
    }

    @Test
    void ordinaryClientsAreNotOfferedTheApisForMetrics() {
        assertThat(read()).isEmpty();
        var request = new ApiVersionsRequestData()
                .setClientSoftwareName("apache-kafka-java")
                .setClientSoftwareVersion("4");

        assertThat(alice.ask(request, 3, ApiVersionsResponseData.class).apiKeys())
                .map(api -> (int) api.apiKey())
                .contains(93)
                .doesNotContain(71, 72);
        assertThat(alice.ask(new GetTelemetrySubscriptionsRequestData(), 0, GetTelemetrySubscriptionsResponseData.class)
                        .errorCode())
                .isEqualTo(Errors.UNSUPPORTED_VERSION.code());
    }

    @Test
    void aReportRequiresReadOnItsGroupAndEndsWithItsConnection() {
        assertThat(read()).isEmpty();
        try (RawClient eve = node.as("eve")) {
            push(eve, metrics());
            assertThat(read()).isEmpty();
            assertThat(node.broker.site().connectorReports()).isEmpty();
        }

        assertThat(push(alice, metrics())).isEqualTo(Errors.NONE);
        assertThat(read()).hasSize(1);
        assertThat(node.broker.site().connectorReports()).hasSize(1);

        alice.close();
        await().until(() -> read().isEmpty() && node.broker.budgets().reports().used() == 0);
    }

    @Test
    void invalidMetricsAreRefused() {
        assertThat(read()).isEmpty();
        assertThat(push(alice, metrics("node"))).isEqualTo(Errors.INVALID_RECORD);
        assertThat(push(alice, metrics("unknown"))).isEqualTo(Errors.INVALID_RECORD);
        assertThat(push(alice, new byte[PushedReports.MAX_PUSH_BYTES + 1])).isEqualTo(Errors.TELEMETRY_TOO_LARGE);
        assertThat(read()).isEmpty();

        for (int position = 0; position < metrics().length; position++) {
            for (byte value : new byte[] {0, 'f', -1}) {
                byte[] damaged = metrics();
                damaged[position] = value;
                assertThat(push(alice, damaged)).isIn(Errors.NONE, Errors.INVALID_RECORD, Errors.UNSUPPORTED_VERSION);
            }
        }
    }

    @Test
    void anInvalidDescriptionIsRefusedAndNotRequestedAgain() {
        assertThat(read()).isEmpty();
        int epoch = heartbeat(0).memberEpoch();
        assertThat(describe("other", List.of())).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(heartbeat(epoch).topologyDescriptionRequired()).isTrue();

        for (List<TopologyDescriptionNode> invalid : List.of(
                List.of(processor("a", "b"), processor("b", "a")),
                List.of(processor("a"), processor("a")),
                List.of(processor("a").setNodeType((byte) 9)),
                IntStream.range(0, 2_001)
                        .mapToObj(number -> processor("n" + number))
                        .toList())) {
            assertThat(describe("m", invalid)).isEqualTo(Errors.STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED);
        }
        assertThat(heartbeat(epoch).topologyDescriptionRequired()).isFalse();

        assertThat(describe("m", List.of(processor("a"), processor("b", "a")))).isEqualTo(Errors.NONE);
        await().untilAsserted(() -> assertThat(read())
                .flatMap(InstanceReport::topology)
                .map(Node::name)
                .containsExactly("b", "a"));
    }

    /** Reads like the console of another node, after which the broker accepts reports. */
    private List<InstanceReport> read() {
        return node.broker.site().instanceReports();
    }

    private static byte[] metrics(String... parents) {
        var only = new Node("node", Kind.SINK, 0, List.of(parents), List.of(), List.of(), "", "", 0, "", "");
        var instance = new InstanceReport(
                "app",
                "1",
                "",
                "",
                "RUNNING",
                1,
                1,
                Map.of(),
                "",
                List.of(only),
                Map.of(),
                List.of(),
                List.of(),
                List.of());
        var connector = new ConnectorReport(
                "app", "in", "", true, "", List.of(), "", "", "RUNNING", 1, 0, 0, 0, 0, "", "", List.of(), "");
        MetricsData.Builder data = MetricsData.newBuilder();
        data.addResourceMetricsBuilder()
                .addScopeMetricsBuilder()
                .addMetricsBuilder()
                .getGaugeBuilder()
                .addDataPointsBuilder()
                .addAttributesBuilder()
                .setKey(PushedReports.TAG)
                .getValueBuilder()
                .setStringValue(new PushedReports(List.of(instance), List.of(connector)).encode());
        return data.build().toByteArray();
    }

    private Errors push(RawClient client, byte[] metrics) {
        var request = new PushTelemetryRequestData()
                .setSubscriptionId(node.broker.remoteReports().intervalMs(0))
                .setMetrics(ByteBuffer.wrap(metrics));
        return Errors.forCode(
                client.ask(request, 0, PushTelemetryResponseData.class).errorCode());
    }

    private StreamsGroupHeartbeatResponseData heartbeat(int epoch) {
        var request = new StreamsGroupHeartbeatRequestData()
                .setGroupId("app")
                .setMemberId("m")
                .setMemberEpoch(epoch);
        if (epoch == 0) {
            alice.ask(new FindCoordinatorRequestData().setKey("app"), 1, FindCoordinatorResponseData.class);
            var part = new StreamsGroupHeartbeatRequestData.Subtopology().setSourceTopics(List.of("orders"));
            request.setRebalanceTimeoutMs(60_000)
                    .setActiveTasks(List.of())
                    .setStandbyTasks(List.of())
                    .setWarmupTasks(List.of())
                    .setTopology(new StreamsGroupHeartbeatRequestData.Topology().setSubtopologies(List.of(part)));
        }
        return await().until(
                        () -> alice.ask(request, 1, StreamsGroupHeartbeatResponseData.class),
                        response -> response.errorCode() == 0);
    }

    private static TopologyDescriptionNode processor(String name, String... successors) {
        return new TopologyDescriptionNode().setName(name).setNodeType((byte) 2).setSuccessors(List.of(successors));
    }

    private Errors describe(String member, List<TopologyDescriptionNode> nodes) {
        var part = new TopologyDescriptionSubtopology().setSubtopologyId("0").setNodes(nodes);
        var request = new StreamsGroupTopologyDescriptionUpdateRequestData()
                .setGroupId("app")
                .setMemberId(member)
                .setTopologyDescription(new TopologyDescription().setSubtopologies(List.of(part)));
        return Errors.forCode(alice.ask(request, 0, StreamsGroupTopologyDescriptionUpdateResponseData.class)
                .errorCode());
    }
}
