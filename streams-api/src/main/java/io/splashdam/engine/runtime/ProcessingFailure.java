package io.splashdam.engine.runtime;

import io.splashdam.engine.operator.OperatorFailure;
import io.splashdam.streams.errors.StreamsException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the user's code or an operator has thrown an exception, so that the application stops. Nothing that was
 * processed since the last commit is written.
 */
public final class ProcessingFailure extends StreamsException {
    private static final long serialVersionUID = 1L;

    private ProcessingFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    static ProcessingFailure during(SourceBatch batch, OperatorFailure failure) {
        if (failure.record() != null) {
            return ofRecord(failure);
        }
        String where = failure.origin() == OperatorFailure.NO_ORIGIN
                ? "offsets " + batch.baseOffset() + " to " + (batch.nextOffset() - 1)
                : "offset " + (batch.baseOffset() + failure.origin());
        return new ProcessingFailure(
                "Topic " + batch.partition().topic() + ", partition "
                        + batch.partition().partition() + ", " + where + ", operator " + failure.operator() + ": "
                        + failure.getCause() + hint(failure.getCause()),
                failure.getCause());
    }

    /** Returns the failure of a record that had been held back and was forwarded later. */
    static ProcessingFailure ofRecord(OperatorFailure failure) {
        String record = failure.record() == null ? "A record without an offset" : failure.record();
        return new ProcessingFailure(
                record + ", operator " + failure.operator() + ": " + failure.getCause() + hint(failure.getCause()),
                failure.getCause());
    }

    static ProcessingFailure duringCommit(OperatorFailure failure) {
        if (failure.record() != null) {
            return ofRecord(failure);
        }
        return new ProcessingFailure(
                "While forwarding the changes of a commit, operator " + failure.operator() + ": " + failure.getCause()
                        + hint(failure.getCause()),
                failure.getCause());
    }

    static ProcessingFailure duringPunctuation(OperatorFailure failure) {
        if (failure.record() != null) {
            return ofRecord(failure);
        }
        return new ProcessingFailure(
                "In a punctuation, operator " + failure.operator() + ": " + failure.getCause()
                        + hint(failure.getCause()),
                failure.getCause());
    }

    private static String hint(@Nullable Throwable cause) {
        return cause instanceof ClassCastException
                ? " (is the serde of this operator's key or value the right one?)"
                : "";
    }
}
