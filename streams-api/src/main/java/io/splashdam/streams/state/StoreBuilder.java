package io.splashdam.streams.state;

import io.splashdam.streams.processor.StateStore;
import java.time.Duration;
import java.util.Map;

/**
 * Specifies a state store for processors. {@link Stores} creates builders, and an application may implement its own.
 *
 * <p>Not thread-safe. The methods that begin with {@code with} change this object and return it.
 */
public interface StoreBuilder<T extends StateStore> {

    /**
     * Has no effect, because changes always stay on the heap until the commit. Throws an {@link
     * IllegalStateException} for a versioned store.
     */
    StoreBuilder<T> withCachingEnabled();

    /** Has no effect, because changes always stay on the heap until the commit. */
    StoreBuilder<T> withCachingDisabled();

    /** Gives the store a changelog with these topic settings. A store has a changelog by default. */
    StoreBuilder<T> withLoggingEnabled(Map<String, String> config);

    /** Disables the changelog. The store is empty if its files are lost or older than the committed offsets. */
    StoreBuilder<T> withLoggingDisabled();

    /**
     * Deletes entries that have not been updated for {@code ttl} of event time. Throws an {@link
     * IllegalArgumentException} unless this is a timestamped key-value store. Kafka Streams does not have this
     * method.
     *
     * @throws UnsupportedOperationException if this builder is not one of {@link Stores}
     */
    default StoreBuilder<T> withTtl(Duration ttl) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support a time to live");
    }

    /**
     * Creates a store, which must be {@linkplain StateStore#init initialized} before it is used. Each task calls this
     * for a builder of the application.
     */
    T build();

    /** Returns the topic settings of the changelog. */
    Map<String, String> logConfig();

    /** Returns true if the store has a changelog. */
    boolean loggingEnabled();

    /** Returns the name of the store. */
    String name();
}
