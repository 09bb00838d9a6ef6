package io.splashdam.broker.producer;

import io.splashdam.broker.cluster.ErrorCode;

/** Describes the result of checking whether a batch may be appended after the previous batches of its producer. */
public sealed interface SequenceCheck {
    /** The batch may be appended. */
    record InSequence() implements SequenceCheck {}

    /**
     * The batch is already in the log. Nothing is appended, and the client gets the same response as the first time.
     */
    record Duplicate(long baseOffset, long lastOffset, long timestampMs) implements SequenceCheck {}

    /** The batch must not be appended. */
    record Rejected(ErrorCode error, String message) implements SequenceCheck {}

    /** The only instance of {@link InSequence} that is needed. */
    SequenceCheck IN_SEQUENCE = new InSequence();
}
