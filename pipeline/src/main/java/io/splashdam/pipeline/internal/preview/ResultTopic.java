package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.connector.KeyedSinkConnector;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.streams.engine.pipeline.RecordPaths;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says how the results in a topic are compared.
 *
 * @param isTable true if only the last value of each key counts, and false if each record is an event
 * @param keyFields the fields of a value that are its key; empty for the key of the record
 * @param mayHideRows true if several rows of a table may have the same key here
 */
record ResultTopic(String name, boolean isTable, List<String> keyFields, boolean mayHideRows) {
    /** @param given the key fields that the user has named, or null */
    static ResultTopic of(String name, PartGraph graph, boolean isCompacted, @Nullable List<String> given) {
        RecordPaths paths = graph.paths();
        Optional<List<String>> keyFields = Optional.ofNullable(given).or(() -> keyFieldsOfSinks(name, graph));
        if (keyFields.isPresent() || isCompacted || paths.isTable(name)) {
            return new ResultTopic(name, true, keyFields.orElse(List.of()), false);
        }
        RecordPaths.Output output = paths.outputTo(name);
        return new ResultTopic(
                name,
                output != RecordPaths.Output.EVENTS,
                List.of(),
                output == RecordPaths.Output.UPDATES_WITH_NEW_KEYS);
    }

    private static Optional<List<String>> keyFieldsOfSinks(String topic, PartGraph graph) {
        List<List<String>> declared = graph.readersOf(topic).stream()
                .flatMap(part -> part.sink() instanceof KeyedSinkConnector sink
                        ? sink.declaredKeyFields().stream()
                        : Stream.empty())
                .distinct()
                .toList();
        return declared.size() == 1 ? Optional.of(declared.getFirst()) : Optional.empty();
    }
}
