package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.serde.Codec;
import org.apache.kafka.common.errors.SerializationException;

/** Thrown when a serde cannot read the bytes of a record. */
public final class UnreadableRecord extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final Remedy CORRECT = Remedy.flagOrJava(
            "if the class in Consumed is right, correct the source's file and use `recalculate`",
            "check the class or serde in Consumed");

    private final Exception failure;

    public UnreadableRecord(Codec<?> serde, int bytes, Exception failure) {
        this(
                bytes + " bytes cannot be read by "
                        + (serde instanceof Enum<?> ? serde.getClass().getSimpleName() : serde.name()) + ": "
                        + (failure instanceof SerializationException ? failure.getMessage() : failure)
                        + "; " + CORRECT + ", or skip such records with " + Remedy.SET
                        + "deserialization.exception.handler=continue",
                failure);
    }

    /** Creates the exception for a failure whose message has its own remedy. */
    public UnreadableRecord(SerializationException failure) {
        this(String.valueOf(failure.getMessage()), failure);
    }

    private UnreadableRecord(String message, Exception failure) {
        super(message, failure);
        this.failure = failure;
    }

    /** Returns the exception that the serde threw. */
    public Exception failure() {
        return failure;
    }
}
