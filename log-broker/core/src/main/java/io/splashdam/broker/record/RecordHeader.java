package io.splashdam.broker.record;

import org.jspecify.annotations.Nullable;

/**
 * Represents a header of a record.
 *
 * @param key the name of the header
 * @param value the value, or null; the array is not copied
 */
public record RecordHeader(String key, byte @Nullable [] value) {}
