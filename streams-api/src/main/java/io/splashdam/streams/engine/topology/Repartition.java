package io.splashdam.streams.engine.topology;

import io.splashdam.streams.errors.TopologyException;

/**
 * Describes a repartition topic, which connects two sub-topologies.
 *
 * @param topic name of the topic without the application id
 * @param partitions number of partitions as configured by the user, or 0 to use that of the input
 * @param hasChangeValues true if each value contains the old and the new value of a table's row
 * @param reason tells the user why the planner has inserted it; empty if it is a part of the program
 */
public record Repartition(String topic, int partitions, boolean hasChangeValues, String reason) {
    /** Creates a repartition topic that is a part of the program. */
    public Repartition(String topic, int partitions, boolean hasChangeValues) {
        this(topic, partitions, hasChangeValues, "");
    }

    /** Checks that the number of partitions is not negative. */
    public Repartition {
        if (partitions < 0) {
            throw new TopologyException("repartition topic " + topic + " is configured with " + partitions
                    + " partitions; expected at least 1, or 0 for as many as its input has");
        }
    }

    /** Returns true if the planner has inserted it. Results must not depend on that. */
    public boolean isInserted() {
        return !reason.isEmpty();
    }
}
