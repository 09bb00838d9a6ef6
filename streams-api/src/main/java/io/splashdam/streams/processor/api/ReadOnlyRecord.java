package io.splashdam.streams.processor.api;

import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Gives read access to a record. */
public interface ReadOnlyRecord<K, V> {

    /** Returns the key, or null. */
    @Nullable
    K key();

    /** Returns the value, or null. */
    @Nullable
    V value();

    /** Returns the timestamp in milliseconds since 1970. */
    long timestamp();

    /** Returns the headers, which can be changed. */
    Headers headers();
}
