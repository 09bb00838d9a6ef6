package io.splashdam.schemas.format;

/** A text is not a schema of its format, or exceeds a limit. The message is one sentence that names the place. */
public final class InvalidSchemaException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    InvalidSchemaException(String message) {
        super(message);
    }
}
