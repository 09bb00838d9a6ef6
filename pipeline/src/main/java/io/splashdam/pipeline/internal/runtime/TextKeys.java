package io.splashdam.pipeline.internal.runtime;

import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.streams.engine.plan.StartFailure;
import java.util.List;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Refuses a table that expects binary numbers in the text keys of a source. Joins compare bytes, so they would find no row. */
final class TextKeys {
    private TextKeys() {}

    static void check(PartGraph graph) {
        for (PipelineApplication application : graph.applications()) {
            for (String topic : application.inputs()) {
                List<Part> sources = graph.textSourcesOf(topic);
                if (!sources.isEmpty()
                        && application.outline().tableKeySerdes(topic).stream().anyMatch(TextKeys::isBinaryNumber)) {
                    throw new StartFailure(
                            application + " reads the keys of topic " + topic + " as binary numbers, but "
                                    + sources.get(0)
                                    + " writes them as text, so a join would find no row; read the table with String keys, and join with String.valueOf(id)");
                }
            }
        }
    }

    private static boolean isBinaryNumber(Serde<?> serde) {
        return serde instanceof Serdes.LongSerde
                || serde instanceof Serdes.IntegerSerde
                || serde instanceof Serdes.ShortSerde;
    }
}
