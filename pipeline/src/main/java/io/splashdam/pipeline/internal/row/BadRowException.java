package io.splashdam.pipeline.internal.row;

/** Thrown for a record that no database could store as a row. The message is the reason, in one line. */
public final class BadRowException extends Exception {
    private static final long serialVersionUID = 1L;

    public BadRowException(String reason) {
        super(reason);
    }
}
