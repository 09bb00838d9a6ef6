package io.splashdam.streams.processor;

import io.splashdam.engine.processor.Headers;

/**
 * Where a record came from.
 *
 * @param offset -1 behind a repartitioning in the process
 * @param timestamp milliseconds since 1970
 */
public record RecordContext(String topic, int partition, long offset, long timestamp, Headers headers) {}
