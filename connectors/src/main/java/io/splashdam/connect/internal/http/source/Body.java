package io.splashdam.connect.internal.http.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.zip.GZIPInputStream;

/** Holds the body of a request, and removes its encodings. Immutable. */
final class Body {
    private static final String FORM_FIELD = "payload=";

    private final byte[] sent;
    private final byte[] inflated;

    private Body(byte[] sent, byte[] inflated) {
        this.sent = sent;
        this.inflated = inflated;
    }

    static Body of(Request request, int maxBytes) throws RefusedRequest {
        ByteBuffer buffer = Objects.requireNonNull(request.body()).duplicate();
        byte[] sent = new byte[buffer.remaining()];
        buffer.get(sent);
        String encoding = Objects.requireNonNullElse(request.headers().apply("Content-Encoding"), "");
        return switch (encoding.toLowerCase(Locale.ROOT)) {
            case "", "identity" -> new Body(sent, sent);
            case "gzip", "x-gzip" -> new Body(sent, inflate(sent, maxBytes));
            default ->
                throw new RefusedRequest(
                        Page.UNSUPPORTED_MEDIA_TYPE,
                        "this Content-Encoding is not supported; use gzip or no compression");
        };
    }

    private static byte[] inflate(byte[] compressed, int maxBytes) throws RefusedRequest {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
            byte[] inflated = in.readNBytes(maxBytes + 1);
            if (inflated.length > maxBytes) {
                throw new RefusedRequest(Page.TOO_LARGE, "without its compression, " + tooLarge(maxBytes));
            }
            return inflated;
        } catch (IOException e) {
            throw new RefusedRequest(
                    Page.BAD_REQUEST, "Content-Encoding is gzip, but the body is incomplete or not gzip");
        }
    }

    static String tooLarge(int maxBytes) {
        return "the request has more than " + maxBytes
                + " bytes; send smaller requests, or raise max.body.bytes of the source";
    }

    /** Returns the bytes that a signature may cover. No scheme says whether a sender signs before or after it compresses. */
    List<byte[]> signable() {
        return sent == inflated ? List.of(sent) : List.of(inflated, sent);
    }

    /**
     * Returns the body, or its field {@code payload} if it is a form like those of GitHub. Ignores the content type, because
     * {@code curl -d} declares JSON as a form.
     */
    byte[] json() throws RefusedRequest {
        if (!new String(inflated, 0, Math.min(inflated.length, FORM_FIELD.length()), ISO_8859_1).equals(FORM_FIELD)) {
            return inflated;
        }
        try {
            // This charset keeps all bytes, so that the parser can report invalid UTF-8.
            String field = new String(inflated, ISO_8859_1).substring(FORM_FIELD.length());
            return URLDecoder.decode(field, ISO_8859_1).getBytes(ISO_8859_1);
        } catch (IllegalArgumentException e) {
            throw new RefusedRequest(
                    Page.BAD_REQUEST, "the field payload of the form is not percent-encoded; send JSON");
        }
    }
}
