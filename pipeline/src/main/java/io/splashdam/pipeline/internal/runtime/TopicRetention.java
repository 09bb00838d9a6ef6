package io.splashdam.pipeline.internal.runtime;

import io.splashdam.pipeline.connector.KeyedSinkConnector;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SourceConnector.Trait;
import io.splashdam.pipeline.internal.expiry.BrokerRetention;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.TopicDefinition;
import io.splashdam.streams.engine.pipeline.RecordPaths;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Chooses for how long the topics that a pipeline creates keep their records, unless the user declares it
 * (docs/internals/design/retention.md). Immutable.
 *
 * <pre>
 *                                 an input                              a topic that can be calculated again
 *   events                        expire after keep.input               expire as the brokers say
 *   rows                          are compacted after keep.input        are compacted after seven days
 *   rows whose history is read    are compacted after keep.input        stay
 * </pre>
 */
public final class TopicRetention {
    static final String CLEANUP = "cleanup.policy";
    static final String RETENTION_MS = "retention.ms";
    static final String LAG_MS = "min.compaction.lag.ms";
    static final String UNLIMITED = "-1";

    private static final String MAX_LAG_MS = "max.compaction.lag.ms";

    /** The default retention of other topics. Events of that age can be joined again with the rows of their time. */
    private static final String DERIVED_LAG_MS =
            String.valueOf(Duration.ofDays(7).toMillis());

    private final PartGraph parts;
    private final RecordPaths paths;

    public TopicRetention(PartGraph parts) {
        this.parts = parts;
        this.paths = parts.paths();
    }

    /** Returns the topics that only sources or other programs write, and the {@linkplain #hasSentResults sent results}. */
    Set<String> inputs() {
        Set<String> inputs = new HashSet<>(parts.namedTopics());
        parts.topics().stream()
                .map(TopicDefinition::name)
                .filter(this::matchesPattern)
                .forEach(inputs::add);
        parts.applications().stream()
                .flatMap(each -> each.writtenTopics().stream())
                .filter(topic -> !hasSentResults(topic))
                .forEach(inputs::remove);
        parts.parts().forEach(each -> inputs.remove(each.deadLetterTopic()));
        return new TreeSet<>(inputs);
    }

    /** Returns true for results that a sink cannot take back. They are kept like an input, because they show a recalculation what is new. */
    boolean hasSentResults(String topic) {
        return !paths.isTable(topic)
                && !restoresStore(topic)
                && parts.isWrittenOnlyBy(topic, Part::isApplication)
                && parts.readersOf(topic).stream().map(Part::sink).anyMatch(TopicRetention::onlyAppends);
    }

    private static boolean onlyAppends(@Nullable SinkConnector sink) {
        return sink != null
                && !(sink instanceof ReplacingSinkConnector)
                && !(sink instanceof KeyedSinkConnector keyed
                        && keyed.declaredKeyFields().isPresent());
    }

    /** Returns the settings for a topic that is created again. The pipeline may have begun or ceased to read it as a table. */
    public Map<String, String> renewed(String topic, Map<String, String> present, BrokerRetention brokers) {
        Map<String, String> settings = new TreeMap<>(present);
        if (inputs().contains(topic)) {
            // The next start adjusts it, like any other input.
            return settings;
        }
        if ("compact".equals(present.get(CLEANUP)) && DERIVED_LAG_MS.equals(present.get(LAG_MS))) {
            settings.keySet().removeAll(Set.of(CLEANUP, LAG_MS));
        }
        settings.remove(RETENTION_MS, BrokerRetention.LEFT_TO_PIPELINE);
        ofDerived(topic, settings).forEach(settings::putIfAbsent);
        return brokers.forNewTopic(settings);
    }

    /** Returns the settings of a new topic besides the declared ones. {@link KeptInput} applies the limit afterwards. */
    Map<String, String> defaults(String topic, Map<String, String> declared) {
        return inputs().contains(topic) ? ofInput(topic, null) : ofDerived(topic, declared);
    }

