package io.splashdam.server.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.splashdam.broker.limit.HeapBusyException;
import io.splashdam.server.net.Frame;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiMessage;

/** Decodes frames to requests. Thread-safe. */
public final class RequestDecoder {
    /**
     * Maximum size of all requests except Produce. The generated classes allocate several times the size of what they
     * read. This limit is far above the size of any valid request.
     */
    public static final int MAX_DECODED_BYTES = 8 << 20;

    /** The heap that one request may need by its estimate. Requests are decoded before they are authorized. */
    public static final long MAX_HEAP_BYTES = Runtime.getRuntime().maxMemory() / 4;

    private final SupportedApis apis;
    private final long maxHeapBytes;

    /** Creates a decoder that accepts the given APIs. */
    public RequestDecoder(SupportedApis apis) {
        this(apis, MAX_HEAP_BYTES);
    }

    RequestDecoder(SupportedApis apis, long maxHeapBytes) {
        this.apis = apis;
        this.maxHeapBytes = maxHeapBytes;
    }

    /**
     * Estimates the heap for the body of a request of any API, before another decoder reads it without limits.
     *
     * @throws RuntimeException if the body is malformed or needs more than {@code maxHeapBytes}
     */
    public static long estimateHeap(short apiKey, short version, ByteBuffer body, long maxHeapBytes) {
        var heap = new HeapEstimate(maxHeapBytes);
        var in = new CountingReadable(new ByteBufReadable(Unpooled.wrappedBuffer(body)), heap);
        ApiMessageType.fromApiKey(apiKey).newRequest().read(in, version);
        return heap.bytes();
    }

    /**
     * Decodes {@code frame}, without releasing it. A malformed frame yields {@link DecodedRequest.Invalid}.
     *
     * @throws HeapBusyException if the frame must be decoded again later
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
        } catch (HeapBusyException busy) {
            throw busy;
        } catch (RuntimeException malformed) {
            // The generated classes throw many types of exceptions for malformed requests.
            return new DecodedRequest.Invalid("cannot decode a request of " + bytes + " bytes with API key " + apiKey
                    + ", version " + version + ": " + malformed.getMessage());
        }
    }

    private DecodedRequest decode(KafkaApi api, ByteBufReadable in) {
        RequestHeader header = header(api, in);
        short version = header.version();
        var heap = new HeapEstimate(maxHeapBytes);
        heap.add(header.clientId() == null ? 0 : header.clientId().length(), "fields");
        return switch (api) {
            case PRODUCE ->
                new DecodedRequest.Produce(header, ProduceRequestReader.read(in, version, heap), heap.bytes());
            case FETCH -> new DecodedRequest.Fetch(header, FetchRequestReader.read(in, version, heap), heap.bytes());
            default -> {
                ApiMessage body = api.newRequest();
                body.read(new CountingReadable(in, heap), version);
                yield new DecodedRequest.Request(header, body, heap.bytes());
            }
        };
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
