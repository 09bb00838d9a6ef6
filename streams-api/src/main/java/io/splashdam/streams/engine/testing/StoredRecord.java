package io.splashdam.streams.engine.testing;

import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** A record in a {@link MemoryLog}. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StoredRecord(long timestampMs, byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {}
