package io.splashdam.pipeline.connector;

import java.util.Map;

/**
 * Thrown by {@link Sink#write} when the target can never accept some of the records. None of the rejected records was
 * written.
 */
public final class RejectedRecords extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Map<SinkRecord, String> reasons;

    /**
     * Creates the exception.
     *
     * @param reasons one line for each rejected record. The map compares the records by identity, and they are the
     *     instances that were passed to {@link Sink#write}
     */
    public RejectedRecords(Map<SinkRecord, String> reasons) {
        super(reasons.size() + " records rejected");
        this.reasons = reasons;
    }

    /** Returns the reason for each rejected record, in one line. */
    public Map<SinkRecord, String> reasons() {
        return reasons;
    }
}
