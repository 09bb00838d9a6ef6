package io.splashdam.connect.internal.http.sink;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Derives document ids from the keys of records. The same key always has the same id. Pure. */
final class DocumentId {
    /** The maximum length of an id in Elasticsearch and OpenSearch. */
    private static final int MAX_BYTES = 512;

    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    private DocumentId() {}

    /**
     * Returns the key if it is text, otherwise its base64 encoding. Returns the SHA-256 hash if that would be too long
     * or empty.
     */
    static String of(byte[] key) {
        String text = text(key);
        String id = text != null ? text : BASE64.encodeToString(key);
        return key.length == 0 || id.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES
                ? BASE64.encodeToString(sha256(key))
                : id;
    }

    private static @Nullable String text(byte[] key) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(key))
                    .toString();
            return text.chars().anyMatch(Character::isISOControl) ? null : text;
        } catch (CharacterCodingException e) {
            return null;
        }
    }

    private static byte[] sha256(byte[] key) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(key);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Expected SHA-256, which every Java runtime has", e);
        }
    }
}
