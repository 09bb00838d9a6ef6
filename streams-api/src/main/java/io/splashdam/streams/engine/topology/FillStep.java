package io.splashdam.streams.engine.topology;

import io.splashdam.streams.engine.graph.Reachable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes one pass over the rows of a table, which each task of a sub-topology makes once
 * (docs/internals/design/topology-changes.md).
 *
 * @param stores the stores that the rows are meant for
 * @param path the nodes that the rows pass. Other children of these nodes get nothing
 */
public record FillStep(
        Kind kind, List<String> stores, SubTopology subTopology, List<TopologyNode> path, TableUse.Table table) {
    /** Says where the rows come from, and where they go. */
    public enum Kind {
        /** Deletes the outdated rows of a store that is about to be filled from its input. */
        CLEAR,
        /** Writes the rows in the local files of a store to its new changelog. */
        COPY,
        /** Passes the records of an input, up to the committed offset, to a store. */
        INPUT,
        /** Passes the rows of a table to a store of the same task. */
        STORE,
        /** Passes the rows of a table to a repartitioning, and so to all operators behind it. */
        REPARTITION,
        /** Passes the rows of a table to {@code toStream}, and so to all operators behind it. */
        STREAM,
        /**
         * Deletes the rows of a table whose keys its compacted input no longer has
         * (docs/internals/design/retention.md). All later operators get the deletions.
         */
        COMPARE
    }

    /**
     * Returns all steps that a topology may need, in the order in which they must run. Stores of the same task come first,
     * because later steps read them. The other steps run downstream first, because their results continue as ordinary
     * changes, and an operator must have the rows of its table before their changes.
     */
    public static List<FillStep> of(ProcessorTopology topology) {
        Map<List<String>, List<TableUse>> byPath = topology.tableUses().stream()
                .filter(use -> use.store().isEmpty() || topology.storeNames().contains(use.store()))
                .collect(Collectors.groupingBy(TableUse::path, LinkedHashMap::new, Collectors.toList()));
        List<FillStep> steps = new ArrayList<>();
        Deque<FillStep> forwarding = new ArrayDeque<>();
        for (List<TableUse> uses : byPath.values()) {
            topology.subTopologies().stream()
                    .flatMap(subTopology -> of(topology, subTopology, uses))
                    .forEach(step -> {
                        if (step.kind == Kind.REPARTITION || step.kind == Kind.STREAM) {
                            forwarding.addFirst(step);
                        } else {
                            steps.add(step);
                        }
                    });
        }
        steps.addAll(forwarding);
        return steps;
    }

    /** Returns a step of the kind {@link Kind#COMPARE} for each stored table whose rows all come from one input, with unchanged keys. */
    public static List<FillStep> comparisons(ProcessorTopology topology) {
        Map<String, FillStep> byTable = new LinkedHashMap<>();
        for (TableUse use : topology.tableUses()) {
            List<String> stores = use.table().keyStores();
            for (SubTopology subTopology : topology.subTopologies()) {
                List<TopologyNode> table = nodes(subTopology, use.path().subList(0, 1));
                if (!table.isEmpty()
                        && isTableSource(table.get(0))
                        && stores.equals(List.of(use.store()))
                        && topology.storeNames().contains(use.store())
                        && isOnlyOfInput(topology, subTopology, table.get(0), use.store())) {
                    List<TopologyNode> path =
                            List.of(nodes(subTopology, table.get(0).parents()).get(0), table.get(0));
                    byTable.putIfAbsent(
                            use.store(), new FillStep(Kind.COMPARE, stores, subTopology, path, use.table()));
                }
            }
        }
        return List.copyOf(byTable.values());
    }

    /** A processor of the application may write any row to the stores that it is connected to. */
    private static boolean isOnlyOfInput(
            ProcessorTopology topology, SubTopology subTopology, TopologyNode table, String store) {
        List<TopologyNode> parents = nodes(subTopology, table.parents());
        return parents.size() == 1
                && isOfOneInput(topology, parents.get(0))
                && subTopology.nodes().stream()
                        .noneMatch(node -> node instanceof ProcessorNode user
                                && user.operator().isCustom()
                                && user.stores().contains(store));
    }

    private static boolean isOfOneInput(ProcessorTopology topology, TopologyNode node) {
        return node instanceof SourceNode source
                && source.asDeclared().topics().size() == 1
                && !topology.isRepartition(source.asDeclared().topics().get(0));
    }

    private static Stream<FillStep> of(ProcessorTopology topology, SubTopology subTopology, List<TableUse> uses) {
        TableUse use = uses.get(0);
        List<TopologyNode> path = nodes(subTopology, use.path());
        if (path.isEmpty()) {
            return Stream.empty();
        }
        List<String> stores = uses.stream().map(TableUse::store).toList();
        Function<Kind, FillStep> step = kind -> new FillStep(kind, stores, subTopology, path, use.table());
        if (use.store().isEmpty() || path.getLast() instanceof SinkNode) {
            return Stream.of(step.apply(use.store().isEmpty() ? Kind.STREAM : Kind.REPARTITION));
        }
        if (!isTableSource(path.get(0)) && !use.table().keyStores().isEmpty()) {
            return Stream.of(step.apply(Kind.STORE));
        }
        // The table is read from a stream, or mapped from such a table without a store.
        List<TopologyNode> fromInput = nodes(subTopology, Reachable.from(use.path(), subTopology::parentsOf));
        boolean isOfInput = isOfOneInput(topology, fromInput.get(0))
                && fromInput.stream().filter(FillStep::isTableSource).toList().equals(fromInput.subList(1, 2))
                && fromInput.stream()
                        .allMatch(node -> !(node instanceof ProcessorNode own) || stores.containsAll(own.stores()));
        return isOfInput
                ? Stream.of(
                        step.apply(Kind.CLEAR),
                        step.apply(Kind.COPY),
                        new FillStep(Kind.INPUT, stores, subTopology, fromInput, use.table()))
                : Stream.empty();
    }

    private static List<TopologyNode> nodes(SubTopology subTopology, Collection<String> names) {
        return subTopology.nodes().stream()
                .filter(node -> names.contains(node.name()))
                .toList();
    }

    private static boolean isTableSource(TopologyNode node) {
        return node instanceof ProcessorNode processor && processor.operator().isTableSource();
    }

    /** Returns the topic that a step of the kind {@link Kind#INPUT} or {@link Kind#COMPARE} reads. */
    public String input() {
        return ((SourceNode) path.get(0)).asDeclared().topics().get(0);
    }

    public TopologyNode last() {
        return path.getLast();
    }
}
