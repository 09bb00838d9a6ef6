package io.splashdam.streams.engine.operator;

import io.splashdam.state.remedy.Remedy;
import io.splashdam.streams.engine.serde.Codec;
import org.apache.kafka.common.errors.SerializationException;

/** Thrown when a serde cannot read the bytes of a record. */
public final class UnreadableRecord extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final Remedy AFTER_A_CORRECTION =
            Remedy.flagOrJava(". If you correct the file of a source instead, use `recalculate`", "");

    private final Exception failure;

    public UnreadableRecord(Codec<?> serde, int bytes, Exception failure) {
        super(
                bytes + " bytes cannot be read by "
                        + (serde instanceof Enum<?> ? serde.getClass().getSimpleName() : serde.name()) + ": "
                        + (failure instanceof SerializationException ? failure.getMessage() : failure)
                        + "; check the class or serde in Consumed, or skip such records with " + Remedy.SET
                        + "deserialization.exception.handler=continue" + AFTER_A_CORRECTION,
                failure);
        this.failure = failure;
    }

    /** Returns the exception that the serde threw. */
    public Exception failure() {
        return failure;
    }
}
