package io.splashdam.streams.engine.app;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.engine.dsl.GeneratedNames;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.EventTimeTopics;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.errors.TopologyException;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the topics that an application requires, before anything is opened. */
public final class StartChecks {
    private static final Logger log = LoggerFactory.getLogger(StartChecks.class);

    /** The maximum length of a topic name. */
    private static final int MAX_TOPIC_CHARACTERS = 249;

    private static final int SAMPLED_RECORDS = 10_000;

    private StartChecks() {}

    /** Checks that each pattern matches a topic. The members of a group can wait for one. */
    static void checkPatterns(ProcessorTopology declared, InstanceContext context, Supplier<Set<String>> topics) {
        if (!context.isInGroup(declared)) {
            var _ = FoundSources.of(declared, context.applicationId(), null, topics);
        }
    }

    /** Checks that the output topics exist and that the names of the changelogs are not too long. */
    static void checkOutputs(ProcessorTopology topology, AppSettings config, LogClient logClient, Set<String> planned) {
        checkDeadLetters(config, logClient, planned);
        for (SubTopology subTopology : topology.subTopologies()) {
            for (SinkNode sink : subTopology.sinks()) {
                if (sink.topicExtractor() == null
                        && !topology.isRepartition(sink.topic())
                        && !planned.contains(sink.topic())
                        && isMissing(sink.topic(), logClient)) {
                    throw new StartFailure(
                            "Topic " + sink.topic() + ", which the operator " + topology.nodeLabel(sink.name())
                                    + " writes, does not exist; create it before the application starts, or set create.missing.topics=true");
                }
            }
            for (StoreSpec store : subTopology.stores()) {
                checkChangelog(config.applicationId(), store);
            }
        }
    }

    /**
     * Implements {@code ensure.explicit.internal.resource.naming} for a topology whose builder did not get the settings.
     *
     * @throws TopologyException if a name is generated. Kafka Streams starts such a topology, so its replacement warns
     */
    public static void checkNames(ProcessorTopology topology, AppSettings config) {
        try {
            if (config.isOn("ensure.explicit.internal.resource.naming")) {
                GeneratedNames.expectNone(topology);
            }
        } catch (TopologyException e) {
            if (!Profile.isKafkaStreams()) {
                throw e;
            }
            log.warn("Application {}: {}", config.applicationId(), e.getMessage());
        }
    }

    /** Implements {@code create.missing.topics}. The topics get the brokers' default number of partitions. */
    static void createMissingTopics(ProcessorTopology topology, AppSettings config, LogClient logClient) {
        Set<String> compacted = topology.restoredTopics();
        Set<String> topics = new TreeSet<>(topology.sourceTopics());
        for (SubTopology subTopology : topology.subTopologies()) {
            subTopology.sinks().stream()
                    .filter(sink -> sink.topicExtractor() == null)
                    .forEach(sink -> topics.add(sink.topic()));
        }
        Optional.ofNullable(config.handlers().deadLetterTopic()).ifPresent(topics::add);
        topics.removeIf(topology::isRepartition);
        for (String topic : topics) {
            Map<String, String> settings = compacted.contains(topic) ? Map.of("cleanup.policy", "compact") : Map.of();
            logClient.createTopicIfAbsent(topic, -1, EventTimeTopics.settings(settings));
        }
    }

    /** Warns if brokers of Apache Kafka may have removed tombstones that the stores have not received (ADR 172). */
    static void checkTombstones(ProcessorTopology topology, String applicationId, LogClient logClient, long nowMs) {
        try {
            for (String topic : topology.storeNames().isEmpty() ? Set.<String>of() : topology.sourceTopics()) {
                Map<String, String> settings =
                        topology.isRepartition(topic) ? Map.of() : logClient.topicSettings(topic);
                if (LogClient.isOfSplashdam(settings)) {
                    // Our brokers keep unread tombstones.
                    return;
                } else if (settings.getOrDefault("cleanup.policy", "").contains("compact")) {
                    long keptMs = Long.parseLong(settings.getOrDefault("delete.retention.ms", "86400000"));
                    logClient.latestCommittedOffsets(applicationId).entrySet().stream()
                            .filter(at -> at.getKey().topic().equals(topic) && at.getValue() > 0 && keptMs < nowMs)
                            .filter(at -> hasOldGap(logClient, at.getKey(), at.getValue(), nowMs - keptMs))
                            .findFirst()
                            .ifPresent(at -> log.warn(
                                    "Application {} may keep deleted rows: the unread records of the compacted partition {} have gaps,"
                                            + " and are older than delete.retention.ms={}. Let this setting cover the longest stop."
                                            + " To rebuild the tables, use {}",
                                    applicationId,
                                    at.getKey(),
                                    keptMs,
                                    Remedy.START_AGAIN));
                }
            }
        } catch (LogAccessFailure e) {
            log.warn("Application {} cannot check for missed tombstones: {}", applicationId, e.getMessage());
        }
    }

    /** Returns true if the first unread offsets have a gap and an old record. A consumer also sees markers as gaps. */
    private static boolean hasOldGap(LogClient logClient, TopicPartition partition, long from, long oldMs) {
        if (logClient.offsetForTime(partition, oldMs) <= from) {
            return false;
        }
        try (ChangelogReader reader = logClient.sample(partition.topic(), partition.partition())) {
            var times = new LongSummaryStatistics();
            long at = from;
            while (at < reader.endOffset() && times.getCount() < SAMPLED_RECORDS) {
                at = reader.read(at, (timeMs, key, keyAt, keyLength, value, valueAt, length) -> times.accept(timeMs));
                at = Math.max(at, reader.beginningOffset());
            }
            return times.getCount() < at - from && times.getMin() < oldMs;
        }
    }

    /** Applications for Kafka Streams may rely on the automatic creation of the topics that they write. */
    private static boolean isMissing(String topic, LogClient logClient) {
        return logClient.partitionCount(topic) < 0 && !(Profile.isKafkaStreams() && logClient.autoCreate(topic));
    }

    private static void checkDeadLetters(AppSettings config, LogClient logClient, Set<String> planned) {
        String topic = config.handlers().deadLetterTopic();
        if (topic != null && !planned.contains(topic) && isMissing(topic, logClient)) {
            throw new StartFailure("Topic " + topic
                    + ", which errors.dead.letter.queue.topic.name specifies, does not exist; create it before the"
                    + " application starts, or set create.missing.topics=true");
        }
    }

    private static void checkChangelog(String applicationId, StoreSpec store) {
        int characters =
                EngineConfig.changelogTopic(applicationId, store.storedName()).length();
        if (store.isLogged() && characters > MAX_TOPIC_CHARACTERS) {
            throw new StartFailure("The changelog of store " + store.name() + " would have a name of " + characters
                    + " characters, but a topic name has at most " + MAX_TOPIC_CHARACTERS
                    + "; give the store a shorter one with Materialized.as, or shorten application.id");
        }
    }
}
