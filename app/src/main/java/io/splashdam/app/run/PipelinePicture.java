package io.splashdam.app.run;

import io.splashdam.connect.pipeline.PipelineParts;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.picture.TopologyPicture;
import java.util.List;

/** Implements {@code --print}. */
final class PipelinePicture {
    static final List<String> FORMATS = List.of("text", "mermaid", "svg");

    private PipelinePicture() {}

    static String of(PipelineParts parts, String format) {
        ProcessorTopology topology = parts.applications().get(0).topology();
        return switch (format) {
            case "svg" -> TopologyPicture.of(topology).toSvg();
            case "mermaid" -> TopologyPicture.of(topology).toMermaid();
            default -> topology.describe().toString();
        };
    }
}
