package io.splashdam.streams.engine.plan;

/** Specifies the guarantee for results after a failure (setting {@code processing.guarantee}, as in Kafka Streams). */
public enum ProcessingGuarantee {
    /** Outputs, changelogs and input offsets are committed in one transaction, so every record counts exactly once. */
    EXACTLY_ONCE,

    /**
     * Outputs and changelogs are written before the offsets, so the records since the last commit may count twice after
     * a failure.
     */
    AT_LEAST_ONCE
}
