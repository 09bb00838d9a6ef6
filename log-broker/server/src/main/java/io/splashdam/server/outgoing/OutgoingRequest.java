package io.splashdam.server.outgoing;

import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/**
 * Represents a request that this broker sends to another node. Frames have no length prefix here.
 *
 * @param body the request
 * @param version the version of its API
 * @param correlationId the number that the response must repeat
 */
public record OutgoingRequest(ApiMessage body, short version, int correlationId) {
    /** Returns the header and the body in a new heap buffer. */
    public ByteBuffer encode(String clientId) {
        short headerVersion = ApiMessageType.fromApiKey(body.apiKey()).requestHeaderVersion(version);
        RequestHeaderData header = new RequestHeaderData()
                .setRequestApiKey(body.apiKey())
                .setRequestApiVersion(version)
                .setCorrelationId(correlationId)
                .setClientId(clientId);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        ByteBuffer bytes = ByteBuffer.allocate(header.size(cache, headerVersion) + body.size(cache, version));
        header.write(new ByteBufferAccessor(bytes), cache, headerVersion);
        body.write(new ByteBufferAccessor(bytes), cache, version);
        return bytes.flip();
    }

    /**
     * Returns the body of the response. Its records share the bytes of the frame.
     *
     * @throws RuntimeException if the frame is malformed or answers another request
     */
    public ApiMessage decodeResponse(ByteBuffer frame) {
        ApiMessageType type = ApiMessageType.fromApiKey(body.apiKey());
        ByteBufferAccessor in = new ByteBufferAccessor(frame.duplicate());
        int answered = new ResponseHeaderData(in, type.responseHeaderVersion(version)).correlationId();
        if (answered != correlationId) {
            throw new IllegalStateException("Expected correlation id " + correlationId + ", but it was " + answered);
        }
        ApiMessage response = type.newResponse();
        response.read(in, version);
        return response;
    }
}
