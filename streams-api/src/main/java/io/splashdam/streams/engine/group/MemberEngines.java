package io.splashdam.streams.engine.group;

import io.splashdam.streams.engine.commit.BypassCheck;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.runtime.TaskEngine;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Creates the two kinds of engines that a member of a group can have (docs/internals/design/exchange.md#one-instance-bypasses-its-topics).
 *
 * @param bypass the plan for a member that has all tasks; null if it has to use the repartition topics too
 */
public record MemberEngines(
        TaskPlan shared, @Nullable TaskPlan bypass, Function<TaskPlan, TaskEngine> factory, BypassCheck check) {
    boolean mayBypass() {
        return bypass != null;
    }

    TaskEngine create(boolean isBypassing) {
        return factory.apply(isBypassing && bypass != null ? bypass : shared);
    }
}
