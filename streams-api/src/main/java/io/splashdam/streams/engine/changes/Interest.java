package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.plan.order.OrderedApplication;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the announcements that {@link Neighbors} needs for a pipeline. Immutable.
 *
 * @param members the ids of the pipeline's applications
 * @param outputs the topics that the pipeline writes
 * @param before the topics whose records can reach the pipeline
 * @param behind the topics that the pipeline's records can reach
 */
public record Interest(Set<String> members, Set<String> outputs, Set<String> before, Set<String> behind) {
    static final Interest NONE = new Interest(Set.of(), Set.of(), Set.of(), Set.of());

    /**
     * Returns the interest in the direct neighbors of a pipeline.
     *
     * @param declared the applications of {@code upstream.applications}, and the ones before them
     */
    public static Interest of(List<OrderedApplication> members, Collection<TopologySummary> declared) {
        Set<String> outputs = members.stream()
                .flatMap(member -> Neighbors.outputs(member.topology()))
                .collect(Collectors.toSet());
        Stream<String> inputs = Stream.concat(
                members.stream().flatMap(member -> Neighbors.inputs(member.topology())),
                declared.stream().flatMap(each -> each.topics("inputs")));
        return new Interest(
                members.stream().map(OrderedApplication::id).collect(Collectors.toSet()),
                outputs,
                inputs.collect(Collectors.toSet()),
                outputs);
    }

    /** Extends the interest along the chains of some applications. */
    Interest through(Collection<TopologySummary> announced) {
        List<TopologySummary> others =
                announced.stream().filter(each -> !members.contains(each.id())).toList();
        return new Interest(
                members,
                outputs,
                reach(before, others, "outputs", "inputs"),
                reach(behind, others, "inputs", "outputs"));
    }

    private static Set<String> reach(Set<String> topics, List<TopologySummary> all, String nearSide, String farSide) {
        Function<Stream<String>, Stream<TopologySummary>> users =
                names -> Neighbors.using(all, nearSide, names, UnaryOperator.identity());
        Set<TopologySummary> reached =
                Reachable.from(users.apply(topics.stream()).toList(), each -> users.apply(each.topics(farSide)));
        return Stream.concat(topics.stream(), reached.stream().flatMap(each -> each.topics(farSide)))
                .collect(Collectors.toSet());
    }

    /** Returns true if this interest selects each announcement that another one selects. */
    boolean includes(Interest other) {
        return members.containsAll(other.members)
                && outputs.containsAll(other.outputs)
                && before.containsAll(other.before)
                && behind.containsAll(other.behind);
    }

    /** Returns true for the members, for the applications before them, and for those that claim one of their outputs. */
    boolean isWriter(TopologySummary summary) {
        return members.contains(summary.id())
                || summary.topics("outputs").anyMatch(before::contains)
                || summary.list("claimed").stream().anyMatch(outputs::contains);
    }

    /** Returns true for the applications behind the pipeline. */
    boolean isReader(TopologySummary summary) {
        return summary.topics("inputs").anyMatch(behind::contains);
    }
}
