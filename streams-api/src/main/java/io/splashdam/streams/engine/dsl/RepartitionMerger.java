package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.engine.topology.EditableGraph;
import io.splashdam.streams.engine.topology.SinkNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code merge.repartition.topics} (KIP-295). The repartitionings that one change of keys causes are
 * replaced by one, which follows that change directly and has the topic of the first.
 *
 * <pre>
 *   selectKey ─┬─ filter ─ repartition ─ count         selectKey ─ repartition ─┬─ filter ─ count
 *              └─ repartition ─ join              ─►                            └─ join
 * </pre>
 *
 * <p>As in Kafka Streams, {@code process} and {@code processValues} count as changes of keys or values only
 * after {@link #countProcessors}. Owned by the thread that builds the topology.
 */
final class RepartitionMerger {
    private final Graph graph;
    private final Set<String> keyChanges = new LinkedHashSet<>();
    private final Set<String> valueChanges = new HashSet<>();
    private final List<String> merges = new ArrayList<>();
    private final Set<RepartitionNodes> candidates = new LinkedHashSet<>();

    private final Map<RepartitionNodes, RepartitionNodes> wantedNames = new LinkedHashMap<>();

    private boolean areProcessorsCounted;

    RepartitionMerger(Graph graph) {
        this.graph = graph;
    }

    void addKeyChange(String node) {
        keyChanges.add(node);
    }

    void addValueChange(String node) {
        valueChanges.add(node);
    }

    void countProcessors() {
        areProcessorsCounted = true;
    }

    void addProcessor(String node, boolean mayChangeKeys) {
        if (areProcessorsCounted) {
            (mayChangeKeys ? keyChanges : valueChanges).add(node);
        }
    }

    void addMerge(String node) {
        merges.add(node);
    }

    /** Adds a repartitioning that an operator requires. Those of {@code repartition()} are never replaced. */
    RepartitionNodes addCandidate(
            RepartitionNodes names, String parent, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
        RepartitionNodes added = add(names, parent, keySerde, valueSerde);
        candidates.add(added);
        return added;
    }

    /** Uses provisional names if the topic exists, because one of the two repartitionings may still be replaced. */
    private RepartitionNodes add(
            RepartitionNodes names, String parent, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
        RepartitionNodes free = names;
        while (graph.builder().hasRepartition(free.topic())) {
            free = free.withSuffix("'");
            wantedNames.put(free, names);
        }
        return graph.addRepartition(free, parent, keySerde, valueSerde, 0, null);
    }

    /**
     * Replaces the provisional names that are left.
     *
     * @throws io.splashdam.streams.errors.TopologyException if two repartitionings still have the same name
     */
    void restoreNames() {
        EditableGraph nodes = graph.builder().edit();
        wantedNames.forEach((provisional, wanted) -> {
            if (graph.builder().hasRepartition(provisional.topic())) {
                SinkNode sink = (SinkNode) nodes.node(provisional.sink());
                String parent = nodes.upstream(provisional.filter()).get(0);
                graph.builder()
                        .onBehalfOf(
                                sink.name(),
                                () -> graph.addRepartition(
                                        wanted, parent, sink.keySerde(), sink.valueSerde(), 0, null));
                nodes.moveBehind(provisional.source(), wanted.names());
                remove(nodes, provisional, wanted.source());
            }
        });
        wantedNames.clear();
    }

    private void remove(EditableGraph nodes, RepartitionNodes removed, String newParent) {
        nodes.redirect(removed.source(), newParent);
        removed.names().forEach(nodes::remove);
        nodes.removeRepartition(removed.topic());
        candidates.remove(removed);
    }

    void apply() {
        EditableGraph nodes = graph.builder().edit();
        byCause(nodes).forEach((cause, caused) -> {
            caused.retainAll(candidates);
            if (!caused.isEmpty()) {
                graph.builder().onBehalfOf(caused.iterator().next().sink(), () -> replace(nodes, cause, caused));
            }
        });
        candidates.clear();
    }

    /** Returns the candidates by the node behind which their replacement belongs. */
    private Map<String, Set<RepartitionNodes>> byCause(EditableGraph nodes) {
        Map<String, Set<RepartitionNodes>> byChange = new LinkedHashMap<>();
        keyChanges.forEach(change -> byChange.put(change, new LinkedHashSet<>()));
        for (RepartitionNodes candidate : candidates) {
            String change = nodes.findUpstream(
                    candidate.filter(), node -> keyChanges.contains(node) || valueChanges.contains(node));
            Set<RepartitionNodes> caused = change == null ? null : byChange.get(change);
            if (caused != null) {
                caused.add(candidate);
            }
        }
        Map<String, Set<RepartitionNodes>> byCause = new LinkedHashMap<>(byChange);
        for (String merge : merges) {
            // A merge takes the place of each change before it whose candidates are all behind it.
            Set<RepartitionNodes> all = new LinkedHashSet<>();
            byChange.forEach((change, caused) -> {
                if (nodes.withAncestors(merge).contains(change)
                        && caused.stream()
                                .allMatch(each ->
                                        nodes.withAncestors(each.filter()).contains(merge))) {
                    all.addAll(caused);
                    byCause.remove(change);
                }
            });
            byCause.put(merge, all);
        }
        return byCause;
    }

    private void replace(EditableGraph nodes, String cause, Set<RepartitionNodes> replaced) {
        List<SinkNode> sinks = replaced.stream()
                .map(each -> (SinkNode) nodes.node(each.sink()))
                .toList();
        Set<String> children = new LinkedHashSet<>();
        for (RepartitionNodes each : replaced) {
            String child = nodes.findUpstream(
                    each.filter(), node -> nodes.upstream(node).contains(cause));
            if (each.filter().equals(child)) {
                children.addAll(nodes.childrenOf(each.source()));
            } else if (child != null) {
                children.add(child);
            }
            remove(nodes, each, nodes.upstream(each.filter()).get(0));
        }
        RepartitionNodes first = replaced.iterator().next();
        RepartitionNodes merged = add(
                graph.repartitionNames(wantedNames.getOrDefault(first, first).topic()),
                cause,
                first(sinks, SinkNode::keySerde),
                first(sinks, SinkNode::valueSerde));
        nodes.moveBehind(cause, merged.names());
        children.forEach(child -> nodes.replaceParent(child, cause, merged.source()));
        // All joins of the changed keys have required a repartitioning.
        nodes.redirectJoins(cause, merged.source());
    }

    private static @Nullable Serde<?> first(List<SinkNode> sinks, Function<SinkNode, @Nullable Serde<?>> serde) {
        return sinks.stream().map(serde).filter(Objects::nonNull).findFirst().orElse(null);
    }
}
