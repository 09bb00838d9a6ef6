package io.splashdam.broker.cluster.security;

import java.nio.charset.StandardCharsets;

/**
 * Holds a new password as clients send it (KIP-554). It is never stored, because it is sufficient to log in.
 *
 * @param hash the result of PBKDF2; not empty
 */
@SuppressWarnings("ArrayRecordComponent")
public record SaltedPassword(ScramMechanism mechanism, byte[] salt, byte[] hash, int iterations) {
    /** Derives the credential to store. */
    public ScramCredential toCredential() {
        return new ScramCredential(salt, mechanism.hash(key("Client Key")), key("Server Key"), iterations);
    }

    private byte[] key(String label) {
        return mechanism.mac(hash).doFinal(label.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public String toString() {
        return "SaltedPassword[hidden]";
    }
}
