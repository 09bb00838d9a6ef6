package io.splashdam.streams.errors;

import io.splashdam.engine.processor.Headers;
import org.jspecify.annotations.Nullable;

/**
 * A record as it was read.
 *
 * @param offset -1 behind a repartitioning in the process
 * @param timestamp milliseconds since 1970
 */
public record ConsumerRecord<K, V>(
        String topic,
        int partition,
        long offset,
        long timestamp,
        @Nullable K key,
        @Nullable V value,
        Headers headers) {}
