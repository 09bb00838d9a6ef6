package io.splashdam.state;

/** Describes the layout of the values in a store. */
public enum ValueLayout {
    /** The serialized value. */
    PLAIN(0, false),

    /**
     * A timestamp of eight bytes (big-endian, in milliseconds) and the serialized value. In the changelog, the
     * timestamp is that of the record.
     */
    TIMESTAMPED(Long.BYTES, false),

    /** {@link StoredHeaders} and the serialized value. In the changelog, the headers are those of the record. */
    HEADERS(0, true),

    /** A timestamp as in {@link #TIMESTAMPED}, followed by the layout {@link #HEADERS}. */
    TIMESTAMPED_HEADERS(Long.BYTES, true);

    private final int prefixBytes;
    private final boolean hasHeaders;

    ValueLayout(int prefixBytes, boolean hasHeaders) {
        this.prefixBytes = prefixBytes;
        this.hasHeaders = hasHeaders;
    }

    /** Returns the number of bytes before the headers, or before the serialized value if there are no headers. */
    public int prefixBytes() {
        return prefixBytes;
    }

    /** Returns true if each value begins with a timestamp. */
    public boolean hasTimestamp() {
        return prefixBytes > 0;
    }

    /** Returns true if each value has headers. */
    public boolean hasHeaders() {
        return hasHeaders;
    }

    /** Returns this layout with headers. */
    public ValueLayout withHeaders() {
        return hasTimestamp() ? TIMESTAMPED_HEADERS : HEADERS;
    }
}