    /** Returns the settings of an input besides the declared ones. */
    Map<String, String> ofInput(String topic, @Nullable Duration limit) {
        Map<String, String> declared = declared(topic);
        Map<String, String> settings = new HashMap<>(defaultsOfSources(topic));
        boolean isCompactedBySource = "compact".equals(settings.remove(CLEANUP));
        boolean hasRows = isCompactedBySource || isTable(topic, declared);
        settings.put(RETENTION_MS, hasRows || limit == null ? UNLIMITED : String.valueOf(limit.toMillis()));
        String policy = declared.get(CLEANUP);
        if (policy != null) {
            if (!policy.contains("delete")) {
                settings.remove(RETENTION_MS);
            }
        } else if (isCompactedBySource || (hasRows && (limit != null || needsOnlyLastRows(topic)))) {
            // With "delete", a source that is read again can remove its old records. A declared retention must not
            // remove rows.
            settings.put(CLEANUP, hasRetention(declared) ? "compact" : "compact,delete");
            if (!declared.containsKey(MAX_LAG_MS)) {
                settings.put(LAG_MS, String.valueOf(limit == null ? Long.MAX_VALUE : limit.toMillis()));
            }
        }
        settings.keySet().removeAll(declared.keySet());
        return settings;
    }

    private Map<String, String> ofDerived(String topic, Map<String, String> declared) {
        if (!isTable(topic, declared) || declared.containsKey(CLEANUP)) {
            return Map.of();
        }
        if (!needsOnlyLastRows(topic)) {
            return Map.of(RETENTION_MS, UNLIMITED);
        }
        return declared.containsKey(MAX_LAG_MS)
                ? Map.of(CLEANUP, "compact")
                : Map.of(CLEANUP, "compact", LAG_MS, DERIVED_LAG_MS);
    }

    /** Returns the settings that the user has given for a topic or for its sources. */
    Map<String, String> declared(String topic) {
        Map<String, String> declared = new HashMap<>();
        parts.connectors().stream()
                .filter(each -> each.topics().contains(topic))
                .forEach(each -> declared.putAll(each.settings().topicConfig()));
        parts.topics().stream()
                .filter(each -> each.name().equals(topic))
                .forEach(each -> declared.putAll(each.settings()));
        return declared;
    }

    /** Returns those settings of a new topic that the policy of a cluster must not replace. A shorter retention would remove rows of a store. */
    Map<String, String> required(String topic, Map<String, String> wanted) {
        Map<String, String> required = new HashMap<>(wanted);
        required.keySet().retainAll(declared(topic).keySet());
        if (restoresStore(topic) && UNLIMITED.equals(wanted.get(RETENTION_MS))) {
            required.put(RETENTION_MS, UNLIMITED);
        }
        return required;
    }

    private Map<String, String> defaultsOfSources(String topic) {
        boolean isCompacted = parts.connectors().stream()
                .anyMatch(each -> each.has(Trait.COMPACTED) && each.topic().equals(topic));
        return isCompacted ? Map.of("cleanup.policy", "compact") : Map.of();
    }

    /** Returns true if a topic has to keep the last row of each key. */
    private boolean isTable(String topic, Map<String, String> declared) {
        return restoresStore(topic) || (!hasRetention(declared) && paths.isTable(topic));
    }

    private boolean restoresStore(String topic) {
        return parts.applications().stream()
                .anyMatch(each -> each.outline().restoredInputs().contains(topic));
    }

    private static boolean hasRetention(Map<String, String> declared) {
        return declared.containsKey(RETENTION_MS) || declared.containsKey("retention.bytes");
    }

    /** Returns false if a stream, a sink or a pattern reads the topic too, or if its table has versions or event times. */
    private boolean needsOnlyLastRows(String topic) {
        return paths.needsOnlyLastRows(topic)
                && parts.readersOf(topic).stream().allMatch(Part::isApplication)
                && !matchesPattern(topic);
    }

    private boolean matchesPattern(String topic) {
        return parts.applications().stream().anyMatch(each -> each.matches(topic));
    }
}
