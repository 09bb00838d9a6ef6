package io.splashdam.streams.engine.testing;

import io.splashdam.streams.processor.api.RecordMetadata;

/** Holds the source of a record that a test has set. */
public record MockSource(String topic, int partition, long offset) implements RecordMetadata {}
