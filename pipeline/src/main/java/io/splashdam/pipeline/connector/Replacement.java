package io.splashdam.pipeline.connector;

import java.util.List;
import java.util.Map;

/**
 * Says what a recalculation can do with the target of a sink. Immutable.
 *
 * @param text says what would happen, or why it cannot and what the user can do, without a final period
 */
public record Replacement(Kind kind, String text) {
    /** Distinguishes the targets. */
    public enum Kind {
        /** The target belongs to the pipeline or does not exist yet, and the sink can replace all that it has written. */
        OWN,
        /** The target belongs to someone else, but has nothing that the new results would repeat or contradict. */
        EMPTY,
        /** The target keeps what it has. It receives the results again only if the user allows that. */
        FOREIGN,
        /** The target cannot receive the results again. */
        IMPOSSIBLE
    }

    /**
     * Describes the sink whose results are replaced.
     *
     * @param id the {@linkplain SinkConnector.Context#id id} of the sink
     * @param formerIds the ids of the sinks that have been renamed or removed from the same pipeline. What they have written
     *     to this target is replaced too
     * @param topics the topics that the sink reads
     * @param fieldTypes the fields of the new values in their order; empty if their class is unknown
     */
    public record Request(String id, List<String> formerIds, List<String> topics, Map<String, FieldType> fieldTypes) {}
}
