package io.splashdam.engine.operator;

import org.jspecify.annotations.Nullable;

/** Thrown when an operator fails, in most cases because the user's code in it threw an exception. */
public final class OperatorFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The origin of a failure that was not caused by a single input record. */
    public static final int NO_ORIGIN = -1;

    private final String operator;
    private final int origin;
    private final RuntimeException failure;
    private final @Nullable String record;

    /** Creates a failure of the named operator for the input row {@code origin}, which may be {@link #NO_ORIGIN}. */
    public OperatorFailure(String operator, int origin, RuntimeException cause) {
        this(operator, origin, cause, null);
    }

    private OperatorFailure(String operator, int origin, RuntimeException cause, @Nullable String record) {
        super("operator " + operator + ": " + cause, cause);
        this.record = record;
        this.operator = operator;
        this.origin = origin;
        this.failure = cause;
    }

    /** Returns the same failure for a row of another origin. */
    public OperatorFailure at(int otherOrigin) {
        return new OperatorFailure(operator, otherOrigin, failure);
    }

    /** Returns the same failure for a record that is not the one that is being processed. */
    public OperatorFailure of(String topic, int partition, long offset) {
        return new OperatorFailure(
                operator, NO_ORIGIN, failure, "Topic " + topic + ", partition " + partition + ", offset " + offset);
    }

    /** Describes the record that failed. Null if it is the one that is being processed. */
    public @Nullable String record() {
        return record;
    }

    /** Returns the name of the operator's node. */
    public String operator() {
        return operator;
    }

    /** Returns the {@link RecordBatch#origin} of the failed row, or {@link #NO_ORIGIN}. */
    public int origin() {
        return origin;
    }
}
