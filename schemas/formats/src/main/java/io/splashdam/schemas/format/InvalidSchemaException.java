package io.splashdam.schemas.format;

/** A text is not a schema of its format, or exceeds a limit. The message is one sentence that names the place. */
public final class InvalidSchemaException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    InvalidSchemaException(String message) {
        super(message);
    }

    /** Returns the exception for a library's failure in a reference, or in the schema if the name is empty. */
    static InvalidSchemaException of(Exception failure, String reference) {
        if (failure instanceof InvalidSchemaException own && reference.isEmpty()) {
            return own;
        }
        String subject = reference.isEmpty() ? "The schema" : "The reference " + reference;
        return new InvalidSchemaException(subject + " is invalid: " + Json.firstLine(failure));
    }
}
