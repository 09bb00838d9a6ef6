package io.splashdam.streams.engine.operator;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.source.LineHeader;
import org.jspecify.annotations.Nullable;

/** Thrown when an operator fails, in most cases because the user's code in it threw an exception. */
public final class OperatorFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String operator;
    private final @Nullable String record;
    private transient @Nullable FailedRecord skippable;

    /** Creates a failure of the named operator. {@code origin} is null if no single input record has caused it. */
    public OperatorFailure(String operator, @Nullable Origin origin, Exception cause) {
        this(operator, origin, Field.NULL, cause);
    }

    private OperatorFailure(String operator, @Nullable Origin origin, Field key, Exception cause) {
        super("operator " + operator + ": " + cause, cause);
        this.operator = operator;
        TopicPartition read = origin == null ? null : origin.read();
        this.record = origin == null || read == null
                ? null
                : "Topic " + read.topic() + ", partition " + read.partition() + ", offset " + origin.readOffset()
                        + LineHeader.suffix(origin.line()) + describeInput(origin, key);
    }

    /** A position in a repartition topic tells the user little, so the key and the input record follow it. */
    private static String describeInput(Origin origin, Field key) {
        InputHeader.Position input = InputHeader.read(origin.inputHeader());
        if (input == null) {
            return "";
        }
        Object object = KeyExamples.read(key);
        return (object == null ? "" : ", with key " + KeyExamples.describe(object)) + ", from " + input;
    }

    /** Returns a failure that does not occur again if the row is {@linkplain Skips skipped}, unless it has another cause. */
    public static OperatorFailure ofRow(String operator, Row in, Exception cause) {
        var failure = new OperatorFailure(operator, in.origin(), in.key(), cause);
        failure.skippable = OperatorFailureHandler.isOfEnvironment(cause) ? null : FailedRecord.of(operator, in);
        return failure;
    }

    /** Returns the record that a user may skip, or null if there is none. */
    public @Nullable FailedRecord skippable() {
        return skippable;
    }

    /** Describes the position of the input record in the log. Null if it is unknown. */
    public @Nullable String record() {
        return record;
    }

    /** Returns the name of the operator's node. */
    public String operator() {
        return operator;
    }
}
