package io.splashdam.pipeline.internal.runtime;

import io.splashdam.broker.config.setting.NearestKey;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.graph.TopicDefinition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.remedy.Remedy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which topics a pipeline creates, and compares the existing ones with their declarations. It changes nothing. */
final class TopicPlan {
    private static final Logger log = LoggerFactory.getLogger(TopicPlan.class);
    private static final String CREATE = "create.missing.topics";

    private final PartGraph graph;
    private final LogClient logClient;
    private final TopicRetention retention;

    private final Map<String, TopicDefinition> declared = new TreeMap<>();

    /** The numbers of partitions that are known so far. */
    private final Map<String, Integer> counts = new HashMap<>();

    private final Set<String> missing = new TreeSet<>();

    private TopicPlan(PartGraph graph, LogClient logClient) {
        this.graph = graph;
        this.logClient = logClient;
        this.retention = new TopicRetention(graph);

        graph.topics().forEach(topic -> declared.put(topic.name(), topic));
    }

    /**
     * Returns the topics that have to be created.
     *
     * @throws StartFailure with all topics that are missing and must not be created, or else with all that differ from
     *     their declarations
     */
    static List<TopicDefinition> missingTopics(PartGraph graph, LogClient logClient) {
        TopicPlan plan = of(graph, logClient);
        plan.expectAsDeclared();
        return plan.definitions();
    }

    /** Does the same, but does not compare the existing topics with their declarations. */
    static List<TopicDefinition> creatableTopics(PartGraph graph, LogClient logClient) {
        return of(graph, logClient).definitions();
    }

    private static TopicPlan of(PartGraph graph, LogClient logClient) {
        TextKeys.check(graph);
        TopicPlan plan = new TopicPlan(graph, logClient);
        plan.findMissing();
        graph.connectors().forEach(plan::declareTopicsOf);
        plan.expectCreatable();
        return plan;
    }

    private List<TopicDefinition> definitions() {
        declared.values().stream()
                .filter(topic -> topic.partitions() > 0)
                .forEach(topic -> counts.putIfAbsent(topic.name(), topic.partitions()));
        counts.putAll(PartitionChoice.of(graph, counts, missing, logClient));
        return missing.stream().map(this::definition).toList();
    }

    private void findMissing() {
        Set<String> all = graph.namedTopics();
        all.addAll(declared.keySet());
        for (String topic : all) {
            int count = logClient.partitionCount(topic);
            if (count < 0) {
                missing.add(topic);
            } else {
                counts.put(topic, count);
            }
        }
    }

    /** A connector's {@code topic.partitions} and {@code topic.config.} apply only to topics that do not exist. */
    private void declareTopicsOf(ConnectorDefinition connector) {
        ConnectSettings settings = connector.settings();
        if (settings.topicPartitions() < 0 && settings.topicConfig().isEmpty()) {
            return;
        }
        for (String topic : connector.topics()) {
            var wanted = new TopicDefinition(topic, settings.topicPartitions(), settings.topicConfig());
            if (missing.contains(topic)) {
                declared.merge(topic, wanted, (other, own) -> merged(other, own, connector));
            } else {
                differences(wanted)
                        .forEach(difference -> log.warn("A setting of {} has no effect: {}", connector, difference));
            }
        }
    }

    private static TopicDefinition merged(TopicDefinition other, TopicDefinition own, ConnectorDefinition connector) {
        Map<String, String> settings = new HashMap<>(own.settings());
        settings.putAll(other.settings());
        boolean hasTwoCounts = other.partitions() > 0 && own.partitions() > 0 && other.partitions() != own.partitions();
        if (hasTwoCounts || !settings.entrySet().containsAll(own.settings().entrySet())) {
            throw new IllegalArgumentException(connector + ".topic.* contradicts another declaration of topic "
                    + own.name() + "; keep only the keys topic." + own.name() + ".*");
        }
        return new TopicDefinition(own.name(), Math.max(other.partitions(), own.partitions()), settings);
    }

