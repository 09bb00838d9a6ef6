package io.splashdam.app.topics;

import io.splashdam.app.topics.DescribedTopic.DescribedPartition;
import io.splashdam.shell.KafkaFailures;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes topics through Kafka's admin client. Each method waits for the response. Used by the command's
 * thread.
 */
final class TopicsAdmin {
    private final Admin admin;
    private final String bootstrap;

    TopicsAdmin(Admin admin, String bootstrap) {
        this.admin = admin;
        this.bootstrap = bootstrap;
    }

    /**
     * Returns the topic whose name equals the pattern. If there is none, returns all names that match it as a regular
     * expression, sorted. Without a pattern, returns all names.
     */
    List<String> names(@Nullable String pattern, boolean withInternal) {
        Collection<String> all = KafkaFailures.await(
                admin.listTopics(new ListTopicsOptions().listInternal(withInternal))
                        .names(),
                "listing topics",
                bootstrap);
        if (pattern != null && all.contains(pattern)) {
            return List.of(pattern);
        }
        Pattern expression = pattern == null ? Pattern.compile(".*") : Pattern.compile(pattern);
        return all.stream()
                .filter(name -> expression.matcher(name).matches())
                .sorted()
                .toList();
    }

    /** @param replicas the brokers of each partition; if it is empty, the counts apply */
    void create(
            String topic,
            @Nullable Integer partitions,
            @Nullable Short replicationFactor,
            List<List<Integer>> replicas,
            Map<String, String> configs) {
        NewTopic created = replicas.isEmpty()
                ? new NewTopic(topic, Optional.ofNullable(partitions), Optional.ofNullable(replicationFactor))
                : new NewTopic(
                        topic,
                        IntStream.range(0, replicas.size()).boxed().collect(Collectors.toMap(i -> i, replicas::get)));
        created.configs(configs);
        KafkaFailures.await(admin.createTopics(List.of(created)).all(), "creating topic '" + topic + "'", bootstrap);
    }

    /** @param replicas the brokers of the existing and the new partitions, or empty */
    void setPartitions(String topic, int partitions, List<List<Integer>> replicas) {
        NewPartitions added = NewPartitions.increaseTo(partitions);
        if (!replicas.isEmpty()) {
            int existing = describe(List.of(topic)).get(0).partitionCount();
            added = NewPartitions.increaseTo(
                    partitions, replicas.stream().skip(existing).toList());
        }
        var increase = Map.of(topic, added);
        KafkaFailures.await(admin.createPartitions(increase).all(), "adding partitions to '" + topic + "'", bootstrap);
    }

    void delete(String topic) {
        KafkaFailures.await(admin.deleteTopics(List.of(topic)).all(), "deleting topic '" + topic + "'", bootstrap);
    }

    List<DescribedTopic> describe(Collection<String> topics) {
        Map<String, TopicDescription> found =
                KafkaFailures.await(admin.describeTopics(topics).allTopicNames(), "describing topics", bootstrap);
        Map<ConfigResource, Config> configs = KafkaFailures.await(
                admin.describeConfigs(topics.stream().map(TopicsAdmin::resource).toList())
                        .all(),
                "describing topics",
                bootstrap);
        return topics.stream()
                .map(topic -> described(found.get(topic), configs.get(resource(topic))))
                .toList();
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    private static DescribedTopic described(@Nullable TopicDescription topic, @Nullable Config config) {
        if (topic == null) {
            throw new IllegalStateException("Expected a description of each topic asked for, but one is missing");
        }
        var partitions = topic.partitions().stream().map(TopicsAdmin::described).toList();
        int replicas = partitions.isEmpty() ? 0 : partitions.get(0).replicas().size();
        return new DescribedTopic(
                topic.name(),
                String.valueOf(topic.topicId()),
                partitions.size(),
                replicas,
                topic.isInternal(),
                overrides(config),
                partitions);
    }

    private static DescribedPartition described(TopicPartitionInfo partition) {
        Node leader = partition.leader();
        return new DescribedPartition(
                partition.partition(),
                leader == null || leader.isEmpty() ? -1 : leader.id(),
                partition.replicas().stream().map(Node::id).toList(),
                partition.isr().stream().map(Node::id).toList());
    }

    /** Returns the settings that were set for the topic, without defaults. */
    private static Map<String, String> overrides(@Nullable Config config) {
        var overrides = new TreeMap<String, String>();
        if (config != null) {
            for (ConfigEntry entry : config.entries()) {
                if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG) {
                    overrides.put(entry.name(), String.valueOf(entry.value()));
                }
            }
        }
        return overrides;
    }
}
