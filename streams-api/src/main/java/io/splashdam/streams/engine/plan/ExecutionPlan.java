package io.splashdam.streams.engine.plan;

import java.util.List;
import io.splashdam.streams.engine.topology.ProcessorTopology;


/**
 * Says how an application runs. Immutable.
 *
 * @param topology the graph that the tasks run, with everything that the planner has inserted
 * @param layout what has to be recorded before the plan is used
 * @param findings what the user should know, although the plan can run
 */
public record ExecutionPlan(
        Semantics semantics,
        ProcessorTopology topology,
        Layout layout,
        ExchangeMode exchange,
        TaskPlan tasks,
        List<String> findings) {
    /** Returns true for a repartition topic whose records reach their reader in any order, unless they stay in memory. */
    public boolean isUnordered(String topic) {
        return topology.isRepartition(topic) && (exchange != ExchangeMode.PACKED || !tasks.order().hasPositions(topic));
    }
}
