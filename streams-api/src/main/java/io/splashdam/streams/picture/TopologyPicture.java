package io.splashdam.streams.picture;

import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Renders a diagram of a topology or a pipeline. Topics are pills and operators are boxes, which also list their stores. Operators of
 * the same sub-topology have the same colour, or those of the same application if there are several. Immutable.
 */
public final class TopologyPicture {
    private final Diagram diagram;

    /** Describes an application of a pipeline. */
    public record App(
            String name,
            ProcessorTopology topology,
            @Nullable String deadLetterTopic) {
        /** Describes an application that has not been planned. */
        public App(String name, Topology definition, @Nullable String deadLetterTopic) {
            this(name, definition.unwrap(ProcessorTopology.class), deadLetterTopic);
        }
    }

    /**
     * Describes a connector of a pipeline, with the topics that it reads and writes.
     *
     * @param system describes the external system
     */
    public record Connector(String name, String system, List<String> reads, List<String> writes) {}

    private TopologyPicture(Diagram diagram) {
        this.diagram = diagram;
    }

    /** Returns a diagram of a topology. */
    public static TopologyPicture of(ProcessorTopology topology) {
        return new TopologyPicture(Diagram.of(topology));
    }

    /**
     * Returns a diagram of a pipeline.
     *
     * @param topicDetails further lines of text, by topic
     */
    public static TopologyPicture of(
            List<App> apps, List<Connector> connectors, Map<String, List<String>> topicDetails) {
        return new TopologyPicture(Diagram.of(apps, connectors, topicDetails));
    }

    /** Returns the diagram as an SVG document. It adapts to the light or dark colour scheme of the viewer. */
    public String toSvg() {
        return new Svg(diagram).toString();
    }

    /** Returns the diagram as a Mermaid flowchart, which many Markdown viewers display. */
    public String toMermaid() {
        return Mermaid.of(diagram);
    }
}