    private void expectCreatable() {
        List<String> refused = new ArrayList<>();
        for (String topic : missing) {
            if (declared.containsKey(topic) || isCreatedAsInput(topic)) {
                continue;
            }
            List<Part> writers = graph.allWritersOf(topic);
            if (writers.isEmpty()) {
                Set<String> known = new HashSet<>(logClient.topics());
                known.addAll(graph.topicsWritten());
                String nearest = NearestKey.find(topic, known, 3);
                refused.add("Topic " + topic + ", which " + names(graph.readersOf(topic))
                        + " reads and nothing in the pipeline writes, does not exist"
                        + (nearest == null ? "" : " (did you mean " + nearest + "?)"));
            } else if (writers.stream().anyMatch(part -> creates(part, "false"))) {
                refused.add("Topic " + topic + ", which " + names(writers) + " writes with " + CREATE
                        + "=false, does not exist");
            }
        }
        if (!refused.isEmpty()) {
            throw new StartFailure(
                    StartFailure.Kind.MISSING_SOURCE_TOPIC,
                    String.join(". ", refused)
                            + "; if the name is right, create the topic, or declare it with topic.NAME.partitions=N");
        }
    }

    private static String names(List<Part> parts) {
        return parts.stream().map(Part::toString).collect(Collectors.joining(" and "));
    }

    private boolean isCreatedAsInput(String topic) {
        return graph.readersOf(topic).stream().anyMatch(part -> creates(part, "true"))
                || graph.writersOf(topic).stream().anyMatch(part -> part.source() != null);
    }

    private static boolean creates(Part part, String value) {
        return part instanceof PipelineApplication application
                && String.valueOf(application.config().originals().get(CREATE)).equalsIgnoreCase(value);
    }

    private void expectAsDeclared() {
        List<String> differences = graph.topics().stream()
                .filter(topic -> !missing.contains(topic.name()))
                .flatMap(topic -> differences(topic).stream())
                .toList();
        if (!differences.isEmpty()) {
            throw new StartFailure("Existing topics differ from their declarations: " + String.join("; ", differences)
                    + ". Declare the present values, or "
                    + (differences.stream().anyMatch(each -> each.contains(" has partitions="))
                            ? "create the topics that the pipeline writes again with " + Remedy.RECALCULATE
                            : "change the topics with `splashdam configs` while the broker runs"));
        }
    }

    private List<String> differences(TopicDefinition wanted) {
        String topic = wanted.name();
        Map<String, String> values = new TreeMap<>(wanted.settings());
        Map<String, String> present = new HashMap<>(values.isEmpty() ? Map.of() : logClient.topicSettings(topic));
        if (wanted.partitions() > 0) {
            values.put("partitions", Integer.toString(wanted.partitions()));
            present.put("partitions", String.valueOf(counts.get(topic)));
        }
        List<String> differences = new ArrayList<>();
        values.forEach((key, value) -> {
            String found = present.get(key);
            if (found == null) {
                log.warn("topic.{}.{}={} is not checked, because the log does not report it", topic, key, value);
            } else if (!isSame(found, value)) {
                differences.add("topic " + topic + " has " + key + "=" + found + " instead of " + value);
            }
        });
        return differences;
    }

    /** The order of a list, such as {@code compact,delete}, has no meaning. */
    private static boolean isSame(String one, String other) {
        return new HashSet<>(List.of(one.split(", *"))).equals(new HashSet<>(List.of(other.split(", *"))));
    }

    private TopicDefinition definition(String topic) {
        Map<String, String> settings = new HashMap<>();
        int partitions = counts.getOrDefault(topic, -1);
        for (ConnectorDefinition connector : graph.connectors()) {
            if (topic.equals(connector.deadLetterTopic())) {
                settings.putAll(connector.settings().deadLetterTopicConfig());
            }
        }
        TopicDefinition given = declared.get(topic);
        settings.putAll(given == null ? Map.of() : given.settings());
        retention.defaults(topic, settings).forEach(settings::putIfAbsent);
        return new TopicDefinition(topic, partitions, settings);
    }
}
