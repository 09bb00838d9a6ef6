package io.splashdam.broker.history;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * One file of the state-change log, as it is sent in a tagged field of DescribeLogDirs
 * (docs/internals/design/cluster.md). The request has a page without text, and the response has the first file with at
 * least that number, or {@link #END}. Immutable.
 */
public record HistoryPage(long number, String text) {
    /** The tag of the field (KIP-482). Kafka numbers its own tags from 0, and ignores unknown ones. */
    public static final int TAG = 21_316;

    /** Says that there is no further file. */
    public static final HistoryPage END = new HistoryPage(-1, "");

    /** Returns the number as eight bytes, followed by the text. */
    public byte[] encode() {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        return ByteBuffer.allocate(Long.BYTES + bytes.length)
                .putLong(number)
                .put(bytes)
                .array();
    }

    /** Decodes a field. Returns empty if it is too short. */
    public static Optional<HistoryPage> decode(byte[] field) {
        ByteBuffer in = ByteBuffer.wrap(field);
        return field.length < Long.BYTES
                ? Optional.empty()
                : Optional.of(new HistoryPage(
                        in.getLong(), StandardCharsets.ISO_8859_1.decode(in).toString()));
    }
}
