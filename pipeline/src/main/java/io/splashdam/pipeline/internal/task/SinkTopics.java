package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.StartFailure;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Looks up the topics of a sink in the log.
 *
 * <p>Owned by the thread of the {@link SinkTask}.
 */
final class SinkTopics {
    /** The time between two checks for new partitions. */
    private static final long CHECK_INTERVAL_MS = 2_000;

    private final String name;
    private final List<String> topics;
    private final LogClient logClient;
    private final InstantSource clock;
    private long nextCheckMs;

    /** @param name the name of the sink */
    SinkTopics(String name, List<String> topics, LogClient logClient, InstantSource clock) {
        this.name = name;
        this.topics = topics;
        this.logClient = logClient;
        this.clock = clock;
    }

    /** Returns the partitions that the topics have now. */
    List<TopicPartition> partitions() {
        List<TopicPartition> all = new ArrayList<>();
        for (String topic : topics) {
            int count = logClient.partitionCount(topic);
            if (count < 0) {
                throw new StartFailure("Topic " + topic + ", which " + name
                        + " reads, does not exist; create it before the connector starts");
            }
            for (int i = 0; i < count; i++) {
                all.add(new TopicPartition(topic, i));
            }
        }
        return all;
    }

    /** Returns the ids that the topics have now, by their names. */
    Map<String, String> ids() {
        Map<String, String> ids = new HashMap<>();
        topics.forEach(topic -> ids.put(topic, logClient.topicId(topic)));
        ids.values().removeIf(String::isEmpty);
        return Map.copyOf(ids);
    }

    /** Starts the interval until the next check for new partitions. */
    void scheduleCheck() {
        nextCheckMs = clock.millis() + CHECK_INTERVAL_MS;
    }

    boolean isCheckDue() {
        return clock.millis() >= nextCheckMs;
    }

    /** Checks for new partitions, and schedules the next check. */
    boolean haveMorePartitionsThan(int count) {
        scheduleCheck();
        return topics.stream().mapToInt(logClient::partitionCount).sum() > count;
    }
}
