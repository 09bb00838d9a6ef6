package io.splashdam.streams.engine.log;

import io.splashdam.streams.engine.plan.EventTimeTopics;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.Repartition;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Creates and checks the repartition topics of an application. They do not exist with {@code exchange=local}. */
public final class RepartitionTopics {
    /**
     * The same settings as in Kafka Streams: records never expire, and the application deletes them after processing.
     */
    public static final Map<String, String> SETTINGS = Map.of(
            "cleanup.policy", "delete",
            "retention.ms", "-1",
            "segment.bytes", "52428800",
            "message.timestamp.type", "CreateTime");

    /** Kafka's default of {@code max.message.bytes}. */
    private static final int DEFAULT_RECORD_BYTES = 1_048_588;

    /** The default size of a producer's buffer. */
    private static final int MAX_RECORD_BYTES = 32 << 20;

    /** Leaves room for the position and the origin of a record. */
    private static final int ADDED_BYTES = 1024;

    private final String applicationId;
    private final LogClient logClient;
    private final Map<String, String> ofUser;
    private final Map<String, String> settings = EventTimeTopics.settings(SETTINGS);

    /** @param settings the application's topic settings, which override the defaults */
    public RepartitionTopics(String applicationId, LogClient logClient, Map<String, String> settings) {
        this.applicationId = applicationId;
        this.logClient = logClient;
        this.ofUser = settings;
        if (!Profile.isKafkaStreams()) {
            // The brokers' log.retention.bytes would delete a backlog.
            this.settings.put("retention.bytes", "-1");
        }
        this.settings.putAll(settings);
    }

    /**
     * Creates the missing repartition topics. Inserted ones accept records as large as those of the inputs.
     *
     * @throws StartFailure if a topic exists with a different number of partitions
     */
    public void create(TaskPlan taskPlan, ProcessorTopology topology) {
        Function<String, Map<String, String>> settingsOf = settings(topology);
        taskPlan.repartitionPartitionCounts().forEach((name, count) -> {
            // There are none if the writer reads a pattern that matches no topic yet.
            if (count > 0) {
                var _ = logClient.createTopicIfAbsent(
                        ExchangeMode.physical(applicationId, name), count, settingsOf.apply(name), ofUser);
            }
        });
        check(taskPlan);
    }

    /** Returns the settings of the topics, by their names in the topology. */
    public Function<String, Map<String, String>> settings(ProcessorTopology topology) {
        Map<String, String> ofInserted = new HashMap<>(settings);
        int inputBytes = topology.repartitions().stream().anyMatch(Repartition::isInserted) ? maxBytes(topology) : 0;
        if (inputBytes > DEFAULT_RECORD_BYTES) {
            int bytes = Math.min(inputBytes, MAX_RECORD_BYTES) + ADDED_BYTES;
            ofInserted.putIfAbsent("max.message.bytes", String.valueOf(bytes));
            logClient.allowRecordsOf(bytes);
        }
        return name -> topology.isInserted(name) ? ofInserted : settings;
    }

    private int maxBytes(ProcessorTopology topology) {
        return topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.sources().stream())
                .flatMap(source -> source.topics().stream())
                .filter(topic -> !topology.isRepartition(topic))
                .map(topic -> logClient.topicSettings(topic).getOrDefault("max.message.bytes", "0"))
                .mapToInt(Integer::parseInt)
                .reduce(0, Math::max);
    }

    /** Checks the topics that exist, like {@link #create}. */
    public void check(TaskPlan taskPlan) {
        taskPlan.repartitionPartitionCounts().forEach((name, partitions) -> {
            String topic = ExchangeMode.physical(applicationId, name);
            int present = logClient.partitionCount(topic);
            if (present != partitions && present > 0 && partitions > 0) {
                throw new StartFailure(
                        StartFailure.Kind.MISCONFIGURED_INTERNAL_TOPIC,
                        "Repartition topic " + topic + " has " + present
                                + " partitions, but the topology"
                                + " needs " + partitions
                                + (present < partitions
                                        ? ". If an input has grown, keep the topic with Repartitioned.numberOfPartitions("
                                                + present + ")"
                                        : ". If partitions were added to it, give the repartitioning a new name, which"
                                                + " loses its unread records")
                                + ". Or use " + Remedy.START_AGAIN);
            }
        });
    }
}
