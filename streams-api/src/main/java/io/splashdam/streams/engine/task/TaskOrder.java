package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.time.OrderPlan;
import io.splashdam.streams.engine.time.Sequencer;
import java.util.function.LongPredicate;

/**
 * Says how a task keeps the order of its pipeline.
 *
 * @param sequencer is shared by all tasks that exchange records in memory
 * @param isFuture returns true for a timestamp that must not advance the time
 */
public record TaskOrder(OrderPlan plan, Sequencer sequencer, LongPredicate isFuture) {
    /** Returns the order of a task that takes its records as they come. */
    public static TaskOrder none() {
        return new TaskOrder(OrderPlan.ARRIVAL, new Sequencer(), any -> false);
    }
}
