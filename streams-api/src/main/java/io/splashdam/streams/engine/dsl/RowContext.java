package io.splashdam.streams.engine.dsl;

import io.splashdam.streams.processor.RecordContext;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/** Implements {@link RecordContext}. */
// The arrays are never compared.
@SuppressWarnings("ArrayRecordComponent")
record RowContext(
        String topic,
        int partition,
        long offset,
        long timestamp,
        Headers headers,
        byte @Nullable [] sourceRawKey,
        byte @Nullable [] sourceRawValue)
        implements RecordContext {}
