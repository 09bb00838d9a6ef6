package io.splashdam.server.wire;

import org.apache.kafka.common.protocol.ApiMessage;

/** Represents the result of decoding a frame. {@code heapBytes} estimates what a request needs while it is in flight. */
public sealed interface DecodedRequest {
    /**
     * Represents a Produce request (key 0). Its records are slices of the frame, which must not be released while they
     * are used.
     */
    record Produce(RequestHeader header, ProduceRequest request, long heapBytes) implements DecodedRequest {}

    /** Represents a Fetch request (key 1). Does not need the frame. */
    record Fetch(RequestHeader header, FetchRequest request, long heapBytes) implements DecodedRequest {}

    /** Represents a request of any other API, decoded by the codec's generated classes. Does not need the frame. */
    record Request(RequestHeader header, ApiMessage body, long heapBytes) implements DecodedRequest {}

    /**
     * Represents an ApiVersions request of an unsupported version.
     * {@link ApiVersionsResponse#createForUnsupportedVersion} builds the response, from which the client learns the
     * supported versions.
     */
    record UnsupportedApiVersions(RequestHeader header) implements DecodedRequest {}

    /**
     * Represents a frame that cannot be decoded. The connection must be closed.
     *
     * @param reason for the log
     */
    record Invalid(String reason) implements DecodedRequest {}
}
