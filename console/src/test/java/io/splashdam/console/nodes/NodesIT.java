package io.splashdam.console.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.console.Api;
import io.splashdam.console.Audit;
import io.splashdam.console.Browser;
import io.splashdam.console.messages.Records;
import io.splashdam.console.replicas.ThrottledReplicas;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class NodesIT {
    private static final String START = "reassignment/start";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static SecuredCluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = SecuredCluster.start(directory);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aReassignmentIsPlannedFollowedAndCancelled() throws Exception {
        try (Browser browser = cluster.browser(1, "nodes");
                var producer = cluster.producer(Map.of())) {
            create("large", 3);
            for (int i = 0; i < 20; i++) {
                producer.send(new ProducerRecord<>("large", "x".repeat(100_000)))
                        .get();
            }
            browser.see("active controller")
                    .click("Drain node 3")
                    .see("large-0", "dialog")
                    .checkAccessibility();
            browser.run("await page.getByLabel('Throttle').fill('0.001')");
            browser.click("Start").see("with a throttle");
        }
        assertThat(cluster.api(3, "root").post("reassignment/plan", "{}").error(409))
                .contains("is running");

        try (Browser browser = cluster.browser(2, "nodes")) {
            browser.see("of 2 MB").see("No partition is offline").checkAccessibility();
            assertThat(Audit.of(() -> browser.click("Cancel the reassignment…")
                            .click("Stop copying")
                            .see("Balance…")))
                    .anyMatch(line -> line.contains("CancelReassignment target=large-0"));
        }

        awaitUnthrottled("large", 3);
    }

    @Test
    void aMoveNeedsPermissionsAndACurrentPlanAndEndsWithoutItsThrottle() {
        create("small", 1);
        Api ann = cluster.api(1, "ann");
        ann.get("nodes").error(403);
        Stream.of("plan", "start", "cancel", "remove-throttles")
                .forEach(action -> ann.post("reassignment/" + action, "{}").error(403));
        SecurityFixtures.addAcls(Broker.of(cluster.node(1)), "ALLOW ann ALTER CLUSTER");
        assertThat(ann.post(START, move(1, 2)).error(403)).contains("ALTER_CONFIGS");
        Api root = cluster.api(1, "root");
        root.post(START, move(1, 2, 2)).error(400);
        root.post(START, Map.of("moves", List.of())).error(400);
        assertThat(root.post(START, move(1, 9)).error(409)).contains("no broker 9");
        assertThat(root.post(START, move(3, 2)).error(409)).contains("plan again");
        root.post("reassignment/cancel", "{}").error(409);

        assertAudited(root, START, move(1, 2), "AlterPartitionReassignments target=\"small-0=[2]\"");

        awaitUnthrottled("small", 2);
    }

    @Test
    void aThrottleThatWasLeftBehindCanBeRemoved() {
        create("left", 1);
        Api root = cluster.api(1, "root");
        assertAudited(
                root,
                "topics/left/settings",
                Map.of("name", ThrottledReplicas.LEADERS, "value", "0:1"),
                "config.changed type=TOPIC name=left");
        awaitOnAllNodes(image -> assertThat(image.topic("left").configs()).isNotEmpty());

        assertAudited(root, "reassignment/remove-throttles", "{}", "RemoveThrottle target=left");

        awaitUnthrottled("left", 1);
    }

    @Test
    void everyNodeShowsTheWholeClusterAndAbortsTheTransactionOfAnother() throws Exception {
        create("orders", 2);
        LocalClient client = Broker.of(cluster.node(1)).client();
        client.groupOffsets()
                .commit("billing", Map.of(new TopicPartition("orders", 0), 0L))
                .join();
        try (var producer = cluster.producer(Map.of("transactional.id", "import", "transaction.timeout.ms", 600_000))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("orders", "a")).get();
            awaitOnAllNodes(image -> {
                Api api = cluster.api(image.nodeId(), "root");
                assertThat(api.get("nodes").json().findValuesAsString("state"))
                        .containsExactly("Running", "Running", "Running");
                assertThat(api.get("groups").body()).contains("billing");
                assertThat(api.get("transactions").body()).contains("import", "billing");
            });
            int coordinator = client.cluster()
                    .topic(ClusterImage.TRANSACTIONS_TOPIC)
                    .assignment()
                    .get(0)
                    .leader();

            try (Browser browser = cluster.browser(coordinator % 3 + 1, "transactions")) {
                browser.see("1 offset").checkAccessibility();
                assertThat(Audit.of(() ->
                                browser.click("Abort import").click("Abort").see("No transaction is open")))
                        .anyMatch(line -> line.contains("AbortTransaction target=import"));
            }

            assertThat(client.endOffset("orders", 0)).isEqualTo(2);
        }
    }

    @Test
    void theMessagesOfOtherNodesAreSearchedAndReplayedWithPermission() {
        create("input", 2);
        create("dead", 2);
        Api root = cluster.api(1, "root");
        assertAudited(root, "topics", Map.of("name", "copies", "replicas", 1), "CreateTopics target=copies");
        awaitOnAllNodes(image -> assertThat(image.topic("copies")).isNotNull());
        assertAudited(
                root,
                "topics/input/produce",
                Map.of("key", Map.of("text", "k"), "value", Map.of("text", "v")),
                "message.produced partition=input-0 offset=0");
        assertAudited(
                root,
                "topics/input/republish",
                Map.of("partition", 0, "offset", 0, "to", "copies"),
                "message.republished from=input-0@0");
        for (int offset : List.of(0, 9)) {
            Records.append(
                    cluster.node(2),
                    "dead",
                    0,
                    "k",
                    "v",
                    "__connect.errors.topic=input",
                    "__connect.errors.partition=0",
                    "__connect.errors.offset=" + offset);
        }
        JsonNode found = await().atMost(TIMEOUT)
                .until(
                        () -> root.get("errors").json().at("/topics/0"),
                        topic -> topic.path("count").asInt() == 2);
        var selection =
                Map.of("topicId", found.get("topicId"), "group", found.at("/groups/0/id"), "ends", found.get("ends"));

        Api ann = cluster.api(1, "ann");
        ann.post("topics/input/search", "{}").error(403);
        SecurityFixtures.addAcls(Broker.of(cluster.node(1)), "ALLOW ann READ TOPIC input", "ALLOW ann READ TOPIC dead");
        ann.post("errors/dead/replay", selection).error(403);
        assertAudited(root, "errors/dead/replay", selection, "dead_letters.replayed topic=dead to=input count=1");
        assertAudited(root, "errors/dead/dismiss", selection, "dead_letters.dismissed topic=dead count=1");
        assertThat(ann.post("topics/input/search", "{}").json().findValuesAsString("transaction"))
                .containsExactly("COMMITTED", "NONE");
    }

    private static void assertAudited(Api root, String path, Object body, String line) {
        assertThat(Audit.of(() -> root.post(path, body).json()))
                .anyMatch(each -> each.contains(line) && each.endsWith("principal=User:root"));
    }

    private static void create(String name, int node) {
        var topic =
                new Topics.NewTopic(name, -1, -1, Map.of(), List.of(new Topics.PartitionReplicas(0, List.of(node))));
        assertThat(Broker.of(cluster.node(1))
                        .topics()
                        .create(topic, false)
                        .join()
                        .message())
                .isEmpty();
        awaitOnAllNodes(image -> assertThat(image.topic(name)).isNotNull());
    }

    private static ReassignmentApi.Start move(int from, Integer... to) {
        return new ReassignmentApi.Start(
                List.of(new Plan.Step("small", 0, List.of(from), List.of(to), null)), 1_000_000L);
    }

    private static void awaitUnthrottled(String topic, int replica) {
        awaitOnAllNodes(image -> {
            assertThat(image.topic(topic).assignment().get(0).replicas()).containsExactly(replica);
            assertThat(image.topic(topic).configs()).isEmpty();
            assertThat(image.brokerConfigs(String.valueOf(image.nodeId()))).isEmpty();
        });
    }

    private static void awaitOnAllNodes(Consumer<ClusterImage> assertion) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> cluster.nodes()
                        .forEach(node -> assertion.accept(Broker.of(node).image())));
    }
}
