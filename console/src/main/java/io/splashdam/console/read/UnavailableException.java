package io.splashdam.console.read;

/** Reports that a partition cannot be read at the moment. The message is a clause that gives the reason. */
public final class UnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a reason such as "the partition is offline". */
    public UnavailableException(String reason) {
        super(reason);
    }

    /** Returns the reason. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
