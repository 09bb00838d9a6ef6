package io.splashdam.broker.cluster.security;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;

/** Derives the salted form of passwords (RFC 5802). As in Kafka, a password is encoded in UTF-8 without normalization. */
public final class Passwords {
    /** The number of iterations for new passwords. */
    public static final int ITERATIONS = 8192;

    private static final int SALT_BITS = 130;

    private Passwords() {}

    /** Salts a new password, which must not be empty. */
    public static SaltedPassword salt(ScramMechanism mechanism, String password, RandomGenerator random) {
        byte[] entropy = new byte[mechanism.hashBytes()];
        random.nextBytes(entropy);
        return salt(mechanism, password, saltOf(entropy), ITERATIONS);
    }

    /** Computes PBKDF2 of a password that is not empty. Takes some milliseconds. */
    public static SaltedPassword salt(ScramMechanism mechanism, String password, byte[] salt, int iterations) {
        // The JDK's implementation rejects an empty salt, which Kafka accepts.
        Mac mac = mechanism.mac(password.getBytes(StandardCharsets.UTF_8));
        mac.update(salt);
        byte[] round = {0, 0, 0, 1};
        byte[] hash = new byte[mechanism.hashBytes()];
        for (int i = 0; i < iterations; i++) {
            round = mac.doFinal(round);
            for (int j = 0; j < hash.length; j++) {
                hash[j] ^= round[j];
            }
        }
        return new SaltedPassword(mechanism, salt, hash, iterations);
    }

    /** Converts at least 17 random bytes to a salt that cannot be told from one of Kafka's admin client. */
    public static byte[] saltOf(byte[] entropy) {
        return new BigInteger(1, entropy)
                .shiftRight(entropy.length * Byte.SIZE - SALT_BITS)
                .toString(Character.MAX_RADIX)
                .getBytes(StandardCharsets.US_ASCII);
    }
}
