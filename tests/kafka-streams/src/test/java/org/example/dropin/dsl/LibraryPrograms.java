package org.example.dropin.dsl;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyDescription;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.processor.internals.StreamThread;
import org.apache.kafka.streams.state.HostInfo;

/** Uses the details of the API on which libraries and their tests rely. */
final class LibraryPrograms {
    private LibraryPrograms() {}

    static void observe(Map<String, Supplier<List<String>>> programs) {
        programs.put("descriptions are compared", LibraryPrograms::equalDescriptions);
        programs.put(
                "topics of sources",
                () -> nodes(describe("a.*", "store", "out")).stream()
                        .filter(TopologyDescription.Source.class::isInstance)
                        .map(TopologyDescription.Source.class::cast)
                        .map(source -> source.topicSet() + " " + source.topicPattern())
                        .toList());
        programs.put(
                "endpoints",
                () -> Stream.of(null, "", " ", "host", "host:1", "http://[::1]:2")
                        .map(text -> Runs.outcome(() -> HostInfo.buildFromEndpoint(text)))
                        .toList());
        programs.put(
                "states of threads",
                () -> Stream.of(StreamThread.State.values())
                        .map(state -> state + " " + state.isAlive())
                        .toList());
        programs.put("names of unnamed stores", LibraryPrograms::unnamedStores);
        programs.put(
                "partitioners choose partitions that the driver lacks",
                () -> Runs.random(
                        builder -> {
                            StreamPartitioner<String, String> several = (topic, key, value, count) ->
                                    Optional.of(topic.startsWith("app-") ? Set.of(0, 3) : Set.of(7));
                            builder.<String, String>stream("a")
                                    .repartition(Repartitioned.streamPartitioner(several))
                                    .to("out", Produced.streamPartitioner(several));
                        },
                        "a"));
    }

    private static List<String> equalDescriptions() {
        TopologyDescription first = describe("a.*", "store", "out");
        List<String> seen = new ArrayList<>();
        for (TopologyDescription other : List.of(
                describe("a.*", "store", "out"),
                describe("b.*", "store", "out"),
                describe("a.*", "other", "out"),
                describe("a.*", "store", "other"),
                new StreamsBuilder().build().describe())) {
            seen.add(first.equals(other) + " " + nodes(first).equals(nodes(other)) + " "
                    + List.copyOf(first.globalStores()).equals(List.copyOf(other.globalStores())));
        }
        return seen;
    }

    private static List<TopologyDescription.Node> nodes(TopologyDescription description) {
        return description.subtopologies().stream()
                .flatMap(part -> part.nodes().stream())
                .toList();
    }

    private static TopologyDescription describe(String pattern, String store, String output) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable("global");
        builder.stream(Pattern.compile(pattern))
                .merge(builder.stream("listed"))
                .toTable(Materialized.as(store))
                .toStream()
                .to(output);
        return builder.build().describe();
    }

    private static List<String> unnamedStores() {
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, String> table = builder.table("a");
        return Stream.of(
                        table,
                        table.toStream().toTable(),
                        table.toStream().groupByKey().count(),
                        table.filter((key, value) -> true, Materialized.with(null, null)),
                        table.join(table, String::concat),
                        table.join(table, String::concat, Materialized.with(null, null)),
                        table.join(builder.<String, String>table("b"), (String value) -> value, String::concat))
                .map(unnamed -> String.valueOf(unnamed.queryableStoreName()))
                .toList();
    }
}
