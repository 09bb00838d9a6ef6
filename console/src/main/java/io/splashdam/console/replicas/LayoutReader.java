package io.splashdam.console.replicas;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeLogDirsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/**
 * Reads brokers, replicas and reassignments through Kafka's admin client. Methods block, and throw like {@link #await}
 * if a request fails. Topics that do not exist are left out, because they can be deleted at any time. Thread-safe.
 */
public abstract class LayoutReader {
    /** Sizes are optional, so a silent broker must not delay a command for long. */
    private static final int SIZES_TIMEOUT_MS = 5_000;

    private static final Comparator<TopicPartition> BY_NAME =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private final Admin admin;

    /** Creates a reader. */
    protected LayoutReader(Admin admin) {
        this.admin = admin;
    }

    /** Returns the client, for requests that change the cluster. */
    public Admin admin() {
        return admin;
    }

    /** Waits for a result of the client. {@code operation} is a phrase such as "listing brokers". */
    public abstract <T> T await(KafkaFuture<T> future, String operation);

    /** Returns the registered brokers by id, including those that are fenced. */
    public Map<Integer, Node> brokers() {
        var nodes = admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                .nodes();
        if (failureOf(nodes) instanceof UnsupportedVersionException) {
            // Kafka lists fenced brokers from version 4.0.
            nodes = admin.describeCluster().nodes();
        }
        Map<Integer, Node> brokers = new TreeMap<>();
        await(nodes, "listing brokers").forEach(node -> brokers.put(node.id(), node));
        return brokers;
    }

    /** Returns the sorted ids of the brokers that are not fenced. */
    public List<Integer> onlineBrokers() {
        return brokers().values().stream()
                .filter(node -> !node.isFenced())
                .map(Node::id)
                .toList();
    }

    /** Returns the names of all topics, including the internal ones. */
    public Set<String> topics() {
        return await(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names(), "listing topics");
    }

    /** Returns the descriptions of the topics, sorted by name. */
    public List<TopicDescription> describe(Collection<String> topics) {
        return new TreeMap<>(admin.describeTopics(topics).topicNameValues())
                .values().stream()
                        .filter(LayoutReader::exists)
                        .map(description -> await(description, "describing topics"))
                        .toList();
    }

    /** Returns the partitions of the topics, sorted. They come from any broker, so they can lack the latest changes. */
    public Map<TopicPartition, PartitionState> partitions(Collection<String> topics) {
        Map<TopicPartition, PartitionState> states = new TreeMap<>(BY_NAME);
        for (TopicDescription topic : describe(topics)) {
            topic.partitions().stream()
                    .map(each -> PartitionState.of(topic.name(), each))
                    .forEach(state -> states.put(state.id(), state));
        }
        return states;
    }

    /** Returns all partitions of the topics to which these partitions belong. */
    public Map<TopicPartition, PartitionState> partitionsOfTopicsIn(Collection<TopicPartition> partitions) {
        return partitions(
                partitions.stream().map(TopicPartition::topic).distinct().toList());
    }

    /** Returns the running reassignments from the active controller, sorted. A single node has none. */
    public Map<TopicPartition, Reassignment> reassignments() {
        Map<TopicPartition, Reassignment> running = new TreeMap<>(BY_NAME);
        await(admin.listPartitionReassignments().reassignments(), "listing reassignments")
                .forEach((id, each) -> running.put(
                        id,
                        new Reassignment(
                                id.topic(),
                                id.partition(),
                                each.replicas(),
                                each.addingReplicas(),
                                each.removingReplicas())));
        return running;
    }

    /** Returns the sizes of the replicas on those of the brokers that report them. */
    public ReplicaSizes sizes(Collection<Integer> brokers) {
        Map<Integer, Map<TopicPartition, Long>> byBroker = new HashMap<>();
        var options = new DescribeLogDirsOptions().timeoutMs(SIZES_TIMEOUT_MS);
        admin.describeLogDirs(brokers, options).descriptions().forEach((broker, directories) -> {
            if (failureOf(directories) == null) {
                Map<TopicPartition, Long> sizes = new HashMap<>();
                for (LogDirDescription directory :
                        await(directories, "reading sizes").values()) {
                    directory.replicaInfos().forEach((id, replica) -> sizes.merge(id, replica.size(), Math::max));
                }
                byBroker.put(broker, sizes);
            }
        });
        return new ReplicaSizes(byBroker);
    }

    /** Returns the settings of the topics by name, sorted. */
    public Map<String, Config> configs(Collection<String> topics) {
        var resources = topics.stream()
                .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                .toList();
        Map<String, Config> configs = new TreeMap<>();
        admin.describeConfigs(resources).values().forEach((resource, config) -> {
            if (exists(config)) {
                configs.put(resource.name(), await(config, "reading the settings of topics"));
            }
        });
        return configs;
    }

    /** Returns {@code min.insync.replicas} by topic. */
    public Map<String, Integer> minInSyncReplicas(Collection<String> topics) {
        Map<String, Integer> minimums = new TreeMap<>();
        configs(topics)
                .forEach((topic, config) -> minimums.put(
                        topic, Integer.valueOf(config.get("min.insync.replicas").value())));
        return minimums;
    }

    /** Returns the lists of throttled replicas of all topics, except for empty lists. */
    public List<ThrottledReplicas> throttledReplicas() {
        List<ThrottledReplicas> lists = new ArrayList<>();
        configs(topics()).forEach((topic, config) -> {
            for (String key : List.of(ThrottledReplicas.LEADERS, ThrottledReplicas.FOLLOWERS)) {
                ConfigEntry entry = config.get(key);
                if (entry != null && entry.value() != null && !entry.value().isBlank()) {
                    lists.add(new ThrottledReplicas(
                            topic, key, List.of(entry.value().strip().split("\\s*,\\s*", -1))));
                }
            }
        });
        return lists;
    }

    /** Waits for a request about a topic. Returns false if it has failed because the topic does not exist. */
    public static boolean exists(KafkaFuture<?> request) {
        return !(failureOf(request) instanceof UnknownTopicOrPartitionException);
    }

    static @Nullable Throwable failureOf(KafkaFuture<?> request) {
        try {
            request.toCompletionStage().toCompletableFuture().join();
            return null;
        } catch (CompletionException e) {
            return e.getCause();
        }
    }
}
