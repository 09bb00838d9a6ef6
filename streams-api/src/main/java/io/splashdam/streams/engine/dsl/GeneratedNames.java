package io.splashdam.streams.engine.dsl;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Repartition;
import io.splashdam.streams.errors.TopologyException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognizes the names that the DSL generates from the position of an operator. */
public final class GeneratedNames {
    private static final Pattern GENERATED = Pattern.compile("(?<=[A-Z]-)[0-9]{10}");

    private GeneratedNames() {}

    /** Returns true if a name has a generated part. */
    public static boolean isGenerated(String name) {
        return GENERATED.matcher(name).find();
    }

    /** Returns the ten digits of a generated name, and an empty text for other names. */
    public static String number(String name) {
        Matcher found = GENERATED.matcher(name);
        return found.find() ? found.group() : "";
    }

    /** Returns what remains the same in a name when its operator moves. */
    public static String withoutNumber(String name) {
        return GENERATED.matcher(name).replaceAll("");
    }

    /**
     * Implements {@code ensure.explicit.internal.resource.naming} (KIP-1111). Unlike Kafka Streams, it accepts a source
     * table without a name if the table needs no store.
     *
     * @throws TopologyException if a name is generated; the message lists all such names
     */
    public static void expectNone(ProcessorTopology topology) {
        Stream<String> changelogs = topology.storeNames().stream()
                .flatMap(store -> topology.storeSpec(store).stream())
                .filter(StoreSpec::hasOwnChangelog)
                .map(store -> store.name() + "-changelog");
        String found = Stream.of(
                        listed("changelog topics", changelogs),
                        listed("state stores", topology.storeNames().stream()),
                        listed(
                                "repartition topics",
                                topology.repartitions().stream().map(Repartition::topic)))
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
