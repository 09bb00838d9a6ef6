package io.splashdam.broker.cluster.security;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Lists the hash functions of SCRAM (RFC 5802). */
public enum ScramMechanism {
    SHA_256(1, 256),
    SHA_512(2, 512);

    private final byte code;
    private final int bits;

    ScramMechanism(int code, int bits) {
        this.code = (byte) code;
        this.bits = bits;
    }

    /** Returns the mechanism with this code, or null if it is unknown. */
    public static @Nullable ScramMechanism of(byte code) {
        return code == SHA_256.code ? SHA_256 : code == SHA_512.code ? SHA_512 : null;
    }

    /** Returns the number in the protocol. */
    public byte code() {
        return code;
    }

    /** Returns the name in SASL, such as {@code SCRAM-SHA-256}. */
    public String saslName() {
        return "SCRAM-SHA-" + bits;
    }

    /** Returns the size of hashes and keys. */
    public int hashBytes() {
        return bits / Byte.SIZE;
    }

    /** Returns the hash of a message. */
    public byte[] hash(byte[] message) {
        try {
            return MessageDigest.getInstance("SHA-" + bits).digest(message);
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    /** Returns a new HMAC with this key, which must not be empty. */
    public Mac mac(byte[] key) {
        try {
            Mac mac = Mac.getInstance("HmacSHA" + bits);
            mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
            return mac;
        } catch (GeneralSecurityException e) {
            throw unavailable(e);
        }
    }

    private IllegalStateException unavailable(GeneralSecurityException cause) {
        return new IllegalStateException("Expected SHA-" + bits + " in this JVM, but it is not available", cause);
    }
}
