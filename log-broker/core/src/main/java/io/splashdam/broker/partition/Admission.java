package io.splashdam.broker.partition;

import io.splashdam.broker.cluster.ErrorCode;

/**
 * Holds the result of offering batches to a partition. The append thread reuses the object: it is valid until the next
 * call.
 */
public final class Admission {
    /** Indicates whether the batches will be appended. */
    public enum AdmissionStatus {
        /** The batches have offsets and will be written to the log with the next write. */
        STAGED,
        /** The batches are retries of ones that are already in the log, at {@link #baseOffset()}. */
        DUPLICATE,
        /** The batches are not appended, for the reason in {@link #error()} and {@link #message()}. */
        REJECTED
    }

    private AdmissionStatus status = AdmissionStatus.REJECTED;
    private long baseOffset = -1;
    private long timestampMs = -1;
    private ErrorCode error = ErrorCode.NONE;
    private String message = "";

    Admission staged(long baseOffset, long logAppendTimeMs) {
        status = AdmissionStatus.STAGED;
        this.baseOffset = baseOffset;
        timestampMs = logAppendTimeMs;
        return this;
    }

    Admission duplicate(long baseOffset, long timestampMs) {
        status = AdmissionStatus.DUPLICATE;
        this.baseOffset = baseOffset;
        this.timestampMs = timestampMs;
        return this;
    }

    Admission rejected(ErrorCode error, String message) {
        status = AdmissionStatus.REJECTED;
        this.error = error;
        this.message = message;
        return this;
    }

    /** Creates the result for an unexpected exception. */
    public static Admission unexpected(RuntimeException cause) {
        return new Admission().rejected(ErrorCode.UNKNOWN_SERVER_ERROR, String.valueOf(cause.getMessage()));
    }

    /** Returns whether the batches will be appended. */
    public AdmissionStatus status() {
        return status;
    }

    /** Returns the offset of the first record, or -1 if the batches were rejected. */
    public long baseOffset() {
        return baseOffset;
    }

    /** Returns the log append time of the records, or -1 if they keep the timestamps of the producer. */
    public long logAppendTimeMs() {
        return timestampMs;
    }

    /** Returns the error code of a rejection. */
    public ErrorCode error() {
        return error;
    }

    /** Returns the reason for a rejection, in words for the client. */
    public String message() {
        return message;
    }
}
