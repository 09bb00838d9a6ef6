package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Origin;
import io.splashdam.streams.engine.operator.RecordIds;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.topology.CallStore;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Finds the nodes from which records reach an asynchronous call, and gives their rows {@link RecordIds}. Immutable. */
final class CallPaths {
    private final Map<String, TopologyNode> nodes = new HashMap<>();

    /** The edges between these nodes. Their numbers do not depend on the exchange or the partitions. */
    private final List<Edge> edges = new ArrayList<>();

    private record Edge(String parent, String child) {}

    CallPaths(ProcessorTopology topology) {
        List<TopologyNode> all = topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.nodes().stream())
                .toList();
        new Upstream(topology)
                .of(all.stream().filter(CallStore::isCall).toList())
                .forEach(node -> nodes.put(node.name(), node));
        all.stream()
                .filter(node -> contains(node.name()))
                .forEach(node -> node.parents().forEach(parent -> edges.add(new Edge(parent, node.name()))));
    }

    boolean contains(String node) {
        return nodes.containsKey(node);
    }

    /** Returns what gives the rows on an edge their ids, in one task. Null if the edge leads to no call. */
    @Nullable
    UnaryOperator<Row> ids(String parent, TopologyNode child) {
        TopologyNode from = nodes.get(parent);
        if (from == null || !contains(child.name())) {
            return null;
        }
        boolean isFork =
                edges.stream().filter(edge -> edge.parent.equals(parent)).count() > 1;
        UnaryOperator<Row> ids = derivesFromOneRecord(from)
                ? new Numbering(
                        edges.indexOf(new Edge(parent, child.name())),
                        isFork || CallStore.isCall(from),
                        from instanceof SourceNode)
                : row -> withId(row, null);
        if (!(child instanceof SinkNode)) {
            return ids;
        }
        return row -> {
            Row identified = ids.apply(row);
            return identified.withHeaders(RecordIds.headersWithId(identified));
        };
    }

    /** Which aggregate or pair a record causes depends on other records, and can be another one after a reset. */
    private static boolean derivesFromOneRecord(TopologyNode node) {
        return !(node instanceof ProcessorNode processor)
                || processor.stores().isEmpty()
                || processor.operator().isCustom()
                || processor.operator().isTableSource()
                || processor.operator().joinsWithTable()
                || processor.operator().kind() == OperatorKind.DELAY;
    }

    private static Row withId(Row row, @Nullable String id) {
        Origin origin = row.origin();
        return origin == null ? row : row.withOrigin(origin.withId(id));
    }

    /** Counts the results of each row. Each edge creates a new origin, so that an origin stands for one row of the parent. */
    private static final class Numbering implements UnaryOperator<Row> {
        private final int edge;
        private final boolean marksFirst;
        private final boolean isOriginReused;
        private @Nullable Origin last;
        private int index;

        /** @param marksFirst false if the first result keeps the id, because no other call gets a row with that id */
        Numbering(int edge, boolean marksFirst, boolean isOriginReused) {
            this.edge = edge;
            this.marksFirst = marksFirst;
            this.isOriginReused = isOriginReused;
        }

        @Override
        public Row apply(Row row) {
            Origin origin = row.origin();
            String id = origin == null ? null : origin.id();
            if (id == null) {
                return row;
            }
            index = !isOriginReused && Objects.equals(origin, last) ? index + 1 : 0;
            last = origin;
            return withId(row, index > 0 || marksFirst ? RecordIds.derive(id, edge, index) : id);
        }
    }
}
