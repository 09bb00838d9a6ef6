package io.splashdam.streams.engine.group;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.runtime.TaskEngine;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Creates the two kinds of engines that a member of a group can have (docs/internals/design/exchange.md#one-instance-bypasses-its-topics).
 *
 * @param bypass the plan for a member that has all tasks; null if it has to use the repartition topics too
 * @param repartitions the partitions of all repartition topics
 */
public record MemberEngines(
        TaskPlan shared,
        @Nullable TaskPlan bypass,
        Function<TaskPlan, TaskEngine> factory,
        Set<TopicPartition> repartitions,
        LogClient logClient) {
    boolean mayBypass() {
        return bypass != null;
    }

    TaskEngine create(boolean isBypassing) {
        return factory.apply(isBypassing && bypass != null ? bypass : shared);
    }

    /** Returns true if the repartition topics have nothing behind these offsets, not even in an open transaction. */
    boolean areDrained(ToLongFunction<TopicPartition> offsets) {
        return logClient.logEndOffsets(repartitions).entrySet().stream()
                .allMatch(end -> end.getValue() == 0 || end.getValue() == offsets.applyAsLong(end.getKey()));
    }
}
