package io.splashdam.streams.errors;

/** Reports that the internal topics exist already. It is never thrown, because existing topics are used. */
public class InternalTopicsAlreadySetupException extends StreamsException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message. */
    public InternalTopicsAlreadySetupException(String message) {
        super(message);
    }
}
