package io.splashdam.streams.serde;

import static io.splashdam.streams.serde.PlainTokens.mask;
import static io.splashdam.streams.serde.PlainTokens.wordAt;

import org.jspecify.annotations.Nullable;

/**
 * Returns the same string for the short texts that a component has had before, such as codes or names of cities. Such a
 * string needs no memory, has its hash code, and is in the processor's cache ("JSON" in docs/internals/performance-notes.md).
 *
 * <p>A slot keeps its first text, so threads soon only read the table. Thread-safe without locks, because entries are immutable.
 */
final class KnownTexts {
    private static final int SLOT_BITS = 9;
    private static final int MAX_BYTES = 3 * Long.BYTES;
    private static final long MIXER = 0x9E3779B97F4A7C15L;

    private final @Nullable Entry[] slots = new Entry[1 << SLOT_BITS];

    /** The bytes are followed by zeros, which no text of JSON contains. */
    private record Entry(long first, long second, long third, String text) {}

    /** Has the result of {@link PlainTokens#text}. */
    String of(byte[] json, int from, int to) {
        int length = to - from;
        if (length > MAX_BYTES) {
            return PlainTokens.text(json, from, to);
        }
        long first = wordAt(json, from) & mask(length);
        long second = 0;
        long third = 0;
        if (length > Long.BYTES) {
            second = wordAt(json, from + Long.BYTES) & mask(length - Long.BYTES);
            third = wordAt(json, from + 2 * Long.BYTES) & mask(length - 2 * Long.BYTES);
        }
        int slot = (int) (((third * MIXER + second) * MIXER + first) * MIXER >>> Long.SIZE - SLOT_BITS);
        Entry known = slots[slot];
        if (known != null && ((known.first ^ first) | (known.second ^ second) | (known.third ^ third)) == 0) {
            return known.text;
        }
        String text = PlainTokens.text(json, from, to);
        if (known == null) {
            slots[slot] = new Entry(first, second, third, text);
        }
        return text;
    }
}
