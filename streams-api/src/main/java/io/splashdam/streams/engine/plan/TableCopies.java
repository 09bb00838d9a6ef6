package io.splashdam.streams.engine.plan;

import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.table.AggregateStore;
import io.splashdam.streams.engine.operator.table.TableRequirements;
import io.splashdam.streams.engine.operator.table.TableScan;
import io.splashdam.streams.engine.operator.table.TableSource;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.topology.EditableGraph;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Repartition;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;

/**
 * Gives later tasks their own copy of a table that is used before and behind a repartitioning (docs/internals/order.md#the-planner).
 *
 * <pre>
 *   accounts ─► table ══════════════════► copy
 *                 ▼                         ▼
 *   transfers ─► join ─► selectKey ══════► join
 * </pre>
 */
final class TableCopies {
    private TableCopies() {}

    /** The rows of the original, which fill a new copy. */
    private record Rows(TableView view) implements TableScan.Table {
        @Override
        public List<String> keyStores() {
            return view.stores();
        }
    }

    /** Returns true for the only writer of a table whose rows do not depend on the time of its task. */
    static boolean canCopy(ProcessorTopology topology, TopologyNode node) {
        if (!(node instanceof ProcessorNode writer) || !StreamSerdes.keepsTable(writer)) {
            return false;
        }
        String store = writer.stores().get(0);
        StoreShape shape = topology.storeSpec(store).orElseThrow().shape();
        Serde<?> keys = topology.storeSerdes(store).key();
        long writers = topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.nodes().stream())
                .filter(other -> other instanceof ProcessorNode user && user.mayWrite(writer.stores()))
                .count();
        return writers == 1
                && shape.kind() == StoreShape.Kind.KEY_VALUE
                && !shape.isExpiring()
                && (keys == null || Codecs.windowBytes(keys) == 0);
    }

    /** Lets some nodes get the changes and the rows of a table from a new copy. */
    static void insert(Draft draft, ProcessorNode writer, List<String> users) {
        ProcessorTopology topology = draft.topology();
        StoreSpec original = topology.storeSpec(writer.stores().get(0)).orElseThrow();
        String storedName = draft.unusedName(original.storedName() + SubTopology.COPY);
        String copy =
                original.name() + storedName.substring(original.storedName().length());
        StoreSerdes serdes = topology.storeSerdes(original.name());
        AggregateStore rows = new AggregateStore(original.name(), serdes.key(), serdes.value(), false);
        String reason = "later tasks need a copy of the store " + topology.storeLabel(original.name());
        Repartition exchange = new Repartition(storedName + "-repartition", 0, false, reason);
        draft.edit(builder -> builder.onBehalfOf(writer.name(), () -> {
            EditableGraph graph = builder.edit();
            String previous = lastUnaffectedChild(topology, graph, writer.name(), users);
            builder.addStore(copyOf(original, copy).withStoredName(storedName), serdes);
            builder.add(new ProcessorNode(copy, List.of(writer.name()), operator(rows), List.of(copy)));
            graph.moveBehind(previous, List.of(copy));
            String source =
                    builder.insertExchange(exchange, writer.name(), List.of(copy), serdes.key(), serdes.value());
            builder.useTableFirst(
                    new Rows(TableView.ofStore(rows)),
                    copy,
                    graph.upstream(source).get(0));
            for (String user : users) {
                graph.replaceParent(user, writer.name(), copy);
                if (graph.node(user) instanceof ProcessorNode node
                        && node.stores().contains(original.name())) {
                    List<String> stores = new ArrayList<>(node.stores());
                    stores.set(stores.indexOf(original.name()), copy);
                    graph.replace(new ProcessorNode(user, node.parents(), node.operator(), stores));
                    builder.join(user, node.parents().get(0), copy);
                }
            }
        }));
    }

    /**
     * Returns the node behind which the copy is written. The copy must have a row before its users get any result of that
     * row, but the earlier children of the table keep their turn.
     */
    private static String lastUnaffectedChild(
            ProcessorTopology topology, EditableGraph graph, String writer, List<String> users) {
        Set<String> affected = Reachable.from(
                users,
                node -> graph.node(node) instanceof SinkNode sink && !topology.isInserted(sink.topic())
                        ? Stream.empty()
                        : graph.upstream(node).stream());
        return graph.childrenOf(writer).stream()
                .takeWhile(child -> !affected.contains(child))
                .reduce(writer, (earlier, later) -> later);
    }

    private static StoreSpec copyOf(StoreSpec original, String name) {
        StoreSpec copy = new StoreSpec(name, original.layout(), true).withChangelogConfig(original.changelogConfig());
        return original.type() instanceof StoreType.BuiltIn type ? copy.withType(type) : copy;
    }

    static OperatorFactory operator(AggregateStore rows) {
        TableRequirements requirements = new TableRequirements();
        requirements.requireStore();
        requirements.requireOldValues();
        return TableSource.of(rows, requirements).as(OperatorKind.DERIVED_TABLE);
    }
}
