package io.splashdam.streams.engine.app;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.dsl.GeneratedNames;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.EventTimeTopics;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.errors.TopologyException;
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
