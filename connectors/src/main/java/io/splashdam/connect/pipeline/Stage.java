package io.splashdam.connect.pipeline;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Represents a part of a pipeline that reads topics: a sub-topology of an application, or a sink.
 *
 * @param app the application, or null for a sink
 * @param part the sub-topology, or null for a sink
 * @param sink the name of the sink, or an empty string
 * @param reads tests whether the stage reads a topic
 * @param writes the topics that it writes. {@link #ANY} stands for those that are chosen for each record
 */
record Stage(
        @Nullable KafkaStreams app,
        @Nullable SubTopology part,
        String sink,
        Predicate<String> reads,
        Set<String> writes) {
    private static final String ANY = "*";

    /** Returns the stages of a pipeline. Writers come before their readers, except within a cycle. */
    static List<Stage> inOrder(PipelineParts parts, List<KafkaStreams> apps) {
        List<Stage> waiting = new ArrayList<>();
        for (int i = 0; i < apps.size(); i++) {
            PipelineApplication application = parts.applications().get(i);
            for (SubTopology part : application.topology().subTopologies()) {
                waiting.add(of(application, apps.get(i), part));
            }
        }
        parts.connectors().stream().filter(each -> !each.isSource()).forEach(sink -> waiting.add(of(sink)));
        List<Stage> ordered = new ArrayList<>();
        while (!waiting.isEmpty()) {
            // A topic that is chosen for each record is only a possibility, so it yields to the known ones.
            List<Stage> first = roots(roots(waiting, true), false);
            ordered.add(first.get(0));
            waiting.remove(first.get(0));
        }
        return ordered;
    }

    /** Returns the stages that get records from no others, except from those in a cycle with them. */
    private static List<Stage> roots(List<Stage> stages, boolean withChosenTopics) {
        return stages.stream()
                .filter(stage -> {
                    Set<Stage> downstream = stage.downstream(stages, withChosenTopics);
                    return stages.stream()
                            .allMatch(other -> downstream.contains(other)
                                    || !other.downstream(stages, withChosenTopics)
                                            .contains(stage));
                })
                .toList();
    }

    /** Returns true if a single pass over the ordered stages may leave records behind. */
    static boolean hasCycle(List<Stage> ordered) {
        for (int i = 0; i < ordered.size(); i++) {
            Stage stage = ordered.get(i);
            // An application follows the cycles within itself when it catches up.
            if (ordered.subList(0, i + 1).stream()
                    .anyMatch(before -> (stage.app == null || before.app != stage.app) && stage.feeds(before, true))) {
                return true;
            }
        }
        return false;
    }

    private static Stage of(PipelineApplication application, KafkaStreams app, SubTopology part) {
        Set<String> writes = new HashSet<>();
        part.sinks().forEach(sink -> writes.add(sink.topicExtractor() == null ? id(application, sink.topic()) : ANY));
        Optional.ofNullable(application.deadLetterTopic()).ifPresent(writes::add);
        return new Stage(
                app,
                part,
                "",
                topic -> part.sources().stream().anyMatch(source -> reads(application, source, topic)),
                writes);
    }

    private static Stage of(ConnectorDefinition sink) {
        String deadLetters = sink.settings().deadLetterTopic();
        return new Stage(
                null,
                null,
                sink.name(),
                topic -> topic.equals(ANY) || sink.topics().contains(topic),
                deadLetters == null ? Set.of() : Set.of(deadLetters));
    }

    private static boolean reads(PipelineApplication application, SourceNode source, String topic) {
        Pattern pattern = source.pattern();
        if (topic.equals(ANY)) {
            return source.topics().stream().noneMatch(application.topology()::isRepartition);
        }
        return pattern != null
                ? !topic.contains("/") && pattern.matcher(topic).matches()
                : source.topics().stream()
                        .anyMatch(read -> id(application, read).equals(topic));
    }

    /** The repartition topics of two applications may have the same name. */
    private static String id(PipelineApplication application, String topic) {
        return application.topology().isRepartition(topic) ? application.name() + "/" + topic : topic;
    }

    private boolean feeds(Stage other, boolean withChosenTopics) {
        return writes.stream()
                .filter(topic -> withChosenTopics || !topic.equals(ANY))
                .anyMatch(other.reads);
    }

    private Set<Stage> downstream(List<Stage> among, boolean withChosenTopics) {
        List<Stage> found = new ArrayList<>(List.of(this));
        for (int i = 0; i < found.size(); i++) {
            for (Stage other : among) {
                if (found.get(i).feeds(other, withChosenTopics) && !found.contains(other)) {
                    found.add(other);
                }
            }
        }
        return new HashSet<>(found);
    }
}
