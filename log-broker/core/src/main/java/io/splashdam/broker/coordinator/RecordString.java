package io.splashdam.broker.coordinator;

import java.nio.charset.StandardCharsets;

/**
 * Checks the length of strings that are stored in coordinator records. Kafka's schemas for these records have 16-bit
 * lengths.
 */
public final class RecordString {
    /** The maximum length of a string in UTF-8 bytes. */
    public static final int MAX_BYTES = Short.MAX_VALUE;

    private static final int MAX_UTF8_BYTES_PER_CHAR = 3;

    private RecordString() {}

    /** Returns whether the value can be stored in a coordinator record. */
    public static boolean fits(String value) {
        return fits(value, 0);
    }

    /**
     * Returns whether the value can be stored in a coordinator record after a suffix was appended.
     *
     * @param suffixBytes the length of the suffix in UTF-8 bytes
     */
    public static boolean fits(String value, int suffixBytes) {
        int maxBytes = MAX_BYTES - suffixBytes;
        return value.length() <= maxBytes / MAX_UTF8_BYTES_PER_CHAR
                || value.getBytes(StandardCharsets.UTF_8).length <= maxBytes;
    }
}
