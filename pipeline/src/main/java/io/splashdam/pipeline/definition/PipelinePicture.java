package io.splashdam.pipeline.definition;

import io.splashdam.streams.engine.app.FoundSources;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.picture.TopologyPicture;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@code --print}. */
public final class PipelinePicture {
    public static final List<String> FORMATS = List.of("text", "mermaid", "svg");

    private final PartGraph parts;
    private final Map<String, List<String>> topicDetails = new TreeMap<>();

    private PipelinePicture(PartGraph parts) {
        this.parts = parts;
        for (TopicDefinition topic : parts.topics()) {
            if (topic.partitions() > 0) {
                addDetail(topic.name(), "partitions=" + topic.partitions());
            }
            new TreeMap<>(topic.settings()).forEach((key, value) -> addDetail(topic.name(), key + "=" + value));
        }
        parts.connectors().forEach(each -> addDetail(each.settings().deadLetterTopic(), "dead letters of " + each));
        parts.plugins().forEach(each -> addDetail(each.deadLetterTopic(), "dead letters of " + each));
        parts.applications().forEach(each -> addDetail(each.deadLetterTopic(), "dead letters of " + each));
    }

    public static String of(PartGraph parts, String format) {
        PipelinePicture picture = new PipelinePicture(parts);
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
                parts.applications().stream()
                        .map(each -> new TopologyPicture.App(each.toString(), each.topology(), each.deadLetterTopic()))
                        .toList(),
                Stream.concat(connectors(true), connectors(false)).toList(),
                topicDetails);
    }

    private Stream<TopologyPicture.Connector> connectors(boolean isSource) {
        return Stream.concat(
                parts.connectors().stream()
                        .filter(each -> each.isSource() == isSource)
                        .map(each -> connector(
                                each,
                                each.system(),
                                isSource,
                                each.topics(),
                                each.settings().deadLetterTopic())),
                parts.plugins().stream()
                        .filter(each -> each.isSource() == isSource)
                        .map(each -> connector(
                                each,
                                PluginDefinition.system(each.config()),
                                isSource,
                                each.topicsAmong(parts.namedTopics()),
                                each.deadLetterTopic())));
    }

    private static TopologyPicture.Connector connector(
            Object name, String system, boolean isSource, List<String> topics, @Nullable String deadLetters) {
        List<String> writes = new ArrayList<>(isSource ? topics : List.of());
        Optional.ofNullable(deadLetters).ifPresent(writes::add);
        return new TopologyPicture.Connector(name.toString(), system, isSource ? List.of() : topics, writes);
    }

    /** A topology alone has the format of Kafka Streams, which existing viewers read. */
    private String text() {
        if (parts.applications().size() == 1
                && parts.connectors().isEmpty()
                && parts.plugins().isEmpty()
                && parts.topics().isEmpty()) {
            return parts.applications().get(0).topology().describe().toString();
        }
        StringBuilder text = new StringBuilder("Pipeline " + parts.id() + ":\n");
        connectors(true).forEach(each -> text.append(line(each)));
        for (PipelineApplication each : parts.applications()) {
            String name = each + " (application.id=" + each.config().applicationId() + ")";
            text.append(line(inputs(each.topology()), name, each.writtenTopics()));
        }
        connectors(false).forEach(each -> text.append(line(each)));
        topicDetails.forEach(
                (topic, lines) -> text.append("  topic " + topic + ": " + String.join(", ", lines) + "\n"));
        parts.applications()
                .forEach(
                        each -> text.append("\n" + each + "\n" + each.topology().describe()));
        return text.toString();
    }

    private static Set<String> inputs(ProcessorTopology topology) {
        Set<String> inputs = new TreeSet<>(topology.sourceTopics());
        FoundSources.patterns(topology).forEach(pattern -> inputs.add(pattern.pattern()));
        return inputs;
    }

    private static String line(TopologyPicture.Connector connector) {
        return line(connector.reads(), connector.name() + " (" + connector.system() + ")", connector.writes());
    }

    private static String line(Collection<String> reads, String name, Collection<String> writes) {
        return "  " + (reads.isEmpty() ? "" : String.join(", ", reads) + " --> ") + name
                + (writes.isEmpty() ? "" : " --> " + String.join(", ", writes)) + "\n";
    }
}
