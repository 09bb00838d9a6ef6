package io.splashdam.tests.cluster;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.tests.cluster.NodeProcess.Roles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.MetadataResponse.PartitionMetadata;

/** A cluster of processes on the loopback interface. Node ids start at 1. Used by the test's thread. */
final class ProcessCluster implements AutoCloseable {
    /** With Kafka's defaults, a client waits 30 s for a paused broker, and up to 1 s between two attempts. */
    static final Map<String, Object> CLIENT_TIMES =
            Map.of("request.timeout.ms", 2_000, "retry.backoff.max.ms", 100, "reconnect.backoff.max.ms", 100);

    private final Path directory;
    private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
    private final Thread killOnExit = new Thread(this::killAll);
    private String id = "AAAAAAAAAAAAAAAAAAAAAQ";
    private Admin admin;
    private String defaultClientsBootstrap;

    ProcessCluster(Path directory) {
        this.directory = directory;
        Runtime.getRuntime().addShutdownHook(killOnExit);
    }

    /** Adds nodes, which the next {@link #start} starts. */
    ProcessCluster add(int count, Product product, Roles roles, String... settings) {
        for (int i = 0; i < count; i++) {
            nodes.add(new NodeProcess(this, nodes.size() + 1, product, roles, List.of(settings)));
        }
        return this;
    }

    /** Starts all nodes that are down, and waits until the cluster is healthy. */
    void start() throws Exception {
        for (NodeProcess node : nodes) {
            if (!node.isUp()) {
                node.launch();
            }
        }
        nodes.forEach(NodeProcess::awaitReady);
        id = brokers().get(0).metadata().clusterId();
        awaitSettled();
    }

    /** Waits until all brokers that are up report that exactly they are online and in sync, and agree on the leaders. */
    void awaitSettled() {
        List<Integer> up = brokers().stream()
                .filter(NodeProcess::isUp)
                .map(NodeProcess::id)
                .toList();
        Eventually.holds("exactly the brokers " + up + " are in sync", () -> {
            nodes.stream().filter(NodeProcess::isUp).forEach(NodeProcess::requireAlive);
            Map<TopicPartition, Optional<Integer>> epochs = new HashMap<>();
            Set<Integer> partitionCounts = new HashSet<>();
            for (int broker : up) {
                MetadataResponse view = node(broker).metadata();
                assertThat(view.brokersById()).as("brokers at %d", broker).containsOnlyKeys(up);
                partitionCounts.add(partitionsOf(view).size());
                for (PartitionMetadata partition : partitionsOf(view)) {
                    requireInSync(partition, up);
                    assertThat(epochs.putIfAbsent(partition.topicPartition, partition.leaderEpoch))
                            .isIn(null, partition.leaderEpoch);
                }
            }
            assertThat(partitionCounts).hasSize(1);
        });
    }

    private static void requireInSync(PartitionMetadata partition, List<Integer> up) {
        List<Integer> expected =
                partition.replicaIds.stream().filter(up::contains).toList();
        assertThat(partition.leaderId.isEmpty()).as("%s is offline", partition).isEqualTo(expected.isEmpty());
        if (!expected.isEmpty()) {
            assertThat(partition.inSyncReplicaIds).as("%s", partition).hasSameElementsAs(expected);
        }
    }

    /** Waits until every voter has the committed metadata, so that any may fail. Returns the active controller. */
    NodeProcess awaitQuorum() {
        AtomicInteger leader = new AtomicInteger();
        Eventually.holds("all voters have caught up", () -> {
            QuorumInfo quorum = admin().describeMetadataQuorum().quorumInfo().get();
            assertThat(quorum.highWatermark()).isPositive();
            assertThat(quorum.voters())
                    .hasSize((int) voters().count())
                    .allMatch(voter -> voter.logEndOffset() >= quorum.highWatermark());
            leader.set(quorum.leaderId());
        });
        return node(leader.get());
    }

    /** Creates a topic, and waits until all brokers know it. */
    void create(NewTopic topic) throws Exception {
        admin().createTopics(List.of(topic)).all().get();
        Eventually.holds(
                topic.name() + " exists",
                () -> assertThat(partitions(topic.name())).isNotEmpty());
        awaitSettled();
    }

    /** Returns the partitions of all topics. */
    List<PartitionMetadata> partitions() throws IOException {
        return partitionsOf(brokers().stream()
                .filter(NodeProcess::isUp)
                .findFirst()
                .orElseThrow()
                .metadata());
    }

    List<PartitionMetadata> partitions(String topic) throws IOException {
        return partitions().stream()
                .filter(partition -> partition.topic().equals(topic))
                .toList();
    }

    private static List<PartitionMetadata> partitionsOf(MetadataResponse view) {
        return view.topicMetadata().stream()
                .flatMap(topic -> topic.partitionMetadata().stream())
                .toList();
    }

    Admin admin() {
        if (admin == null) {
            // A repeated change would fail, so this client is more patient than the others.
            // It must learn of new brokers before all those that it knows have been removed.
            admin = Admin.create(clientConfig(Map.of("request.timeout.ms", 20_000, "metadata.max.age.ms", 5_000)));
        }
        return admin;
    }

    Map<String, Object> clientConfig(Map<String, Object> own) {
        Map<String, Object> config = new HashMap<>(CLIENT_TIMES);
        config.putAll(Map.of("bootstrap.servers", bootstrap(), "enable.metrics.push", false));
        config.putAll(own);
        if (defaultClientsBootstrap != null) {
            config.keySet().removeIf(name -> name.endsWith(".ms"));
            config.put("bootstrap.servers", defaultClientsBootstrap);
        }
        return config;
    }

    /** Gives later clients Kafka's defaults for all timeouts and delays. */
    void useDefaultClients(String bootstrap) {
        defaultClientsBootstrap = bootstrap;
    }

    NodeProcess node(int nodeId) {
        return nodes.get(nodeId - 1);
    }

    List<NodeProcess> brokers() {
        return nodes.stream().filter(NodeProcess::isBroker).toList();
    }

    private Stream<NodeProcess> voters() {
        return nodes.stream().filter(NodeProcess::isVoter);
    }

    /** Returns whether the quorum is Kafka's. Its voters are only in the settings, so all nodes of Kafka need the list. */
    boolean hasStaticVoters() {
        return voters().allMatch(node -> node.product() == Product.KAFKA);
    }

    String bootstrap() {
        return brokers().stream().map(NodeProcess::address).collect(joining(","));
    }

    String quorum() {
        return voters().map(node -> node.id() + "@" + node.controllerAddress()).collect(joining(","));
    }

    String controllerAddresses() {
        return voters().map(NodeProcess::controllerAddress).collect(joining(","));
    }

    /** Returns the id with which Kafka's nodes are formatted. A quorum of Splashdam chooses its own at its first start. */
    String id() {
        return id;
    }

    Path directory() {
        return directory;
    }

    /** Sends SIGKILL to all nodes before it waits for any. */
    void killAll() {
        CompletableFuture.allOf(nodes.stream().map(NodeProcess::kill).toArray(CompletableFuture<?>[]::new))
                .join();
    }

    @Override
    public void close() {
        killAll();
        Runtime.getRuntime().removeShutdownHook(killOnExit);
        if (admin != null) {
            admin.close(Duration.ZERO);
        }
    }
}
