package io.splashdam.engine.testing;

import io.splashdam.engine.operator.Header;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A record in a {@link MemoryLog}. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StoredRecord(long timestampMs, byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {}
