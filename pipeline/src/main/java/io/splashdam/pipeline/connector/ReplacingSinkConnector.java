package io.splashdam.pipeline.connector;

import io.splashdam.broker.cluster.TopicPartition;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Describes a target that can belong to a pipeline, so that a recalculation replaces its results. Immutable. Unless a method
 * says otherwise, its failures are those of {@link #open}.
 */
public interface ReplacingSinkConnector extends SinkConnector {
    /** Returns what a recalculation can do with the target, and changes nothing. */
    Replacement replacement(Replacement.Request request) throws IOException;

    /**
     * Opens a sink that receives the topics from their beginning. Called only after {@link Replacement.Kind#OWN}.
     *
     * @param withdrawn the offsets whose records the sink does not get. Only a {@link RewindableSinkConnector} needs them
     */
    ReplacingSink openReplacement(
            Context context, Replacement.Request request, Map<TopicPartition, OffsetRanges> withdrawn)
            throws IOException;

    /**
     * Returns the id of the log that {@link #setOwner} has recorded for a pipeline, and changes nothing. The result is absent if
     * the target is missing or empty. A pipeline with another log is refused. Called at each start, so it has to be fast.
     *
     * @param pipeline the id of the pipeline. The {@linkplain Context#id ids} of its sinks begin with it and a hyphen
     */
    Optional<String> owner(String pipeline) throws IOException;

    /**
     * Records in the target that the results of a pipeline come from a log. If another log was recorded, its open sinks must
     * not write any more. Called each time before a pipeline opens the sink.
     *
     * @param log a text of at most 36 characters
     */
    void setOwner(String pipeline, String log) throws IOException;

    /**
     * Returns true if the target has been removed since the sink was last opened, and the sink would not write the earlier records
     * again by itself. Called at each start of a sink that has written records, so it has to be fast.
     *
     * @param id the {@linkplain Context#id id} of the sink
     */
    default boolean isTargetRemoved(String id) {
        return false;
    }

    /** Lets the sink continue without its earlier records, so that {@link #isTargetRemoved} returns false. Called by the command {@code accept}. */
    default void acceptRemovedTarget(String id) throws IOException {}

    /** Collects new results, while readers of the target see the old ones. Used by one thread only. */
    interface ReplacingSink extends Sink {
        /**
         * Lets the records of all calls of {@link #write} take the place of the old results, atomically if the target supports it.
         * Until then, these records need not be durable. The sink is closed afterwards. After a failure or a crash, even one after
         * this call, the whole replacement is repeated.
         *
         * @param nextOffsets the offsets to continue from, for all partitions
         */
        void publish(Map<TopicPartition, Long> nextOffsets) throws IOException;
    }
}
