package io.splashdam.streams.engine.task;

import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.PassThrough;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.table.TableScan;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.topology.FillStep;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects a {@link FillStep} to the operators of a task. Owned by the task's thread. */
public final class TaskFill {
    private final TaskContext context;
    private final SubTopology subTopology;
    private final @Nullable StateStores stores;
    private boolean isFrozen;

    TaskFill(TaskContext context, SubTopology subTopology, @Nullable StateStores stores) {
        this.context = context;
        this.subTopology = subTopology;
        this.stores = stores;
    }

    /** While a task is frozen, a commit does not flush its unchanged tables, which would delete their expired rows. */
    public void setFrozen(boolean isOn) {
        isFrozen = isOn;
    }

    boolean isFrozen(String node) {
        StateStores opened = stores;
        return isFrozen
                && opened != null
                && subTopology.nodes().stream()
                        .flatMap(each ->
                                each instanceof ProcessorNode own && own.name().equals(node)
                                        ? own.stores().stream()
                                        : Stream.empty())
                        .allMatch(store -> opened.store(store).dirtyCount() == 0);
    }

    /** Returns true if the task gets the records of a topic through an inserted exchange. */
    public boolean isReceived(String topic) {
        return subTopology.receivedTopics().contains(topic);
    }

    /** Keeps the rows of a step on its path, until the returned action is run. */
    public Runnable isolate(FillStep step) {
        List<String> path = step.path().stream().map(TopologyNode::name).toList();
        List<Runnable> undo = step.kind() == FillStep.Kind.STREAM || step.kind() == FillStep.Kind.COMPARE
                ? List.of()
                : path.stream().map(node -> context.output(node).keepOnly(path)).toList();
        return () -> undo.forEach(Runnable::run);
    }

    /** Opens the table of a step. Its failures are attributed to the node before the path. */
    public TableScan scan(FillStep step, String position) {
        return new TableScan(contextOf(step), (TableScan.Table) step.table(), position);
    }

    /** Returns the codec of the keys that a {@link #scan} of a table with one store returns. */
    public Codec<?> keyCodec(FillStep step) {
        return contextOf(step).storeKeyCodec(step.table().keyStores().get(0));
    }

    private OperatorContext contextOf(FillStep step) {
        TableScan.Table table = (TableScan.Table) step.table();
        List<String> parents = receiver(step).parents();
        var reader = new ProcessorNode(
                parents.get(0), parents, PassThrough.factory(), table.view().stores());
        return context.of(reader, stores);
    }

    /** Returns the first node of the path that is not a source. */
    private static TopologyNode receiver(FillStep step) {
        return step.path().get(step.kind() == FillStep.Kind.COMPARE ? 1 : 0);
    }

    /** Passes a row of a {@link #scan} to the first node of the path. */
    public void forward(FillStep step, Row row) {
        TopologyNode first = receiver(step);
        context.output(first.parents().get(0))
                .process(step.kind() == FillStep.Kind.CLEAR ? row.withValue(null) : row, first.name());
    }
}
