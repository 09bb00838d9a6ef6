package io.splashdam.pipeline.internal.reset;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogAdmin;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.AuthorizationException;

/** Reads and writes the log for a reset. */
public record Cluster(LogClient logClient) {
    public LogAdmin admin() {
        return logClient.admin();
    }

    public Set<String> topics() {
        return new TreeSet<>(logClient.topics());
    }

    public StoredApplication application(String id) {
        return new StoredApplication(logClient, id);
    }

    public Journal.Topic describe(String topic) {
        Map<String, String> config = new TreeMap<>(admin().ownSettings(topic));
        config.keySet().removeIf(key -> key.endsWith(".throttled.replicas"));
        String replicas = logClient.topicSettings(topic).getOrDefault(LogClient.REPLICATION_FACTOR, "1");
        return new Journal.Topic(logClient.partitionCount(topic), Integer.parseInt(replicas), config);
    }

    /** Returns an offset of each partition. It is the end if no record is as recent as requested. */
    public Map<TopicPartition, Long> offsets(String topic, Start start) {
        Map<TopicPartition, Long> found = new TreeMap<>(Comparator.comparingInt(TopicPartition::partition));
        found.putAll(logClient.logEndOffsets(Set.copyOf(logClient.partitionsOf(topic))));
        Instant time = start.time();
        if (time != null) {
            // The ends are read first, so that a record that arrives in between is not skipped.
            found.replaceAll((each, end) -> Math.min(end, logClient.offsetForTime(each, time.toEpochMilli())));
        } else if (start.equals(Start.BEGINNING)) {
            found.replaceAll((each, end) -> logClient.beginningOffset(each));
        }
        return found;
    }

    /** Returns the topics of which a group has offsets. */
    public Set<String> topicsReadBy(String group) {
        return logClient.latestCommittedOffsets(group).keySet().stream()
                .map(partition -> partition.topic())
                .collect(Collectors.toSet());
    }

    /** Returns the same for a group that is not reset. There are none if the user may not describe it. */
    public Set<String> topicsReadByOther(String group) {
        try {
            return topicsReadBy(group);
        } catch (LogAccessFailure e) {
            if (e.getCause() instanceof AuthorizationException) {
                return Set.of();
            }
            throw e;
        }
    }

    /** Returns the share groups that read any of the topics, and which of them each one reads. */
    public Map<String, Set<String>> shareGroupsReading(Set<String> topics) {
        Map<String, Set<String>> readers = new TreeMap<>();
        if (!topics.isEmpty()) {
            admin().shareGroups().forEach((group, read) -> readers.put(group, new TreeSet<>(read)));
            readers.values().forEach(read -> read.retainAll(topics));
            readers.values().removeIf(Set::isEmpty);
        }
        return readers;
    }

    /** Deletes those of the topics that exist. */
    public void delete(Set<String> topics) {
        admin().deleteTopics(topics().stream().filter(topics::contains).collect(Collectors.toSet()));
    }

    public void create(String name, Journal.Topic topic) {
        admin().createTopic(name, topic.partitions(), topic.replicationFactor(), topic.config());
        // Waits until a broker knows the topic.
        logClient.growTopic(name, topic.partitions());
    }

    /** Creates a topic that has been emptied. It may get other settings if the cluster refuses these. */
    void createEmptied(String name, Journal.Topic topic) {
        admin().createEmptiedTopic(name, topic.partitions(), topic.replicationFactor(), topic.config());
        logClient.growTopic(name, topic.partitions());
    }

    /** Returns the end offset of each partition, or none if the topic does not exist. */
    public List<Long> ends(String topic) {
        return List.copyOf(offsets(topic, Start.END).values());
    }

    public boolean isCompacted(String topic) {
        return logClient.topicSettings(topic).getOrDefault("cleanup.policy", "").contains("compact");
    }

    /** Returns true if a topic without compaction has lost records from these offsets on. A missing offset is 0. */
    public boolean hasExpired(String topic, List<Long> from) {
        return !isCompacted(topic)
                && offsets(topic, Start.BEGINNING).entrySet().stream().anyMatch(first -> {
                    int number = first.getKey().partition();
                    return first.getValue() > (number < from.size() ? from.get(number) : 0);
                });
    }
}
