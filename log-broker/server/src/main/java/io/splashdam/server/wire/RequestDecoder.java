package io.splashdam.server.wire;

import io.netty.buffer.ByteBuf;
import io.splashdam.server.net.Frame;
import org.apache.kafka.common.protocol.ApiMessage;

/** Decodes frames to requests. Thread-safe. */
public final class RequestDecoder {
    /**
     * Maximum size of all requests except Produce. The generated classes allocate several times the size of what they
     * read. This limit is far above the size of any valid request.
     */
    public static final int MAX_DECODED_BYTES = 8 << 20;

    /** Requests are decoded before they are authorized. A field and its part of the response take up to about 100 bytes. */
    private static final int HEAP_BYTES_PER_FIELD = 512;

    private static final int FIELDS_PER_FETCHED_PARTITION = 2;

    private final SupportedApis apis;
    private final int maxFields;

    /** Creates a decoder that accepts the given APIs, and as many fields in a request as the heap can hold. */
    public RequestDecoder(SupportedApis apis) {
        this(apis, (int) Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_FIELD));
    }

    RequestDecoder(SupportedApis apis, int maxFields) {
        this.apis = apis;
        this.maxFields = maxFields;
    }

    /**
     * Decodes {@code frame}, without releasing it. Never throws: a malformed frame yields {@link
     * DecodedRequest.Invalid}.
     */
    public DecodedRequest decode(Frame frame) {
        return decode(frame.bytes());
    }

    DecodedRequest decode(ByteBuf frame) {
        int bytes = frame.readableBytes();
        if (bytes < 8) {
            return new DecodedRequest.Invalid("a frame of " + bytes + " bytes is shorter than a request header");
        }
        short apiKey = frame.getShort(frame.readerIndex());
        short version = frame.getShort(frame.readerIndex() + 2);
        KafkaApi api = KafkaApi.of(apiKey);
        if (api == null || !apis.isSupported(apiKey, version)) {
            return api == KafkaApi.API_VERSIONS
                    ? new DecodedRequest.UnsupportedApiVersions(
                            new RequestHeader(apiKey, version, frame.getInt(frame.readerIndex() + 4), null))
                    : new DecodedRequest.Invalid("API key " + apiKey + " version " + version + " is not supported");
        }
        if (api != KafkaApi.PRODUCE && bytes > MAX_DECODED_BYTES) {
            return new DecodedRequest.Invalid("a request with API key " + apiKey + " has " + bytes
                    + " bytes, but may have at most " + MAX_DECODED_BYTES);
        }
        try {
            return decode(api, new ByteBufReadable(frame));
            // The generated classes throw many types of exceptions for malformed requests.
        } catch (RuntimeException malformed) {
            return new DecodedRequest.Invalid("cannot decode a request of " + bytes + " bytes with API key " + apiKey
                    + ", version " + version + ": " + malformed.getMessage());
        }
    }

    private DecodedRequest decode(KafkaApi api, ByteBufReadable in) {
        RequestHeader header = header(api, in);
        short version = header.version();
        return switch (api) {
            case PRODUCE -> new DecodedRequest.Produce(header, ProduceRequestReader.read(in, version));
            case FETCH ->
                new DecodedRequest.Fetch(
                        header, FetchRequestReader.read(in, version, maxFields / FIELDS_PER_FETCHED_PARTITION));
            default -> {
                ApiMessage body = api.newRequest();
                body.read(new CountingReadable(in, maxFields), version);
                yield new DecodedRequest.Request(header, body);
            }
        };
    }

    static MalformedRequestException tooMany(int limit, String what) {
        return new MalformedRequestException("it has more than " + limit + " " + what
                + "; send smaller requests, or give the broker more heap (-Xmx)");
    }

    private static RequestHeader header(KafkaApi api, ByteBufReadable in) {
        short apiKey = in.readShort();
        short version = in.readShort();
        int correlationId = in.readInt();
        // The client id is never in flexible format, so that every broker can read it.
        String clientId = in.nullableString(false);
        in.skipTags(api.isFlexible(version));
        return new RequestHeader(apiKey, version, correlationId, clientId);
    }
}
