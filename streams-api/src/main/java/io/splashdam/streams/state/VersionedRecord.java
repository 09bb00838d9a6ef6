package io.splashdam.streams.state;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A version of a key's value (KIP-889). Immutable.
 *
 * @param timestamp from when it is valid, in milliseconds since 1970
 * @param end from when it no longer is; null: it is the latest version
 */
public record VersionedRecord<V>(
        V value, long timestamp, @Nullable Long end) {
    /** The latest version. */
    public VersionedRecord(V value, long timestamp) {
        this(value, timestamp, null);
    }

    /** A version that is valid before {@code validTo}, not at it. */
    public VersionedRecord(V value, long timestamp, long validTo) {
        this(value, timestamp, (Long) validTo);
    }

    /** From when it is no longer valid; empty for the latest version. */
    public Optional<Long> validTo() {
        return Optional.ofNullable(end);
    }
}
