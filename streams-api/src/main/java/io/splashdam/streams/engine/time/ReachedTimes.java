package io.splashdam.streams.engine.time;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import java.util.List;
import java.util.stream.Stream;

/**
 * Selects the operators of a task whose time depends on more than the records so far. Their commits say how far they have come, and a replay
 * can stop them there (docs/internals/design/preview.md). Used by the task's thread, after it has created the operators.
 */
public record ReachedTimes(TaskClock clock, SubTopology subTopology, OrderPlan plan) {
    /** Commits the times that decide on results, and that no operator commits itself. With watermarks, only stores keep them. */
    public void keepIn(OperatorTimes kept, int task) {
        nodes().filter(node -> plan.inputHolds().hasTimedOutput(plan.vertex(subTopology.id()), node.name()))
                .filter(node -> storesOf(node).stream().noneMatch(kept::hasTime))
                .forEach(node ->
                        clock.of(node.name()).keepReached(kept, storesOf(node).getFirst()));
        for (IdleOperator operator : clock.idleOperators()) {
            nodes().filter(node -> node.name().equals(operator.node()))
                    .forEach(node -> operator.keepIn(kept, storesOf(node).getFirst(), task));
        }
    }

    public void limit(TimeLimits limits, int task) {
        nodes().forEach(node -> {
            if (limits.of(storesOf(node), task) instanceof TimeLimits.Limit limit) {
                clock.limit(node.name(), limit);
            }
        });
    }

    private Stream<ProcessorNode> nodes() {
        int id = subTopology.id();
        return subTopology.nodes().stream()
                .flatMap(node -> node instanceof ProcessorNode processor ? Stream.of(processor) : Stream.empty())
                .filter(node -> plan.isTimed(id) && !storesOf(node).isEmpty())
                .filter(node -> plan.inputHolds().waits(plan.vertex(id), node.name()))
                .filter(node -> clock.usesWatermarks()
                        || OperatorKind.TIMERS.is(node)
                        || (plan.waitMs(id) != 0 && plan.catchesUp(id, node)));
    }

    private List<String> storesOf(ProcessorNode node) {
        return subTopology.stores().stream()
                .filter(store -> node.stores().contains(store.name()))
                .map(StoreSpec::storedName)
                .toList();
    }
}
