package io.splashdam.streams.engine.metrics;

import io.splashdam.broker.console.LookReport;
import io.splashdam.broker.console.StepReason;
import org.jspecify.annotations.Nullable;

/**
 * Observes the records of one task while somebody looks into one of its steps (docs/internals/design/monitoring.md). It
 * is called for all nodes of the task, by the thread that runs the task. It must not block, throw an exception, or
 * change a record.
 */
public interface Probe {
    /** Gives access to a record. It is valid only during the call that receives it. */
    interface Observed {
        long timestampMs();

        /** Returns the {@link LookReport.Item#origin}. */
        String describeOrigin();

        /** Converts the record to text, which is slow. */
        LookReport.Item describe();
    }

    /** Called before a node processes a record. */
    void onEnter(String node, Observed record);

    /** Called once for each {@link #onEnter}, when the node and the nodes after it have returned. */
    void onExit(String node);

    /** Called before the children of a node receive a record. */
    void onForward(String node, Observed record);

    /** Called when a node counts a reason. {@code record} is null if the reason applies to the record that has entered. */
    void onReason(String node, StepReason reason, @Nullable Observed record);

    /** Called when a node has thrown an exception for the record that has entered. */
    void onFailure(String node, Exception failure);
}
