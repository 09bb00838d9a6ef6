package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.serde.Codec;
import org.apache.kafka.common.errors.SerializationException;

/** Thrown when a serde cannot read the bytes of a record. */
public final class UnreadableRecord extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The commands of a pipeline add remedies of their own, which name the source and the record. */
    private static final Remedy REMEDIES = Remedy.flagOrJava(
            "",
            "; check the class or serde in Consumed, or skip such records with deserialization.exception.handler=continue");

    private final Exception failure;

    public UnreadableRecord(Codec<?> serde, int bytes, Exception failure) {
        this(describe(serde, bytes, failure) + REMEDIES, failure);
    }

    /** Creates the exception for a failure whose message has its own remedy. */
    public UnreadableRecord(SerializationException failure) {
        this(String.valueOf(failure.getMessage()), failure);
    }

    private UnreadableRecord(String message, Exception failure) {
        super(message, failure);
        this.failure = failure;
    }

    /** Names the serde, unless its own message says what cannot be read. */
    private static String describe(Codec<?> serde, int bytes, Exception failure) {
        String reason = String.valueOf(failure instanceof SerializationException ? failure.getMessage() : failure);
        if (failure instanceof SerializationException && reason.contains(" cannot be read: ")) {
            return reason;
        }
        String name = serde instanceof Enum<?> ? serde.getClass().getSimpleName() : serde.name();
        return bytes + " bytes cannot be read by " + name + ": " + reason;
    }

    /** Returns the exception that the serde threw. */
    public Exception failure() {
        return failure;
    }
}
