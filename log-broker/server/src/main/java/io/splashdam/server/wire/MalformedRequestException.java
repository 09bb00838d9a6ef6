package io.splashdam.server.wire;

/**
 * Thrown when a frame cannot be decoded. It does not leave this package: {@link RequestDecoder} converts it to {@link
 * DecodedRequest.Invalid}.
 */
final class MalformedRequestException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    MalformedRequestException(String message) {
        // Without a stack trace, because clients can cause this exception at a high rate.
        super(message, null, false, false);
    }
}
