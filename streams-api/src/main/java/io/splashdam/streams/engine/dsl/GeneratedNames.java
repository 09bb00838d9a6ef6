package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.topology.TopologyGraph;
import io.splashdam.streams.errors.TopologyException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
        String found = Stream.of(
                        listed("changelog topics", changelogs),
                        listed("state stores", graph.stores().keySet().stream()),
                        listed("repartition topics", graph.repartitions().keySet().stream()))
                .filter(list -> !list.isEmpty())
                .collect(Collectors.joining(", "));
        if (!found.isEmpty()) {
            throw new TopologyException("ensure.explicit.internal.resource.naming forbids the generated names of the "
                    + found + "; name them with Materialized, Grouped, Repartitioned or StreamJoined");
        }
    }

    private static String listed(String kind, Stream<String> names) {
        List<String> generated = names.filter(GENERATED.asPredicate()).toList();
        return generated.isEmpty() ? "" : kind + " " + generated;
    }
}
