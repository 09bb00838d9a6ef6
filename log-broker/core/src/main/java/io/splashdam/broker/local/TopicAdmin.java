package io.splashdam.broker.local;

import java.util.Map;

/**
 * Manages the topics of an embedded broker, without a network connection. On a node of a cluster, it reaches all
 * partitions. Thread-safe. Applications do not implement this interface.
 */
public interface TopicAdmin {
    /**
     * Creates a topic.
     *
     * @throws RuntimeException if the topic exists, or if its name, number of partitions or settings are invalid
     */
    void createTopic(String topic, int partitionCount, Map<String, String> configs);

    /** Creates a topic if it does not exist. Returns true if this call created it. */
    boolean createTopicIfAbsent(String topic, int partitionCount, Map<String, String> configs);

    /**
     * Adds partitions to a topic unless it has that many.
     *
     * @throws RuntimeException if the topic does not exist or may not grow
     */
    void growTopic(String topic, int partitionCount);

    /**
     * Deletes a topic with all its records.
     *
     * @throws RuntimeException if the topic does not exist or may not be deleted
     */
    void deleteTopic(String topic);

    /** Returns the number of partitions of the topic, or -1 if the topic does not exist. */
    int partitionCount(String topic);

    /** Returns the log start offset of a partition: the first offset that can be read. */
    long beginningOffset(String topic, int partition);

    /** Returns the last stable offset of a partition: the end of what a {@code read_committed} reader can read. */
    long endOffset(String topic, int partition);
}
