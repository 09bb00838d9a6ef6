package io.splashdam.pipeline.definition;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.row.KeyTypes;
import io.splashdam.streams.engine.dsl.Graph;
import io.splashdam.streams.engine.pipeline.SerdeFormat;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Lets an application join the keys of another application with those of a source (ADR 181). An enum is {@code "PAID"} in
 * an output topic, but {@code PAID} in the topic of a file. An input of such a join that reads strings therefore gets them
 * without the quotes. All other inputs keep their keys, because their stores may contain keys with quotes.
 */
final class JoinedKeys {
    private JoinedKeys() {}

    /** Replaces the key serdes of these inputs. A second call for the same topologies changes nothing. */
    static void unquote(PartGraph parts) {
        for (PipelineApplication application : parts.applications()) {
            ProcessorTopology topology = application.topology().snapshot();
            List<SourceNode> sources = topology.subTopologies().stream()
                    .flatMap(part -> part.sources().stream())
                    .filter(source -> source.topics().size() == 1)
                    .filter(source -> joinedWith(source, topology).anyMatch(parts::hasTextSource))
                    .toList();
            for (SourceNode source : sources) {
                KeyTypes keys = parts.writersOf(source.topics().get(0)).keyTypes(null);
                if (keys.mayHaveQuotes() && application.keyReader(source).equals(SerdeFormat.STRING)) {
                    application
                            .definition()
                            .unwrap(Graph.class)
                            .builder()
                            .edit()
                            .replace(unquoting(source, keys));
                }
            }
        }
    }

    /** Returns the topics in which a join can look up the keys of a source. */
    private static Stream<String> joinedWith(SourceNode source, ProcessorTopology topology) {
        Stream<String> copartitioned = topology.copartitions().stream()
                .filter(join -> join.topics().containsAll(source.topics()))
                .flatMap(join -> join.topics().stream());
        Stream<String> global = topology.globals().stream()
                .flatMap(part -> part.sources().stream())
                .flatMap(table -> table.topics().stream());
        return Stream.concat(copartitioned, global);
    }

    private static SourceNode unquoting(SourceNode source, KeyTypes keys) {
        Deserializer<String> reader = (topic, key) -> key == null ? null : keys.unquote(new String(key, UTF_8));
        Serde<String> serde = Codecs.sides(new StringSerializer(), reader);
        return new SourceNode(
                source.name(),
                source.topics(),
                source.pattern(),
                serde,
                source.valueSerde(),
                source.reset(),
                source.timestampExtractor(),
                source.watermarks(),
                source.route());
    }
}
