package io.splashdam.streams.picture;

import io.splashdam.streams.engine.topology.ProcessorTopology;

/**
 * Renders a diagram of a topology. Topics are pills and operators are boxes, which also list their stores. Operators of
 * the same sub-topology have the same colour. Immutable.
 *
 * <pre>{@code
 * Files.writeString(Path.of("topology.svg"), TopologyPicture.of(builder.build()).toSvg());
 * }</pre>
 */
public final class TopologyPicture {
    private final Diagram diagram;

    private TopologyPicture(Diagram diagram) {
        this.diagram = diagram;
    }

    /** Returns a diagram of a topology. */
    public static TopologyPicture of(ProcessorTopology topology) {
        return new TopologyPicture(Diagram.of(topology));
    }

    /** Returns the diagram as an SVG document. It adapts to the light or dark colour scheme of the viewer. */
    public String toSvg() {
        return new Svg(LayeredLayout.of(diagram)).toString();
    }

    /** Returns the diagram as a Mermaid flowchart, which many Markdown viewers display. */
    public String toMermaid() {
        return Mermaid.of(diagram);
    }
}
