package io.splashdam.console.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.Caller;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.InstanceReport.Kind;
import io.splashdam.broker.console.InstanceReport.Node;
import io.splashdam.broker.console.PushedReports;
import io.splashdam.console.Api;
import io.splashdam.console.messages.Records;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.MetricsData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A user who may read the groups {@code shop} and {@code eve*} sends reports that no application would send. */
class ForgedReportsIT {
    private final Splashdam node = Splashdam.inMemory(SecurityFixtures.brokerSettings());
    private final Api root = new Api(node.console(0)).as("root", SecurityFixtures.PASSWORD);
    private final Api eve = root.as("eve", SecurityFixtures.PASSWORD);

    @BeforeEach
    void addUsers() {
        List.of("root", "eve").forEach(user -> SecurityFixtures.addUser(Broker.of(node), user));
        SecurityFixtures.addAcls(Broker.of(node), "ALLOW eve READ GROUP eve*", "ALLOW eve READ GROUP shop");
        node.client().createTopic("payments", 1, Map.of());
        Records.append(node, "payments", 0, "k", "v");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aTopicOfOthersRevealsNoRateAndBecomesNoDeadLetterTopic() {
        push("eve", List.of(instance("eve", "payments", source(List.of("payments")))), List.of());
        assertThat(root.get("errors").json().get("topics")).isEmpty();
        assertThat(eve.get("streams/eve").json().at("/topology/cards/0/rate").isNull())
                .isTrue();
    }

    @Test
    void aConnectorNeitherHidesAnotherNorClaimsItsGroup() {
        push("root", List.of(), List.of(sink("shop-eu", "archive", "")));
        push("eve", List.of(), List.of(sink("shop", "eu-archive", ""), sink("eve", "out", "billing")));
        assertThat(root.get("connectors").json().findValuesAsString("pipeline"))
                .containsExactlyInAnyOrder("shop", "shop-eu");
    }

    /** Each of these topologies is described in a kilobyte, and drawn in a megabyte. */
    @Test
    void theEdgesOfTopologiesCountInTheBudget() {
        List<String> topics = IntStream.range(0, 198).mapToObj(String::valueOf).toList();
        var sink = new Node("out", Kind.SINK, 0, List.of("in"), topics.subList(99, 198), List.of(), "", "", 0, "", "");
        long budgetMb = Broker.of(node).budgets().reports().limit() >> 20;
        for (int i = 0; i < 2 * budgetMb; i++) {
            push("eve", List.of(instance("eve" + i, "", source(topics.subList(0, 99)), sink)), List.of());
        }
        assertThat(root.get("streams").json().get("total").asLong()).isBetween(1L, budgetMb);
    }

    @Test
    void longNamesAreNotKeptInTheChanges() {
        push("eve", List.of(instance("eve".repeat(600), "")), List.of(sink("eve", "eve".repeat(600), "")));
        assertThat(root.get("overview").body()).doesNotContain("eveeve");
    }

    private static Node source(List<String> topics) {
        return new Node("in", Kind.SOURCE, 0, List.of(), topics, List.of(), "", "", 0, "", "");
    }

    private static InstanceReport instance(String id, String deadLetterTopic, Node... nodes) {
        return new InstanceReport(
                id,
                "1",
                "",
                "",
                "RUNNING",
                1,
                1,
                Map.of("errors.dead.letter.queue.topic.name", deadLetterTopic),
                "",
                List.of(nodes),
                Map.of(),
                List.of(),
                List.of(),
                List.of());
    }

    private static ConnectorReport sink(String pipeline, String name, String group) {
        return new ConnectorReport(
                pipeline, name, "", false, "", List.of(), group, "", "RUNNING", 1, 0, 0, 0, 0, "", "", List.of(), "");
    }

    private void push(String user, List<InstanceReport> instances, List<ConnectorReport> connectors) {
        MetricsData.Builder data = MetricsData.newBuilder();
        data.addResourceMetricsBuilder()
                .addScopeMetricsBuilder()
                .addMetricsBuilder()
                .getGaugeBuilder()
                .addDataPointsBuilder()
                .addAttributesBuilder()
                .setKey(PushedReports.TAG)
                .getValueBuilder()
                .setStringValue(new PushedReports(instances, connectors).encode());
        var permissions = Broker.of(node)
                .authorizer()
                .permissionsOf(new Caller("User:" + user, InetAddress.getLoopbackAddress(), ""));
        assertThat(Broker.of(node)
                        .remoteReports()
                        .push(new Object(), "", ByteBuffer.wrap(data.build().toByteArray()), permissions)
                        .isNone())
                .isTrue();
    }
}
