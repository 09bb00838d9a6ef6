package io.splashdam.broker.record;

/**
 * Thrown if the records of a batch do not match its header: a length exceeds the batch, a record is missing, or the
 * codec cannot decompress the bytes. {@link BatchCheck} catches it and returns an error instead.
 */
public class MalformedBatchException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message describes the defect. */
    public MalformedBatchException(String message) {
        super(message);
    }

    /** Creates an exception for a defect that another exception has revealed. */
    public MalformedBatchException(String message, Throwable cause) {
        super(message, cause);
    }
}
