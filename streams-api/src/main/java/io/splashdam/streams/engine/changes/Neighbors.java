package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.delay.Retrying;
import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.operator.LateRecords;
import io.splashdam.streams.engine.plan.order.Chain;
import io.splashdam.streams.engine.plan.order.OrderedApplication;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes.Release;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@link Chain} of an application, in a form that can be compared with that of its last plan. Immutable. */
public record Neighbors(
        List<TopologySummary> writers, Set<String> outputs, Set<String> claimed, boolean hasWindowsBehind) {
    public static final Neighbors NONE = new Neighbors(List.of(), Set.of(), Set.of(), false);

    /**
     * Finds the neighbors of an application among announcements.
     *
     * @param members the applications of its pipeline
     * @param declared those of {@code upstream.applications}, and the ones before them
     * @param present returns a summary as it applies now, which is {@link TopologySummary#unawaited} if it is silent
     */
    public static Neighbors find(
            List<OrderedApplication> members,
            Collection<TopologySummary> declared,
            Collection<TopologySummary> announced,
            Set<String> claimed,
            UnaryOperator<TopologySummary> present) {
        List<ProcessorTopology> own =
                members.stream().map(OrderedApplication::topology).toList();
        List<TopologySummary> others = announced.stream()
                .filter(each -> members.stream().noneMatch(member -> member.id().equals(each.id())))
                .toList();
        Set<String> outputs = own.stream().flatMap(Neighbors::outputs).collect(Collectors.toSet());
        Function<Stream<String>, Stream<TopologySummary>> readers = topics -> using(others, "inputs", topics, present);
        Set<TopologySummary> behind =
                Reachable.from(readers.apply(outputs.stream()).toList(), each -> readers.apply(each.topics("outputs")));
        // On a cycle, waits and holds would never end.
        Function<Stream<String>, Stream<TopologySummary>> writers = topics -> using(others, "outputs", topics, present)
                .filter(each -> declared.stream().noneMatch(known -> known.id().equals(each.id())))
                .map(each -> behind.contains(each) ? each.unawaited().without("timed", any -> true) : each);
        Stream<String> inputs = Stream.concat(
                own.stream().flatMap(Neighbors::inputs), declared.stream().flatMap(each -> each.topics("inputs")));
        List<TopologySummary> before = List.copyOf(
                Reachable.from(writers.apply(inputs).toList(), each -> writers.apply(each.topics("inputs"))));
        // An application with found writers must not pass one that has stopped if windows follow
        // (docs/internals/design/time.md).
        boolean dependsOnReaders = !before.isEmpty() || own.stream().anyMatch(Neighbors::dependsOnReaders);
        return new Neighbors(
                before,
                outputs,
                claimed,
                dependsOnReaders
                        && behind.stream()
                                .anyMatch(each -> !each.list("windows").isEmpty()));
    }

    /** Applies {@code present} only to related summaries, because it may ask the log. */
    public static Stream<TopologySummary> using(
            Collection<TopologySummary> all,
            String side,
            Stream<String> topics,
            UnaryOperator<TopologySummary> present) {
        Set<String> wanted = topics.collect(Collectors.toSet());
        Predicate<TopologySummary> uses = each -> each.topics(side).anyMatch(wanted::contains);
        return all.stream().filter(uses).map(present).filter(uses);
    }

    /** Returns the outputs that an application can claim. Other producers' records without a header would hide holds. */
    public static Set<String> claims(
            OrderedApplication own, Collection<TopologySummary> announced, Predicate<String> hasRecords) {
        Set<String> byOwn = new HashSet<>();
        Set<String> byOthers = new HashSet<>();
        announced.forEach(each -> (each.id().equals(own.id()) ? byOwn : byOthers).addAll(each.list("claimed")));
        boolean mayHold = releases(own.topology()).anyMatch(release -> release != Release.AT_ONCE);
        // Readers would order the earlier records by time, so that an old row of a table could replace a new one.
        boolean movesKeys = Stream.of(
                        OperatorKind.SELECT_KEY, OperatorKind.MAP, OperatorKind.FLAT_MAP, OperatorKind.PROCESSOR)
                .anyMatch(kind -> nodes(own.topology()).anyMatch(kind::is));
        return outputs(own.topology())
                .filter(topic -> !byOthers.contains(topic))
                .filter(topic -> byOwn.contains(topic) || !(mayHold || (movesKeys && hasRecords.test(topic))))
                .collect(Collectors.toSet());
    }

    static Stream<String> inputs(ProcessorTopology topology) {
        return nodes(topology)
                .flatMap(node -> node instanceof SourceNode source ? source.topics().stream() : Stream.empty())
                .filter(topic -> !topology.isRepartition(topic));
    }

    /** Leaves out the dead letters and late records, which have no order. */
    static Stream<String> outputs(ProcessorTopology topology) {
        return nodes(topology)
                .filter(node -> !node.name().endsWith(Retrying.NODE_SUFFIX))
                .filter(node -> !node.name().endsWith(LateRecords.NODE_SUFFIX))
                .flatMap(node -> node instanceof SinkNode sink ? Stream.of(sink.topic()) : Stream.empty())
                .filter(topic -> !topic.isEmpty() && !topology.isRepartition(topic));
    }

    /** Other writers need not restart their tasks when a reader comes or goes. */
    private static boolean dependsOnReaders(ProcessorTopology topology) {
        return releases(topology).anyMatch(Release.BY_EVENT_TIME::equals)
                || nodes(topology).anyMatch(OperatorKind.ASYNC::is);
    }

    private static Stream<TopologyNode> nodes(ProcessorTopology topology) {
        return topology.subTopologies().stream().flatMap(subTopology -> subTopology.nodes().stream());
    }

    private static Stream<Release> releases(ProcessorTopology topology) {
        return topology.storeNames().stream()
                .map(store -> topology.storeSerdes(store).release());
    }

    public Chain chain() {
        return new Chain(
                writers.stream().map(TopologySummary::application).toList(), outputs, claimed, hasWindowsBehind);
    }
}
