package io.splashdam.streams.engine.topology;

import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Holds the serdes of a store's keys and values.
 *
 * @param key serde of the keys; null for the application's default
 * @param value serde of the values; null for the application's default
 * @param windowSizeMs size of the windows of a window store in milliseconds; 0 for other stores
 */
public record StoreSerdes(@Nullable Serde<?> key, @Nullable Serde<?> value, long windowSizeMs) {
    /** Creates the serdes of a store without windows. */
    public StoreSerdes(@Nullable Serde<?> key, @Nullable Serde<?> value) {
        this(key, value, 0);
    }
}
