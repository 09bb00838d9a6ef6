package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.topology.SubTopology;
import java.util.Collection;

/**
 * Describes what a start does with a store or a repartition topic.
 *
 * @param name the name in the topology, or the stored name if the topology no longer has it
 * @param label how messages name it, for example {@code store counts of count (Pages.java:30)}
 * @param problem why results can become wrong, as the end of a sentence that begins with the label; or empty
 * @param confirmation the entry of {@code state.changes.allow} that confirms the problem; empty if none can
 */
public record StateChange(String name, String label, Outcome outcome, String problem, String confirmation) {
    /** Lets the confirmation for a foreign-key join cover the stores that the planner has added to it. */
    public StateChange {
        confirmation = confirmation.replaceFirst(SubTopology.PLANNED + "[a-z]+$", "");
    }

    /** Lists what can happen to state. */
    public enum Outcome {
        /** It is used as before. */
        KEPT,
        /** It starts empty. */
        NEW,
        /** It gets the rows that its table or its input topic already has. */
        FILLED,
        /** It has data that was written for something else. */
        CHANGED,
        /** It is no longer used. Its topic is not deleted. */
        GIVEN_UP
    }

    /** Returns true if there is a problem that these entries of {@code state.changes.allow} do not confirm. */
    boolean isConflict(Collection<String> allowed) {
        return !problem.isEmpty() && !allowed.contains(confirmation);
    }
}
