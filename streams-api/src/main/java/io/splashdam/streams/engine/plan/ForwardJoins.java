package io.splashdam.streams.engine.plan;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.RowPartitioner;
import io.splashdam.streams.engine.operator.foreignkey.ForeignKeyJoin;
import io.splashdam.streams.engine.operator.foreignkey.ForeignKeyNodes;
import io.splashdam.streams.engine.operator.foreignkey.ForeignTableJoin;
import io.splashdam.streams.engine.operator.foreignkey.ResultJoin;
import io.splashdam.streams.engine.operator.foreignkey.ResultMessage;
import io.splashdam.streams.engine.operator.foreignkey.RowSender;
import io.splashdam.streams.engine.operator.foreignkey.SubscriptionJoin;
import io.splashdam.streams.engine.operator.table.AggregateStore;
import io.splashdam.streams.engine.operator.table.TableView;
import io.splashdam.streams.engine.processor.ProcessorWrapping.Wrapped;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.topology.EditableGraph;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.OperatorSpec;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.Repartition;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyBuilder;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.List;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Moves the results of a foreign-key join from the tasks of its left table to new tasks, so that no records come back
 * (docs/internals/order.md#the-planner).
 *
 * <pre>
 *   left ─► send ═╦═ subscriptions ═► answer, change ═ responses ═╦═► resolve ─► result
 *                 ╚═══════════════════ rows ══════════════════════╝
 * </pre>
 *
 * @param subscriptions the store after which the further stores are named
 */
record ForwardJoins(TopologyBuilder builder, ForeignKeyNodes nodes, StoreSpec subscriptions) {
    private static final String FORWARD = "forward";

    static void apply(Draft draft) {
        for (SubTopology subTopology : draft.topology().subTopologies()) {
            for (TopologyNode node : subTopology.nodes()) {
                if (node instanceof ProcessorNode last && unwrapped(last) instanceof ForeignKeyNodes nodes) {
                    apply(draft, nodes, last.name());
                }
            }
        }
    }

    /** Returns true for a sink of this pass. Its keys stay in the partitions of the left table. */
    static boolean isOwn(SinkNode sink) {
        return sink.valueSerde() instanceof ResultMessage.MessageSerde;
    }

    private static OperatorSpec unwrapped(ProcessorNode node) {
        return node.operator() instanceof Wrapped wrapped ? wrapped.plain() : node.operator();
    }

    private static void apply(Draft draft, ForeignKeyNodes nodes, String resolve) {
        StoreSpec store = draft.topology().storeSpec(nodes.join().store()).orElseThrow();
        String entry = "join." + store.storedName();
        if (draft.layout().get(entry).equals(FORWARD)
                || (draft.mayRewrite()
                        && mayCopyLeft(draft, nodes)
                        && !draft.catalog().stores().contains(store.storedName()))) {
            draft.record(entry, FORWARD);
            draft.edit(builder ->
                    builder.onBehalfOf(resolve, () -> new ForwardJoins(builder, nodes, store).rewrite(resolve)));
        }
    }

    /** Kafka's layout only serializes computed values, so their serde may read another type. It cannot join windows. */
    private static boolean mayCopyLeft(Draft draft, ForeignKeyNodes nodes) {
        Serde<?> byDefault = draft.semantics().serdes().value();
        return nodes.left().isStored()
                || nodes.join().valueSerde() != null
                || nodes.hasWindows()
                || nodes.hasLeftWindows()
                || byDefault == null
                || Codecs.readsOwnType(byDefault);
    }

    private void rewrite(String resolve) {
        EditableGraph graph = builder.edit();
        ForeignKeyJoin join = nodes.join();
        TableView right = nodes.hasWindows() ? copyRightTable() : nodes.right();
        String responses = graph.upstream(resolve).get(0);
        graph.replace(sink(graph.upstream(responses).get(0), join.responseTopic(), nodes.answer(), nodes.change()));
        graph.replace(source(responses, join.responseTopic()));

        // As an inserted exchange, it adds no depth: the copy has a change as early as the left table.
        String topic = topic("left");
        String rowSink = topic + "-sink";
        String rowSource = topic + "-source";
        String reason = builder.label(resolve) + " computes its results in tasks of its own";
        builder.addRepartition(new Repartition(topic, 0, false, reason))
                .add(sink(rowSink, topic, nodes.send()))
                .add(source(rowSource, topic));
        graph.moveBehind(nodes.send(), List.of(rowSink, rowSource));
        graph.replace(new ProcessorNode(
                resolve, List.of(rowSource, responses), ((ProcessorNode) graph.node(resolve)).operator(), List.of()));
        graph.setJoin(resolve, responses, rowSource, nodes.send());

        String rows = addStore("left", ValueLayout.TIMESTAMPED, new StoreSerdes(join.keySerde(), join.valueSerde()));
        String versions = addStore("versions", ValueLayout.PLAIN, new StoreSerdes(join.keySerde(), Serdes.ByteArray()));
        builder.extendTableUses(nodes.send(), rowSink, List.of(rows, versions));

        OperatorFactory result = context -> new ResultJoin(context, join, rows, versions);
        OperatorFactory sender = context -> new RowSender(context, join, rowSink);
        replace(nodes.send(), sender.as(OperatorKind.FOREIGN_KEY_JOIN), List.of());
        replace(nodes.answer(), SubscriptionJoin.of(join, right, true).as(OperatorKind.TABLE_JOIN), right.stores());
        replace(
                nodes.change(),
                ForeignTableJoin.of(join, true).as(OperatorKind.FOREIGN_KEY_JOIN),
                List.of(join.store()));
        replace(resolve, result.as(OperatorKind.FOREIGN_KEY_JOIN), List.of(rows, versions));
    }

    private String topic(String role) {
        return subscriptions.storedName() + SubTopology.PLANNED + role + "-repartition";
    }

    private SourceNode source(String name, String topic) {
        return new SourceNode(name, List.of(topic), nodes.join().keySerde(), ResultMessage.MessageSerde.INSTANCE, null);
    }

    private SinkNode sink(String name, String topic, String... parents) {
        return new SinkNode(
                name,
                List.of(parents),
                topic,
                nodes.join().keySerde(),
                ResultMessage.MessageSerde.INSTANCE,
                ForeignKeyNodes.TO_LEFT_ROW,
                null);
    }

    /** Windows expire, but a left row may refer to them at any time. The copy is partitioned like the subscriptions. */
    private TableView copyRightTable() {
        EditableGraph graph = builder.edit();
        StoreSerdes serdes =
                new StoreSerdes(nodes.join().foreignKeySerde(), nodes.join().foreignValueSerde());
        String copy = addStore("right", ValueLayout.TIMESTAMPED, serdes);
        String table = graph.upstream(nodes.change()).get(0);
        String receive = graph.upstream(nodes.answer()).get(0);
        AggregateStore rows = new AggregateStore(copy, serdes.key(), serdes.value(), false);
        builder.add(new ProcessorNode(copy, List.of(table), TableCopies.operator(rows), List.of(copy)));
        graph.moveBehind(receive, List.of(copy));
        graph.replaceParent(nodes.change(), table, copy);
        graph.setJoin(nodes.answer(), graph.upstream(receive).get(0), copy);

        String reason = builder.label(nodes.answer()) + " needs the windows of its right table after they have expired";
        String source = builder.insertExchange(
                new Repartition(topic("right"), 0, false, reason), table, List.of(copy), serdes.key(), serdes.value());
        if (graph.node(graph.childrenOf(nodes.send()).get(0)) instanceof SinkNode asking
                && asking.partitioner() instanceof RowPartitioner chosen) {
            graph.replace(((SinkNode) graph.node(graph.upstream(source).get(0))).withPartitioner(chosen));
        }
        return TableView.ofStore(rows);
    }

    private String addStore(String role, ValueLayout layout, StoreSerdes serdes) {
        String suffix = SubTopology.PLANNED + role;
        StoreSpec store = new StoreSpec(subscriptions.name() + suffix, layout, true);
        builder.addStore(store.withStoredName(subscriptions.storedName() + suffix), serdes);
        return store.name();
    }

    private void replace(String name, OperatorFactory operator, List<String> stores) {
        ProcessorNode old = (ProcessorNode) builder.edit().node(name);
        Wrapped wrapped =
                old.operator() instanceof Wrapped by ? new Wrapped(operator, by.wrapper(), by.stores()) : null;
        builder.edit().replace(new ProcessorNode(name, old.parents(), wrapped == null ? operator : wrapped, stores));
        if (wrapped != null) {
            wrapped.stores().forEach(store -> builder.connect(name, store.name()));
        }
    }
}
