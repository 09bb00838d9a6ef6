package io.splashdam.streams.engine.app;

import io.splashdam.broker.cluster.ApplicationsTopic;
import io.splashdam.streams.engine.changes.StoreDefinitions;
import io.splashdam.streams.engine.commit.ProgressTopic;
import io.splashdam.streams.engine.dsl.UserChoices;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.ResetMarker;
import io.splashdam.streams.engine.operator.ReplayTarget;
import io.splashdam.streams.engine.operator.RowTimestampExtractor;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.task.LetterHeaders;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.processor.TimestampExtractor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Gives sources what is known when an application starts: the topics whose names match, and the default extractor of times. */
public final class FoundSources {
    private final String applicationId;
    private final @Nullable RowTimestampExtractor defaultTimes;
    private final Supplier<Set<String>> present;
    private final boolean mayFindNothing;
    private final Map<String, String> readers = new HashMap<>(); // by topic

    private FoundSources(
            String applicationId,
            @Nullable TimestampExtractor defaultExtractor,
            Supplier<Set<String>> present,
            boolean mayFindNothing) {
        this.mayFindNothing = mayFindNothing;
        this.applicationId = applicationId;
        this.defaultTimes = UserChoices.times(defaultExtractor);
        this.present = present;
    }

    /**
     * The topology with complete sources.
     *
     * @param present names of the topics that there are
     * @throws StartFailure when no topic has a name that a source asks for, or two sources ask for one
     */
    public static ProcessorTopology of(
            ProcessorTopology topology,
            String applicationId,
            @Nullable TimestampExtractor defaultExtractor,
            Supplier<Set<String>> present) {
        return of(topology, new FoundSources(applicationId, defaultExtractor, present, false));
    }

    /** Returns the topology with the topics that match now. A pattern may match none, because the caller looks again. */
    static ProcessorTopology soFar(ProcessorTopology topology, AppSettings config, Supplier<Set<String>> present) {
        return of(topology, new FoundSources(config.applicationId(), config.timestampExtractor(), present, true));
    }

    private static ProcessorTopology of(ProcessorTopology topology, FoundSources found) {
        return topology.withSources(source ->
                source.topics().stream().anyMatch(topology::isRepartition) ? source : found.complete(source, topology));
    }

    /** By which sources ask for topics. */
    public static List<Pattern> patterns(ProcessorTopology topology) {
        return topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.sources().stream())
                .map(SourceNode::pattern)
                .filter(Objects::nonNull)
                .toList();
    }

    private SourceNode complete(SourceNode source, ProcessorTopology topology) {
        SourceNode timed = source.timestampExtractor() == null ? source.withTimestampExtractor(defaultTimes) : source;
        Pattern pattern = source.pattern();
        return pattern == null ? timed : timed.withTopics(matching(topology.nodeLabel(source.name()), pattern));
    }

    private List<String> matching(String source, Pattern pattern) {
        List<String> topics = present.get().stream()
                .filter(topic -> pattern.matcher(topic).matches() && !isInternal(applicationId, topic))
                .sorted()
                .toList();
        if (topics.isEmpty() && !mayFindNothing) {
            throw new StartFailure("No topic has a name like " + pattern + ", which the operator " + source
                    + " reads; create one before the application starts");
        }
        for (String topic : topics) {
            String other = readers.putIfAbsent(topic, source);
            if (other != null) {
                throw new StartFailure("Topic " + topic + " has a name that " + other + " and " + source
                        + " read, both by a pattern; make one of them narrower");
            }
        }
        return topics;
    }

    /** Returns true for the topics that no pattern of an application matches: its own, and the metadata of all pipelines. */
    public static boolean isInternal(String applicationId, String topic) {
        return topic.endsWith(StoreDefinitions.topic(""))
                || topic.endsWith(CompactedTopic.PIPELINE_SUFFIX)
                || topic.endsWith(CompactedTopic.SENT_SUFFIX)
                || topic.equals(ApplicationsTopic.NAME)
                || topic.endsWith(ResetMarker.SUFFIX)
                || topic.endsWith(ResetMarker.RESCALE_SUFFIX)
                || topic.endsWith(ProgressTopic.SUFFIX)
                || topic.endsWith(LetterHeaders.TOPIC_SUFFIX)
                || (topic.startsWith(applicationId + "-")
                        && (topic.endsWith("-changelog")
                                || topic.endsWith("-repartition")
                                || topic.endsWith("-store" + ReplayTarget.TOPIC_SUFFIX)));
    }
}
