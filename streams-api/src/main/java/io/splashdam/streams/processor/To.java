package io.splashdam.streams.processor;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Specifies the child to which {@link ProcessorContext#forward(Object, Object, To)} sends a record, and the record's
 * timestamp. Not thread-safe.
 */
public class To {
    /** The name of the child, or null for all children. */
    protected @Nullable String childName;

    /** The timestamp in milliseconds since 1970, or -1 for that of the current record. */
    protected long timestamp;

    private To(@Nullable String childName, long timestampMs) {
        this.childName = childName;
        this.timestamp = timestampMs;
    }

    /** Creates a copy. */
    protected To(To other) {
        this(other.childName, other.timestamp);
    }

    /** Sends a record to one child. */
    public static To child(String childName) {
        return new To(childName, -1);
    }

    /** Sends a record to all children. */
    public static To all() {
        return new To(null, -1);
    }

    /** Sets the timestamp in milliseconds since 1970, and returns this object. */
    public To withTimestamp(long timestampMs) {
        timestamp = timestampMs;
        return this;
    }

    /** Takes the child and the timestamp of another object. */
    protected void update(To other) {
        childName = other.childName;
        timestamp = other.timestamp;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof To that && timestamp == that.timestamp && Objects.equals(childName, that.childName);
    }

    /** Throws an {@link UnsupportedOperationException}, because this object is mutable. */
    @Override
    public int hashCode() {
        throw new UnsupportedOperationException("A To is mutable and has no hash code; do not use it as a key");
    }

    @Override
    public String toString() {
        return "To{childName='" + childName + "', timestamp=" + timestamp + "}";
    }
}
