package io.splashdam.server.sasl;

import io.splashdam.broker.cluster.security.ScramMechanism;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Provides the encodings and computations that both sides of SCRAM use (RFC 5802). */
final class Scram {
    private static final int NONCE_BYTES = 24;

    private Scram() {}

    static ScramMechanism mechanism(String saslName) {
        return Stream.of(ScramMechanism.values())
                .filter(mechanism -> mechanism.saslName().equals(saslName))
                .findFirst()
                .orElseThrow();
    }

    static String nonce(RandomGenerator random) {
        byte[] bytes = new byte[NONCE_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    static String escape(String name) {
        return name.replace("=", "=3D").replace(",", "=2C");
    }

    static String unescape(String name) {
        return name.replace("=2C", ",").replace("=3D", "=");
    }

    static byte[] mac(ScramMechanism mechanism, byte[] key, String text) {
        return mechanism.mac(key).doFinal(utf8(text));
    }

    static byte[] xor(byte[] a, byte[] b) {
        byte[] result = a.clone();
        for (int i = 0; i < result.length; i++) {
            result[i] ^= b[i];
        }
        return result;
    }

    static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Returns the decoded bytes, or none if the text is not valid. */
    static byte[] fromBase64(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }
}
