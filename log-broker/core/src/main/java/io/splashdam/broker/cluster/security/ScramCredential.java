package io.splashdam.broker.cluster.security;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Holds what a broker stores to verify a password (RFC 5802). Compared by content. The arrays must not be changed. */
@SuppressWarnings("ArrayRecordComponent")
public record ScramCredential(byte[] salt, byte[] storedKey, byte[] serverKey, int iterations) {
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ScramCredential that
                && iterations == that.iterations
                && Arrays.equals(salt, that.salt)
                && Arrays.equals(storedKey, that.storedKey)
                && Arrays.equals(serverKey, that.serverKey);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(salt);
    }

    @Override
    public String toString() {
        return "ScramCredential[hidden]";
    }
}
