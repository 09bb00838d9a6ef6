package io.splashdam.pipeline.internal.graph;

import io.splashdam.streams.picture.TopologyPicture;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Implements the command {@code print}. */
public final class PipelinePicture {
    public static final List<String> FORMATS = List.of("text", "mermaid", "svg");

    private final PartGraph graph;
    private final Map<String, List<String>> topicDetails = new TreeMap<>();

    private PipelinePicture(PartGraph graph) {
        this.graph = graph;
        for (TopicDefinition topic : graph.topics()) {
            if (topic.partitions() > 0) {
                addDetail(topic.name(), "partitions=" + topic.partitions());
            }
            new TreeMap<>(topic.settings()).forEach((key, value) -> addDetail(topic.name(), key + "=" + value));
        }
        graph.parts().forEach(each -> addDetail(each.deadLetterTopic(), "dead letters of " + each));
    }

    public static String of(PartGraph graph, String format) {
        PipelinePicture picture = new PipelinePicture(graph);
        return switch (format) {
            case "svg" -> picture.diagram().toSvg();
            case "mermaid" -> picture.diagram().toMermaid();
            case "text" -> picture.text();
            default -> throw new IllegalArgumentException("format " + format + ": expected one of " + FORMATS);
        };
    }

    private void addDetail(@Nullable String topic, String detail) {
        if (topic != null) {
            topicDetails.computeIfAbsent(topic, any -> new ArrayList<>()).add(detail);
        }
    }

    private TopologyPicture diagram() {
        return TopologyPicture.of(
                graph.applications().stream()
                        .map(each ->
                                new TopologyPicture.App(each.toString(), each.definition(), each.deadLetterTopic()))
                        .toList(),
                graph.parts(part -> !part.isApplication()).stream()
                        .map(this::connector)
                        .toList(),
                topicDetails);
    }

    private TopologyPicture.Connector connector(Part part) {
        return new TopologyPicture.Connector(
                part.toString(),
                system(part),
                List.copyOf(part.withMatches(graph.namedTopics()).inputs()),
                List.copyOf(part.writtenTopics()));
    }

    private static String system(Part connector) {
        return connector instanceof PluginDefinition plugin
                ? PluginDefinition.system(plugin.config())
                : ((ConnectorDefinition) connector).system();
    }

    /** A topology alone has the format of Kafka Streams, which existing viewers read. */
    private String text() {
        if (graph.applications().size() == 1
                && graph.parts().size() == 1
                && graph.topics().isEmpty()) {
            return graph.applications().get(0).definition().describe().toString();
        }
        StringBuilder text = new StringBuilder("Pipeline " + graph.id() + ":\n");
        graph.parts().forEach(part -> text.append(line(part)));
        topicDetails.forEach(
                (topic, lines) -> text.append("  topic " + topic + ": " + String.join(", ", lines) + "\n"));
        graph.applications()
                .forEach(each ->
                        text.append("\n" + each + "\n" + each.definition().describe()));
        return text.toString();
    }

    private String line(Part part) {
        if (part instanceof PipelineApplication application) {
            Set<String> inputs = new TreeSet<>(application.inputs());
            application.outline().patterns().forEach(pattern -> inputs.add(pattern.pattern()));
            return line(inputs, part + " (application.id=" + part.id() + ")", new TreeSet<>(part.writtenTopics()));
        }
        TopologyPicture.Connector connector = connector(part);
        return line(connector.reads(), part + " (" + connector.system() + ")", connector.writes());
    }

    private static String line(Collection<String> reads, String name, Collection<String> writes) {
        return "  " + (reads.isEmpty() ? "" : String.join(", ", reads) + " --> ") + name
                + (writes.isEmpty() ? "" : " --> " + String.join(", ", writes)) + "\n";
    }
}
