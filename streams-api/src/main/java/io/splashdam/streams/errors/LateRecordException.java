package io.splashdam.streams.errors;

/** Is named as the cause in the dead letter of a late record. It is never thrown. Kafka Streams does not have this class. */
public final class LateRecordException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates the cause from the descriptions of an input record and of a step. It has no stack trace. */
    public LateRecordException(String record, String step) {
        super("Too late for " + step + ": " + record + ". A recalculation counts this record", null, false, false);
    }
}
