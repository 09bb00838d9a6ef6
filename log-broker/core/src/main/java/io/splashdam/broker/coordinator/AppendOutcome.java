package io.splashdam.broker.coordinator;

import io.splashdam.broker.cluster.ErrorCode;

/** Describes the result of appending a batch to an internal topic. */
public sealed interface AppendOutcome {
    /** The batch is committed: all in-sync replicas have it, and it is as durable as the topic's settings require. */
    record Committed() implements AppendOutcome {}

    /** The append failed, or it is unknown whether the batch is in the log. The shard must be reloaded from the log. */
    record Failed(ErrorCode error) implements AppendOutcome {}

    /**
     * An atomic write was rejected as a whole. No log contains any part of it, and the shard's other state remains
     * valid.
     */
    record Rejected(ErrorCode error) implements AppendOutcome {}

    /** The only instance of {@link Committed} that is needed. */
    AppendOutcome COMMITTED = new Committed();
}
