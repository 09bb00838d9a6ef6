package io.splashdam.streams.errors;

import io.splashdam.engine.processor.Headers;
import org.jspecify.annotations.Nullable;

/**
 * A record that is to be written.
 *
 * @param partition null: by the key
 * @param timestamp milliseconds since 1970; null: now
 */
public record ProducerRecord<K, V>(
        String topic,
        @Nullable Integer partition,
        @Nullable Long timestamp,
        @Nullable K key,
        @Nullable V value,
        Headers headers) {}
