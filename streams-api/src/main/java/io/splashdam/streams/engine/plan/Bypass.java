package io.splashdam.streams.engine.plan;

import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Plans how a member of a group passes the records of a packed exchange in memory while it has all tasks
 * (docs/internals/design/exchange.md#one-instance-bypasses-its-topics).
 */
public final class Bypass {
    private Bypass() {}

    /**
     * Returns the same tasks, connected in memory. Empty if the program could tell the difference, or if nothing is gained.
     *
     * @param partitionCount returns the number of partitions of a source topic of any application
     */
    public static Optional<TaskPlan> of(ExecutionPlan plan, ToIntFunction<String> partitionCount) {
        return order(plan).map(order -> plan.tasks().inMemory(plan.topology(), order, partitionCount));
    }

    static boolean isPossible(ExecutionPlan plan) {
        return order(plan).isPresent();
    }

    private static Optional<OrderPlan> order(ExecutionPlan plan) {
        ProcessorTopology topology = plan.topology();
        OrderPlan shared = plan.tasks().order();
        if (!isWanted(plan)
                || !shared.isExact()
                || !TaskPlan.hasConnectedStages(topology)
                || topology.subTopologies().stream().anyMatch(subTopology -> needsTopics(topology, subTopology))) {
            return Optional.empty();
        }
        OrderPlan order = shared.inMemory();
        // A record whose results have to wait for each other may cause only so many of them.
        boolean hasLimit = topology.repartitions().stream().anyMatch(each -> order.isQueued(each.topic()));
        return order.isExact() && !hasLimit ? Optional.of(order) : Optional.empty();
    }

    private static boolean isWanted(ExecutionPlan plan) {
        Semantics semantics = plan.semantics();
        return plan.exchange() == ExchangeMode.PACKED
                && semantics.threads().mayBypass()
                && semantics.guarantee() == ProcessingGuarantee.EXACTLY_ONCE
                && semantics.keepsOrder(ExchangeMode.PACKED, plan.topology());
    }

    /**
     * Stored calls, and stores without a changelog, depend on which tasks commit together. A processor can read the offsets of
     * repartitioned records.
     */
    private static boolean needsTopics(ProcessorTopology topology, SubTopology subTopology) {
        boolean isRepartitioned = subTopology.sources().stream()
                .flatMap(source -> source.topics().stream())
                .anyMatch(topology::isRepartition);
        return !subTopology.stores().stream().allMatch(StoreSpec::isLogged)
                || subTopology.nodes().stream()
                        .anyMatch(node -> OperatorKind.ASYNC.is(node)
                                || (isRepartitioned
                                        && (OperatorKind.PROCESSOR.is(node)
                                                || OperatorKind.TABLE_TRANSFORMER.is(node))));
    }
}
