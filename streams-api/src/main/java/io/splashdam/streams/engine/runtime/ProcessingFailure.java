package io.splashdam.streams.engine.runtime;

import io.splashdam.broker.failure.Printable;
import io.splashdam.streams.engine.log.CommitFailure;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.operator.FailedRecord;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.SerdeOutage;
import io.splashdam.streams.engine.operator.UnreadableRecord;
import io.splashdam.streams.engine.serde.UnreadableState;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.errors.StreamsException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the user's code or an operator has thrown an exception, so that the application stops. Nothing that was
 * processed since the last commit is written.
 */
public final class ProcessingFailure extends StreamsException {
    private static final long serialVersionUID = 1L;

    static final String OF_RECORD = "A record without an offset";
    static final String IN_COMMIT = "While forwarding the changes of a commit";
    static final String IN_PUNCTUATION = "In a punctuation";

    private final String operator;
    private transient @Nullable FailedRecord skippable;

    private ProcessingFailure(String operator, String message, @Nullable Throwable cause) {
        super(Printable.line(message), cause);
        this.operator = operator;
    }

    /** Returns the name of the operator's node. */
    public String operator() {
        return operator;
    }

    /** Returns {@link OperatorFailure#skippable}. */
    @Nullable
    FailedRecord skippable() {
        return skippable;
    }

    /**
     * Returns the exception with which the thread stops or starts again: that of the log if an operator could not
     * access it, and otherwise one that names the record and the operator.
     *
     * @param otherwise describes the place if the record's position is unknown
     */
    static RuntimeException of(OperatorFailure failure, ProcessorTopology topology, String otherwise) {
        Throwable cause = failure.getCause();
        if (cause instanceof LogAccessFailure || cause instanceof CommitFailure) {
            return (RuntimeException) cause;
        }
        Throwable outage = SerdeOutage.in(cause);
        if (outage != null) {
            return new ProcessingFailure(
                    failure.operator(),
                    "A serde of operator " + topology.nodeLabel(failure.operator()) + " cannot work now (" + outage
                            + "). No record has been skipped; start the application again when the cause is gone",
                    cause);
        }
        if (cause instanceof UnreadableState) {
            return new ProcessingFailure(failure.operator(), String.valueOf(cause.getMessage()), cause);
        }
        String hint = cause instanceof ClassCastException
                ? " (is the serde of this operator's key or value the right one?)"
                : "";
        // The name of our own class would tell the reader nothing.
        Object text = cause instanceof UnreadableRecord ? cause.getMessage() : cause;
        String place = Objects.requireNonNullElse(failure.record(), otherwise);
        var ofRecord = new ProcessingFailure(
                failure.operator(),
                place + ", operator " + topology.nodeLabel(failure.operator()) + ": " + text + hint,
                cause);
        ofRecord.skippable = failure.skippable();
        return ofRecord;
    }
}
