package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.topology.TopologyGraph;
import io.splashdam.streams.errors.TopologyException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Implements {@code ensure.explicit.internal.resource.naming} (KIP-1111). Unlike Kafka Streams, it
 * accepts a source table without a name if the table needs no store.
 */
public final class GeneratedNames {
    private static final Pattern GENERATED = Pattern.compile("[A-Z]-[0-9]{10}");

    private GeneratedNames() {}

    /**
     * Checks that the application has named all stores and internal topics.
     *
     * @throws TopologyException if a name is generated; the message lists all such names
     */
    public static void expectNone(TopologyGraph graph) {
        Stream<String> changelogs = graph.stores().values().stream()
                .filter(StoreSpec::hasOwnChangelog)
                .map(store -> store.name() + "-changelog");
        String found = line("changelog topic(s)", changelogs)
                + line("state store(s)", graph.stores().keySet().stream())
                + line("repartition topic(s)", graph.repartitions().keySet().stream());
        if (!found.isEmpty()) {
            throw new TopologyException(found);
        }
    }

    private static String line(String kind, Stream<String> names) {
        List<String> generated = names.filter(GENERATED.asPredicate()).toList();
        return generated.isEmpty()
                ? ""
                : "Following %s has not been named: %s%n".formatted(kind, String.join(", ", generated));
    }
}
