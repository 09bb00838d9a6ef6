package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.operator.RowPartitioner;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes what decides the task of a key: the producers of an input topic, or a repartitioning. If that changes, a task
 * can get keys whose entries another task has. A placement is a list such as {@code hash,producers of orders}.
 */
final class Placement {
    private static final String HASH = "hash";
    private static final String PRODUCERS = "producers of ";

    /** What the records of a topic show about its producers. */
    enum Producers {
        /** They partition like a repartitioning and Kafka's Java client. */
        HASH,
        /** They partition in another way, as librdkafka does. */
        OTHER,
        /** The topic has no records with keys. */
        UNKNOWN
    }

    private Placement() {}

    /** Returns the placement of the records of some sources. */
    static String of(ProcessorTopology topology, Stream<SourceNode> sources) {
        return sources.flatMap(source -> source.pattern() != null
                        ? Stream.of(PRODUCERS + "a pattern")
                        : source.topics().stream().map(topic -> of(topology, topic)))
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
    }

    private static String of(ProcessorTopology topology, String topic) {
        if (!topology.isRepartition(topic)) {
            return PRODUCERS + topic;
        }
        boolean isChosen = topology.subTopologies().stream()
                .flatMap(part -> part.sinks().stream())
                .anyMatch(sink -> sink.topic().equals(topic) && sink.partitioner() instanceof RowPartitioner);
        return isChosen ? "partitioner" : HASH;
    }

    /** Returns true if keys may go to other tasks than before. An empty placement is one that does not matter. */
    static boolean movesKeys(String before, String now, Function<String, Producers> ofTopic) {
        List<String> earlier = List.of(before.split(","));
        List<String> later = List.of(now.split(","));
        if (before.isEmpty() || now.isEmpty() || earlier.containsAll(later)) {
            return false;
        }
        boolean isRepartitioned =
                Stream.concat(earlier.stream(), later.stream()).anyMatch(way -> !way.startsWith(PRODUCERS));
        return Stream.concat(earlier.stream(), later.stream())
                        .distinct()
                        .map(way -> way.startsWith(PRODUCERS)
                                ? ofTopic.apply(way.substring(PRODUCERS.length()))
                                : way.equals(HASH) ? Producers.HASH : way)
                        // A further topic that is still empty has to be partitioned like the others anyway.
                        .filter(way -> isRepartitioned || way != Producers.UNKNOWN)
                        .distinct()
                        .count()
                > 1;
    }
}
