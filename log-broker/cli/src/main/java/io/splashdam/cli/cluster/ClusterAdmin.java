package io.splashdam.cli.cluster;

import io.splashdam.cli.cluster.ClusterStatus.BrokerRow;
import io.splashdam.cli.cluster.ClusterStatus.PartitionRow;
import io.splashdam.cli.shell.KafkaFailures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/** Reads the state of a cluster through Kafka's admin client. Needs one broker, but no controller. */
final class ClusterAdmin {
    private final Admin admin;
    private final String bootstrap;
    private final int requestTimeoutMs;

    ClusterAdmin(Admin admin, String bootstrap, int requestTimeoutMs) {
        this.admin = admin;
        this.bootstrap = bootstrap;
        this.requestTimeoutMs = requestTimeoutMs;
    }

    ClusterStatus status() {
        var cluster = admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true));
        if (failureOf(cluster.nodes()) instanceof UnsupportedVersionException) {
            // Kafka lists fenced brokers from version 4.0.
            cluster = admin.describeCluster();
        }
        Collection<Node> nodes = KafkaFailures.await(cluster.nodes(), "listing brokers", bootstrap);
        String id = KafkaFailures.await(cluster.clusterId(), "reading the cluster id", bootstrap);
        List<PartitionRow> partitions = partitions();
        List<BrokerRow> brokers = brokers(nodes, partitions);
        // The quorum comes last, because this request blocks its connection while there is no controller.
        return ClusterStatus.of(id, brokers, quorum(), partitions);
    }

    private List<PartitionRow> partitions() {
        Set<String> names = KafkaFailures.await(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names(), "listing topics", bootstrap);
        List<PartitionRow> rows = new ArrayList<>();
        new TreeMap<>(admin.describeTopics(names).topicNameValues()).forEach((name, description) -> {
            boolean isDeleted = failureOf(description) instanceof UnknownTopicOrPartitionException;
            if (!isDeleted) {
                TopicDescription topic = KafkaFailures.await(description, "describing topics", bootstrap);
                topic.partitions().forEach(partition -> rows.add(row(name, partition)));
            }
        });
        return rows;
    }

    private static PartitionRow row(String topic, TopicPartitionInfo partition) {
        Node leader = partition.leader();
        return new PartitionRow(
                topic,
                partition.partition(),
                leader == null ? -1 : leader.id(),
                ids(partition.replicas()),
                ids(partition.isr()),
                ids(partition.elr()));
    }

    private static List<Integer> ids(@Nullable List<Node> nodes) {
        return nodes == null ? List.of() : nodes.stream().map(Node::id).toList();
    }

    private List<BrokerRow> brokers(Collection<Node> nodes, List<PartitionRow> partitions) {
        Map<Node, CompletableFuture<String>> states = new TreeMap<>(Comparator.comparingInt(Node::id));
        nodes.forEach(node -> states.put(node, stateOf(node)));
        List<BrokerRow> rows = new ArrayList<>();
        states.forEach((node, state) -> rows.add(new BrokerRow(
                node.id(),
                node.host() + ":" + node.port(),
                node.rack(),
                state.join(),
                partitions.stream().filter(p -> p.leader() == node.id()).count(),
                partitions.stream()
                        .filter(p -> p.replicas().contains(node.id()))
                        .count())));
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
        Throwable failure = failureOf(quorum);
        if (failure == null) {
            return QuorumStatus.of(KafkaFailures.await(quorum, "describing the quorum", bootstrap));
        }
        boolean isRefused = failure instanceof UnsupportedVersionException || failure instanceof AuthorizationException;
        return QuorumStatus.withoutLeader(isRefused ? QuorumStatus.UNKNOWN : QuorumStatus.UNAVAILABLE);
    }

    /** Waits for the future, and returns its exception, or null if it succeeds. */
    private static @Nullable Throwable failureOf(KafkaFuture<?> future) {
        try {
            future.toCompletionStage().toCompletableFuture().join();
            return null;
        } catch (CompletionException e) {
            return KafkaFailures.unwrap(e);
        }
    }
}
