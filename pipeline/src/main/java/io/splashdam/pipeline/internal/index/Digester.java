package io.splashdam.pipeline.internal.index;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/** Calculates the digest of a sequence of parts. The parts "ab", "c" and "a", "bc" have different digests. Used by one thread. */
public final class Digester {
    private static final int NULL_LENGTH = -1;

    private final MessageDigest sha256;
    private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);

    public Digester() {
        try {
            sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Expected every JDK to have SHA-256, but this one does not", e);
        }
    }

    public Digester add(byte @Nullable [] part) {
        return part == null ? addLength(NULL_LENGTH) : add(part, 0, part.length);
    }

    public Digester add(byte[] bytes, int from, int length) {
        addLength(length);
        sha256.update(bytes, from, length);
        return this;
    }

    public Digester add(long part) {
        sha256.update(number.putLong(0, part).array());
        return this;
    }

    private Digester addLength(int length) {
        sha256.update(number.putInt(0, length).array(), 0, Integer.BYTES);
        return this;
    }

    /** Returns the digest of the parts that have been added since the last call. */
    public Digest finish() {
        ByteBuffer hash = ByteBuffer.wrap(sha256.digest());
        return new Digest(hash.getLong(), hash.getLong());
    }
}
