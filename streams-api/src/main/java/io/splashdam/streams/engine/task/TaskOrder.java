package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.WaitingRecords;
import io.splashdam.streams.engine.order.Sequencer;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.source.Snapshot;
import io.splashdam.streams.engine.topology.Profile;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Says how a task keeps the order of its pipeline.
 *
 * @param waiting is shared by all tasks that exchange records in memory
 * @param isFuture returns true for a timestamp that must not advance the time
 * @param latestSnapshot returns the snapshot that the thread has last found in its input, or null
 */
public record TaskOrder(
        OrderPlan plan, WaitingRecords waiting, LongPredicate isFuture, Supplier<@Nullable Snapshot> latestSnapshot) {
    public Sequencer sequencer() {
        return waiting.sequencer();
    }

    /** Returns true if the settings of an application or a test driver have {@code processing.order=time}. */
    public static boolean isByTime(Map<String, ?> settings) {
        Object given = settings.get("processing.order");
        return given == null
                ? !Profile.isKafkaStreams()
                : given.toString().trim().equals("time");
    }

    /** Returns the order of a task that takes its records as they come. */
    public static TaskOrder none() {
        return new TaskOrder(OrderPlan.ARRIVAL, new WaitingRecords(false), any -> false, () -> null);
    }
}
