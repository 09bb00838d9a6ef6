package io.splashdam.streams.engine.app;

import io.splashdam.streams.engine.runtime.Exchange;
import io.splashdam.streams.engine.runtime.LogClient;
import io.splashdam.streams.engine.runtime.StartFailure;
import io.splashdam.streams.engine.runtime.TaskPlan;
import java.util.HashMap;
import java.util.Map;

/** Creates and checks the repartition topics of an application. They do not exist with {@code exchange=local}. */
final class RepartitionTopics {
    /**
     * The same settings as in Kafka Streams: records never expire, and the application deletes them after processing.
     */
    static final Map<String, String> SETTINGS = Map.of(
            "cleanup.policy", "delete",
            "retention.ms", "-1",
            "segment.bytes", "52428800",
            "message.timestamp.type", "CreateTime");

    private final String applicationId;
    private final LogClient logClient;
    private final Map<String, String> settings = new HashMap<>(SETTINGS);

    /** @param settings the application's topic settings, which override the defaults */
    RepartitionTopics(String applicationId, LogClient logClient, Map<String, String> settings) {
        this.applicationId = applicationId;
        this.logClient = logClient;
        this.settings.putAll(settings);
    }

    /**
     * Creates the missing repartition topics.
     *
     * @throws StartFailure if a topic exists with a different number of partitions
     */
    void create(TaskPlan taskPlan) {
        taskPlan.repartitionPartitionCounts().forEach((name, partitions) -> {
            if (partitions == 0) {
                // Its writer reads a pattern that matches no topic yet.
                return;
            }
            String topic = Exchange.physical(applicationId, name);
            logClient.createTopicIfAbsent(topic, partitions, settings);
            int present = logClient.partitionCount(topic);
            if (present != partitions) {
                throw new StartFailure(
                        StartFailure.Kind.MISCONFIGURED_INTERNAL_TOPIC,
                        "Repartition topic " + topic + " has " + present
                                + " partitions, but the topology"
                                + " needs " + partitions
                                + ": was a source topic given more partitions? Reset the application with `splashdam reset`");
            }
        });
    }
}
