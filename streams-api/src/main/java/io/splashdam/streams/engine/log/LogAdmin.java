package io.splashdam.streams.engine.log;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.operator.Row;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Provides the operations that only resets, recalculations and plans need. They block, and may be called by any thread. */
public interface LogAdmin {
    /** Returns the ids of all groups except share groups, and for each of them whether it has members. */
    Map<String, Boolean> groups();

    /** Returns the share groups that the user may describe, and for each of them the topics that it has state for. */
    Map<String, Set<String>> shareGroups();

    /** Lets a share group read new partitions from their beginning. Returns false if the user may not change the group. */
    boolean startShareGroupAtEarliest(String group);

    /** Returns the start offsets of a share group, as far as they are known. */
    Map<TopicPartition, Long> shareGroupOffsets(String group);

    /** Sets start offsets of a share group. Returns false if it has members, or the user may not change it. */
    boolean setShareGroupOffsets(String group, Map<TopicPartition, Long> offsets);

    /** Returns true if a share group has members. */
    boolean hasShareMembers(String group);

    /** Returns true if a consumer group has members. Unlike {@link #groups}, this includes embedded ones. */
    boolean hasMembers(String group);

    /** Returns the settings that were set for an existing topic, without the defaults of the brokers. */
    Map<String, String> ownSettings(String topic);

    /** Returns the size of one replica of existing topics. A topic is missing if the brokers do not report all its partitions. */
    Map<String, Long> sizesBytes(Set<String> topics);

    /** Returns the free space on the disk of an embedded broker, or -1 if it is unknown. */
    default long usableBytes() {
        return -1;
    }

    /** Aborts the open transactions with these ids, and fences their producers. */
    void fence(Predicate<String> isSelected);

    void deleteTopics(Set<String> topics);

    /** Deletes the records before these offsets, so that a crash does not bring them back. The cleanup policy of their topics must include {@code delete}. */
    void deleteRecords(Map<TopicPartition, Long> offsets);

    /** Creates a topic that may just have been deleted. */
    void createTopic(String topic, int partitions, int replicas, Map<String, String> config);

    /** Returns a writer for the copy of a topic. Only a single embedded broker has one, because Kafka's protocol cannot skip offsets. */
    default OffsetWriter offsetWriter(String topic) {
        throw new UnsupportedOperationException("Expected a log that can skip offsets, but this one cannot");
    }

    /** Appends records at chosen offsets. It must be the only writer of its topic. Used by one thread. */
    interface OffsetWriter {
        /** Adds a record at an offset that its partition has not reached. */
        void append(int partition, long offset, Row record);

        /** Writes all records, and returns when each partition has its end offset. */
        void finish(List<Long> ends);
    }

    /** Creates a topic like {@link #createTopic}, but with the closest settings that the policy of a cluster permits. */
    default void createEmptiedTopic(String topic, int partitions, int replicas, Map<String, String> config) {
        createTopic(topic, partitions, replicas, config);
    }

    /** Sets the offsets of a group without members. */
    void setOffsets(String group, Map<TopicPartition, LogClient.Commit> commits);
}
