package io.splashdam.app.cluster;

import io.splashdam.app.cluster.ClusterStatus.BrokerRow;
import io.splashdam.app.layout.ClusterReader;
import io.splashdam.broker.cluster.DamagedReplicas;
import io.splashdam.console.replicas.PartitionState;
import io.splashdam.console.replicas.ReplicaSizes;
import io.splashdam.shell.BrokerRequests;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.KafkaFailures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.requests.DescribeLogDirsRequest;
import org.apache.kafka.common.requests.DescribeLogDirsResponse;

/** Reads the state of a cluster through Kafka's admin client. Needs one broker, but no controller. */
final class ClusterAdmin {
    private static final long WATCH_MS = 2_000;
    private static final short DESCRIBE_LOG_DIRS_VERSION = 3;

    private final Admin admin;
    private final ClusterReader cluster;
    private final BrokerRequests requests;
    private final int requestTimeoutMs;

    ClusterAdmin(ClusterReader cluster, BrokerRequests requests, int requestTimeoutMs) {
        this.requests = requests;
        this.admin = cluster.admin();
        this.cluster = cluster;
        this.requestTimeoutMs = requestTimeoutMs;
    }

    Observation observe() {
        Collection<Node> nodes = cluster.brokers().values();
        String id = cluster.await(admin.describeCluster().clusterId(), "reading the cluster id");
        List<PartitionState> partitions =
                List.copyOf(cluster.partitions(cluster.topics()).values());
        List<BrokerRow> brokers = brokers(nodes, partitions);
        List<TopicPartition> damaged = damaged(nodes, brokers);
        // The quorum comes late, because this request blocks its connection while there is no controller.
        Map<String, Integer> minInSync = minInSync(partitions, brokers);
        QuorumStatus quorum = quorum();
        var basic = new Observation(id, brokers, quorum, partitions, Map.of(), List.of(), minInSync, Set.of(), damaged);
        if (quorum.state().equals(QuorumStatus.UNAVAILABLE)) {
            return basic;
        }
        try {
            return new Observation(
                    id,
                    brokers,
                    quorum,
                    partitions,
                    cluster.reassignments(),
                    cluster.throttledReplicas(),
                    minInSync,
                    stalled(basic),
                    damaged);
        } catch (CommandFailure deniedOrTimedOut) {
            return basic;
        }
    }

    private List<TopicPartition> damaged(Collection<Node> nodes, List<BrokerRow> brokers) {
        return nodes.stream()
                .filter(node -> brokers.stream().anyMatch(row -> row.id() == node.id() && row.online()))
                .flatMap(this::damagedOn)
                .distinct()
                .toList();
    }

    /** Returns none if the broker does not respond or denies the request. */
    private Stream<TopicPartition> damagedOn(Node broker) {
        var request =
                new DescribeLogDirsRequest(new DescribeLogDirsRequestData().setTopics(null), DESCRIBE_LOG_DIRS_VERSION);
        try {
            return ((DescribeLogDirsResponse) requests.send(broker, request))
                    .data().results().stream()
                            .flatMap(directory -> directory.topics().stream())
                            .flatMap(topic -> topic.partitions().stream()
                                    .filter(each -> each.unknownTaggedFields().stream()
                                            .anyMatch(field -> field.tag() == DamagedReplicas.TAG))
                                    .map(each -> new TopicPartition(topic.name(), each.partitionIndex())));
        } catch (IOException e) {
            return Stream.empty();
        }
    }

    private Map<String, Integer> minInSync(List<PartitionState> partitions, List<BrokerRow> brokers) {
        boolean isAnyDown = !brokers.stream().allMatch(BrokerRow::online);
        Set<String> topics = partitions.stream()
                .filter(p -> isAnyDown || p.isr().size() < p.replicas().size())
                .map(PartitionState::topic)
                .collect(Collectors.toSet());
        try {
            return cluster.minInSyncReplicas(topics);
        } catch (CommandFailure deniedOrTimedOut) {
            return Map.of();
        }
    }

    /** Watches the brokers that are behind. Progress is a replica that changes its size or gets in sync. */
    private Set<Integer> stalled(Observation before) {
        Set<Integer> stalled = new TreeSet<>(before.online());
        stalled.removeIf(broker -> before.laggingOn(broker).isEmpty());
        if (stalled.isEmpty()) {
            return stalled;
        }
        ReplicaSizes first = cluster.sizes(stalled);
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(WATCH_MS));
        ReplicaSizes second = cluster.sizes(stalled);
        Map<TopicPartition, PartitionState> after = cluster.partitionsOfTopicsIn(
                before.underReplicated().stream().map(PartitionState::id).toList());
        stalled.removeIf(broker -> before.laggingOn(broker).stream()
                .anyMatch(p -> first.of(p.id(), broker) != second.of(p.id(), broker)
                        || after.getOrDefault(p.id(), p).isr().contains(broker)));
        return stalled;
    }

    private List<BrokerRow> brokers(Collection<Node> nodes, List<PartitionState> partitions) {
        Map<Node, CompletableFuture<String>> states = new TreeMap<>(Comparator.comparingInt(Node::id));
        nodes.forEach(node -> states.put(node, stateOf(node)));
        ReplicaSizes sizes = cluster.sizes(states.entrySet().stream()
                .filter(entry -> entry.getValue().join().equals(ClusterStatus.ONLINE))
                .map(entry -> entry.getKey().id())
                .toList());
        List<BrokerRow> rows = new ArrayList<>();
        states.forEach((node, state) -> rows.add(new BrokerRow(
                node.id(),
                node.host() + ":" + node.port(),
                node.rack(),
                state.join(),
                partitions.stream().filter(p -> p.leader() == node.id()).count(),
                partitions.stream()
                        .filter(p -> p.replicas().contains(node.id()))
                        .count(),
                sizes.total(node.id()))));
        return rows;
    }

    /** Sends an ApiVersions request to the broker, which is cheap and requires no permission. */
    private CompletableFuture<String> stateOf(Node node) {
        if (node.isFenced()) {
            return CompletableFuture.completedFuture(ClusterStatus.FENCED);
        }
        return admin.describeFeatures(
                        new DescribeFeaturesOptions().nodeId(node.id()).timeoutMs(requestTimeoutMs))
                .featureMetadata()
                .toCompletionStage()
                .handle((features, failure) -> failure == null ? ClusterStatus.ONLINE : ClusterStatus.UNREACHABLE)
                .toCompletableFuture();
    }

    private QuorumStatus quorum() {
        KafkaFuture<QuorumInfo> quorum = admin.describeMetadataQuorum(
                        new DescribeMetadataQuorumOptions().timeoutMs(requestTimeoutMs))
                .quorumInfo();
        Throwable failure = KafkaFailures.failureOf(quorum);
        if (failure == null) {
            return QuorumStatus.of(cluster.await(quorum, "describing the quorum"));
        }
        boolean isRefused = failure instanceof UnsupportedVersionException || failure instanceof AuthorizationException;
        return QuorumStatus.withoutLeader(isRefused ? QuorumStatus.UNKNOWN : QuorumStatus.UNAVAILABLE);
    }
}
