package io.splashdam.pipeline.internal.savepoint;

import io.splashdam.pipeline.connector.KeyedSinkConnector;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PluginDefinition;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the topics that sinks write as tables. It may ask the targets of the sinks. */
final class SinkTables {
    private SinkTables() {}

    /**
     * Returns the {@link KeyedSinkConnector#keyFields} by which all sinks of a topic replace rows. Sinks that append do not count,
     * because they skip the corrections. Returns nothing if a plugin reads the topic, or if a source writes it.
     */
    static Optional<List<String>> keyFields(PartGraph graph, String topic) {
        Set<List<String>> found = new HashSet<>();
        for (Part reader : graph.readersOf(topic)) {

            if (reader instanceof PluginDefinition) {
                return Optional.empty();
            }
            try {
                if (reader.sink() instanceof KeyedSinkConnector sink) {
                    sink.keyFields().ifPresent(found::add);
                }
            } catch (IOException e) {
                // A savepoint must not need the database. A rollback reports that it cannot correct this sink.
                return Optional.empty();
            }
        }

        boolean hasSource = graph.writersOf(topic).stream().anyMatch(writer -> writer.source() != null);
        return found.size() == 1 && !hasSource ? found.stream().findAny() : Optional.empty();
    }
}
