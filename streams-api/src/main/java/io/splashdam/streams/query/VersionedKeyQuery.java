package io.splashdam.streams.query;

import io.splashdam.streams.state.VersionedRecord;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Requests one version of a key from a versioned store (KIP-960). The result is null if there is none. Immutable. */
public final class VersionedKeyQuery<K, V> implements Query<VersionedRecord<V>> {
    private final K key;
    private final @Nullable Instant asOf;

    private VersionedKeyQuery(K key, @Nullable Instant asOf) {
        this.key = key;
        this.asOf = asOf;
    }

    /** Returns a query for the latest version of a key, which must not be null. */
    public static <K, V> VersionedKeyQuery<K, V> withKey(K key) {
        return new VersionedKeyQuery<>(Objects.requireNonNull(key, "key cannot be null."), null);
    }

    /** Returns a query for the version that was valid at a time, which must not be null. */
    public VersionedKeyQuery<K, V> asOf(Instant asOfTimestamp) {
        return new VersionedKeyQuery<>(key, Objects.requireNonNull(asOfTimestamp, "asOf timestamp cannot be null."));
    }

    /** Returns the key. */
    public K key() {
        return key;
    }

    /** Returns the time, unless the latest version is requested. */
    public Optional<Instant> asOfTimestamp() {
        return Optional.ofNullable(asOf);
    }
}
