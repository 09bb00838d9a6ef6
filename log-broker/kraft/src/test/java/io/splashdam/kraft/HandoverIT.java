package io.splashdam.kraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.monitoring.Problem;
import io.splashdam.broker.monitoring.Problem.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Makes nodes of one cluster unfit to lead. Each test leaves all nodes sound. */
@Timeout(120)
class HandoverIT {
    private static final ConditionFactory SOON =
            await().pollInterval(Duration.ofMillis(10)).atMost(Duration.ofSeconds(60));
    private static LocalCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start(@TempDir Path root) {
        cluster =
                new LocalCluster(root, 3, Map.of("thread.stall.timeout.ms", "1000", "replica.lag.time.max.ms", "600"));
        cluster.startAll();
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
    }

    @AfterAll
    static void stop() {
        admin.close(Duration.ZERO);
        cluster.close();
    }

    private static void create(String topic, Integer... replicas) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(replicas)))))
                .all()
                .get();
        for (int id = 1; id <= 3; id++) {
            int node = id;
            SOON.until(() -> cluster.broker(node).image().topic(topic) != null);
        }
    }

    private static PartitionImage state(int seenBy, String topic) {
        ClusterImage image = cluster.broker(seenBy).image();
        return image.partition(image.topic(topic), 0);
    }

    private static List<Kind> problems(int id) {
        return cluster.broker(id).status().problems().stream()
                .map(Problem::kind)
                .toList();
    }

    private static void awaitReturn(int id, String topic) {
        SOON.until(() -> problems(id).isEmpty()
                && state(id, topic).isr().contains(id)
                && state(id, topic).asideReplicas().isEmpty());
    }

    private static ApiMessage deleteRecords(Socket socket, String topic) {
        var records = new DeleteRecordsTopic().setName(topic).setPartitions(List.of(new DeleteRecordsPartition()));
        try {
            return Requests.exchange(socket, new DeleteRecordsRequestData().setTopics(List.of(records)), 2);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aNodeWithAStuckThreadHandsOverPartitionsAndControllerAndReturns() throws Exception {
        int stuck = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
        int other = stuck % 3 + 1;
        create("stuck", stuck, other);
        SOON.until(() -> cluster.broker(stuck)
                        .partitions()
                        .leader(cluster.broker(stuck).image().topic("stuck").id(), 0)
                != null);
        var released = new CompletableFuture<Void>();
        cluster.broker(stuck).ring().run(nowMs -> released.join());
        try (var producer = Requests.connect(cluster.address(stuck));
                var deleter = Requests.connect(cluster.address(stuck));
                var late = Requests.connect(cluster.address(stuck))) {
            var deletion = CompletableFuture.supplyAsync(() -> deleteRecords(deleter, "stuck"));
            assertThat(Requests.produce(producer, "stuck", 1)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
            assertThat(Requests.produce(late, "stuck", 1)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
            SOON.until(deletion::isDone);
            SOON.until(() -> state(other, "stuck").leader() == other);
            SOON.until(() -> !cluster.broker(stuck).controlPlane().isActiveController());
            SOON.until(() -> cluster.broker(other).image().broker(stuck).isFenced());
            assertThat(problems(stuck)).contains(Kind.THREAD_FAILED);
        } finally {
            released.complete(null);
        }
        awaitReturn(stuck, "stuck");
    }

    @Test
    @Tag("soak")
    void aLeaderThatFollowersCannotReachHandsOverInsteadOfRemovingThem() throws Exception {
        create("cut", 1, 2, 3);
        cluster.closePorts(1);
        try {
            // A new leader knows nothing about its followers, so it would remove them even without records.
            create("new", 1, 2, 3);
            SOON.until(() -> state(2, "cut").leader() != 1 && state(2, "new").leader() != 1);
            SOON.until(() -> state(2, "new").isr().size() == 3);
            assertThat(problems(1)).containsExactly(Kind.LEADER_UNREACHABLE);
            assertThat(state(2, "new").asideReplicas()).containsExactly(1);
        } finally {
            cluster.openPorts(1);
        }
        awaitReturn(1, "cut");
    }

    @Test
    @Tag("soak")
    void theOnlyReplicaKeepsItsPartition() throws Exception {
        create("alone", 2);
        create("shared", 2, 3);
        var released = new CompletableFuture<Void>();
        cluster.broker(2).ring().run(nowMs -> released.join());
        try {
            SOON.until(() -> state(1, "shared").leader() == 3);
            SOON.during(Duration.ofSeconds(2)).until(() -> state(1, "alone").leader() == 2);
            assertThat(state(1, "alone").leaderEpoch()).isZero();
        } finally {
            released.complete(null);
            admin.deleteTopics(List.of("alone")).all().get();
        }
        awaitReturn(2, "shared");
    }

    /** Kafka's threads are found by their names, which a new version may change. */
    @Test
    void theThreadsOfTheControlPlaneAreSupervised() {
        SOON.untilAsserted(() -> assertThat(cluster.broker(1).supervisor().threadNames())
                .contains(
                        "splashdam-controller-event-handler",
                        "splashdam-raft-metadata-loader-event-handler",
                        "splashdam-raft-outbound-request-thread",
                        "splashdam-raft-io",
                        "splashdam-lifecycle",
                        "splashdam-heartbeat",
                        "splashdam-metadata",
                        "splashdam-replication"));
    }

    @Test
    void theConsoleSaysWhyANodeWaits(@TempDir Path root) throws Exception {
        CompletableFuture<?> starting;
        try (var incomplete = new LocalCluster(root, 3, Map.of())) {
            String console = incomplete.address(9);
            starting = CompletableFuture.runAsync(() -> incomplete.start(1, Map.of("console.listener", console)));

            SOON.ignoreExceptions()
                    .untilAsserted(() -> assertThat(get(console, "/ready"))
                            .startsWith("503")
                            .contains("cluster.waiting", incomplete.controllerAddress(2)));
            assertThat(get(console, "/health")).startsWith("200");
            assertThat(get(console, "/metrics")).contains("splashdam_problem{problem=\"cluster.waiting\"} 1");
        }
        SOON.until(starting::isDone);
    }

    private static String get(String address, String path) throws IOException {
        var page = (HttpURLConnection)
                URI.create("http://" + address + path).toURL().openConnection();
        int status = page.getResponseCode();
        try (var body = status == 200 ? page.getInputStream() : page.getErrorStream()) {
            return status + " " + new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
