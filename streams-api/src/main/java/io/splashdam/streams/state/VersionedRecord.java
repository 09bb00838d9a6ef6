package io.splashdam.streams.state;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Holds a version of a key's value (KIP-889). Immutable. */
public final class VersionedRecord<V> {
    private final V value;
    private final long timestamp;
    private final Optional<Long> validTo;

    /** Creates an instance. */
    private VersionedRecord(V value, long timestamp, Optional<Long> validTo) {
        this.value = value;
        this.timestamp = timestamp;
        this.validTo = validTo;
    }

    /** Creates the latest version. */
    public VersionedRecord(V value, long timestamp) {
        this(Objects.requireNonNull(value, "value cannot be null"), timestamp, Optional.empty());
    }

    /** Creates a version that is valid before {@code validTo}. */
    public VersionedRecord(V value, long timestamp, long validTo) {
        this(Objects.requireNonNull(value, "value cannot be null"), timestamp, Optional.of(validTo));
    }

    /** Returns the value. */
    public V value() {
        return value;
    }

    /** Returns the time from which the version is valid, in milliseconds since 1970. */
    public long timestamp() {
        return timestamp;
    }

    /**
     * Returns the time from which it is no longer valid. It is empty for the latest version. As in Kafka Streams, the
     * relocated artifact reports it only in the results of queries.
     */
    public Optional<Long> validTo() {
        return validTo;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof VersionedRecord<?> that
                && Objects.equals(value, that.value)
                && timestamp == that.timestamp
                && Objects.equals(validTo, that.validTo);
    }

    @Override
    public int hashCode() {
        return Objects.hash(value, timestamp, validTo);
    }

    @Override
    public String toString() {
        return "<" + value + "," + timestamp + "," + validTo + ">";
    }
}
