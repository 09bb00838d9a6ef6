package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.coordinator.GroupMemory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Describes the topics of a Kafka Streams application. The coordinator does not know the processors.
 *
 * @param epoch the version of the topology, which the application sets
 */
public record GroupTopology(int epoch, List<Subtopology> subtopologies) {
    /**
     * Describes a part of the topology whose tasks run independently of other parts.
     *
     * @param sourceRegexes patterns of source topics; as in Kafka 4.4, a request must not contain any
     */
    public record Subtopology(
            String id,
            List<String> sourceTopics,
            List<String> sourceRegexes,
            List<InternalTopic> changelogs,
            List<String> repartitionSinks,
            List<InternalTopic> repartitionSources,
            List<CopartitionGroup> copartitionGroups) {
        /** Returns the names of the source topics and repartition topics that the tasks read. */
        public List<String> inputTopics() {
            List<String> topics = new ArrayList<>(sourceTopics);
            repartitionSources.forEach(topic -> topics.add(topic.name()));
            return topics;
        }

        List<InternalTopic> internalTopics() {
            List<InternalTopic> topics = new ArrayList<>(repartitionSources);
            topics.addAll(changelogs);
            return topics;
        }
    }

    /**
     * Describes a topic that the broker creates for the application.
     *
     * @param partitions 0 if the coordinator derives the number
     * @param replicationFactor 0 or -1 for the broker's default
     */
    public record InternalTopic(String name, int partitions, short replicationFactor, Map<String, String> configs) {
        InternalTopic withPartitions(int count) {
            return new InternalTopic(name, count, replicationFactor, configs);
        }
    }

    /** Lists topics that must have the same number of partitions, as indexes into the lists of their subtopology. */
    public record CopartitionGroup(
            List<Short> sourceTopics, List<Short> sourceRegexes, List<Short> repartitionSources) {}

    /** Returns the names of all topics, except for the output topics, which the topology does not contain. */
    public SortedSet<String> topics() {
        SortedSet<String> topics = requiredTopics();
        subtopologies.forEach(subtopology -> topics.addAll(subtopology.repartitionSinks()));
        return topics;
    }

    /** Returns the names of the topics that must exist before tasks are assigned. */
    SortedSet<String> requiredTopics() {
        SortedSet<String> topics = new TreeSet<>();
        for (Subtopology subtopology : subtopologies) {
            topics.addAll(subtopology.sourceTopics());
            subtopology.internalTopics().forEach(topic -> topics.add(topic.name()));
        }
        return topics;
    }

    /**
     * Returns the subtopologies by id. Derived partition counts can depend on the order of this map. It is a hash map
     * because Kafka uses one, and both coordinators must expect the same counts.
     */
    Map<String, Subtopology> byId() {
        Map<String, Subtopology> byId = new HashMap<>();
        subtopologies.forEach(subtopology -> byId.put(subtopology.id(), subtopology));
        return byId;
    }

    /** Returns whether the topologies differ at most in the order of their subtopologies. */
    boolean isSameAs(GroupTopology other) {
        return epoch == other.epoch && byId().equals(other.byId());
    }

    long sizeBytes() {
        long bytes = 0;
        for (Subtopology each : subtopologies) {
            bytes += GroupMemory.MEMBER_BYTES + GroupMemory.bytesOf(each.id());
            bytes += sizeBytes(each.inputTopics()) + sizeBytes(each.repartitionSinks());
            for (InternalTopic topic : each.internalTopics()) {
                bytes += GroupMemory.MEMBER_BYTES + GroupMemory.bytesOf(topic.name()) + sizeBytes(topic.configs());
            }
            for (CopartitionGroup group : each.copartitionGroups()) {
                bytes += GroupMemory.ELEMENT_BYTES
                        * (3L
                                + group.sourceTopics().size()
                                + group.repartitionSources().size());
            }
        }
        return bytes;
    }

    static long sizeBytes(Map<String, String> pairs) {
        return sizeBytes(pairs.keySet()) + sizeBytes(pairs.values());
    }

    private static long sizeBytes(Collection<String> texts) {
        long bytes = 0;
        for (String text : texts) {
            bytes += GroupMemory.ELEMENT_BYTES + GroupMemory.bytesOf(text);
        }
        return bytes;
    }
}
