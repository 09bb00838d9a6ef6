package io.splashdam.streams.engine.processor;

import io.splashdam.streams.processor.api.RecordMetadata;

/** Implements {@link RecordMetadata}. */
record SourcePosition(String topic, int partition, long offset) implements RecordMetadata {}
