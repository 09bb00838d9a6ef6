package io.splashdam.server.wire;

import io.splashdam.server.net.Payload;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/**
 * Encodes responses of the codec's generated classes. Calculates the size first, so that the buffer never has to grow.
 */
public final class ResponseEncoder {
    private ResponseEncoder() {}

    /**
     * Encodes {@code response} in the version of the request.
     *
     * @param header the header of the request
     */
    public static Payload encode(RequestHeader header, ApiMessage response) {
        if (response instanceof GroupListing listing) {
            return listing.encode(header);
        }
        try {
            return encode(header, response, header.version());
        } catch (RuntimeException perhapsTooLong) {
            ResponseErrors.shortenMessages(response);
            return encode(header, response, header.version());
        }
    }

    static Payload encode(RequestHeader header, ApiMessage response, short bodyVersion) {
        ObjectSerializationCache cache = new ObjectSerializationCache();
        MessageSizeAccumulator size = new MessageSizeAccumulator();
        response.addSize(size, cache, bodyVersion);
        Payload payload = Payload.withHead(5 + size.totalSize() - FileRegionRecords.bytesIn(response));
        writeHeader(header, payload);
        response.write(new PayloadWritable(payload), cache, bodyVersion);
        return payload;
    }

    static void writeHeader(RequestHeader header, Payload payload) {
        payload.head().writeInt(header.correlationId());
        if (header.isResponseHeaderFlexible()) {
            payload.head().writeByte(0);
        }
    }
}
