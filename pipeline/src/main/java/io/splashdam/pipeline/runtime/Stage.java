package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.definition.ConnectorDefinition;
import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.graph.WritersFirst;
import io.splashdam.streams.engine.time.Upstream;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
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
        Set<String> writes,
        boolean hasWindows) {
    private static final String ANY = "*";

    /** Returns the stages of a pipeline. Writers come before their readers, except within a cycle. */
    static List<Stage> inOrder(PartGraph parts, List<KafkaStreams> apps) {
        List<Stage> all = new ArrayList<>();
        for (int i = 0; i < apps.size(); i++) {
            PipelineApplication application = parts.applications().get(i);
            // The planner may have moved windows to sub-topologies that the program does not have.
            ProcessorTopology planned =
                    apps.get(i).unwrap(Lifecycle.class).started().topology();
            for (SubTopology part : planned.subTopologies()) {
                all.add(of(application, planned, apps.get(i), part));
            }
        }
        parts.connectors().stream().filter(each -> !each.isSource()).forEach(sink -> all.add(of(sink)));
        return WritersFirst.order(all, Stage::feeds, Stage::mayFeed);
    }

    /** Returns true if a single pass over the ordered stages may leave records behind. */
    static boolean hasCycle(List<Stage> ordered) {
        for (int i = 0; i < ordered.size(); i++) {
            Stage stage = ordered.get(i);
            // An application follows the cycles within itself when it catches up.
            if (ordered.subList(0, i + 1).stream()
                    .anyMatch(before -> (stage.app == null || before.app != stage.app) && stage.mayFeed(before))) {
                return true;
            }
        }
        return false;
    }

    private static Stage of(
            PipelineApplication application, ProcessorTopology planned, KafkaStreams app, SubTopology part) {
        Set<String> writes = new HashSet<>();
        part.sinks()
                .forEach(sink ->
                        writes.add(sink.topicExtractor() == null ? id(application, planned, sink.topic()) : ANY));
        Optional.ofNullable(application.deadLetterTopic()).ifPresent(writes::add);
        return new Stage(
                app,
                part,
                "",
                topic -> part.sources().stream().anyMatch(source -> reads(application, planned, source, topic)),
                writes,
                part.nodes().stream().anyMatch(new Upstream(planned)::hasWindows));
    }

    private static Stage of(ConnectorDefinition sink) {
        String deadLetters = sink.settings().deadLetterTopic();
        return new Stage(
                null,
                null,
                sink.name(),
                topic -> topic.equals(ANY) || sink.topics().contains(topic),
                deadLetters == null ? Set.of() : Set.of(deadLetters),
                false);
    }

    private static boolean reads(
            PipelineApplication application, ProcessorTopology planned, SourceNode source, String topic) {
        Pattern pattern = source.pattern();
        if (topic.equals(ANY)) {
            return source.topics().stream().noneMatch(planned::isRepartition);
        }
        return pattern != null
                ? !topic.contains("/") && pattern.matcher(topic).matches()
                : source.topics().stream()
                        .anyMatch(read -> id(application, planned, read).equals(topic));
    }

    /** The repartition topics of two applications may have the same name. */
    private static String id(PipelineApplication application, ProcessorTopology planned, String topic) {
        return planned.isRepartition(topic) ? application.name() + "/" + topic : topic;
    }

    private boolean feeds(Stage other) {
        return writes.stream().filter(topic -> !topic.equals(ANY)).anyMatch(other.reads);
    }

    private boolean mayFeed(Stage other) {
        return writes.stream().anyMatch(other.reads);
    }

    /** Returns true if another application reads what a node of this stage's application writes, and windows follow. */
    boolean leadsToOtherWindows(SinkNode node, List<Stage> all) {
        return all.stream()
                .filter(reader -> reader.app != app && node.topicExtractor() == null && reader.reads.test(node.topic()))
                .flatMap(reader -> WritersFirst.downstream(reader, all, Stage::feeds).stream())
                .anyMatch(Stage::hasWindows);
    }
}
