package io.splashdam.pipeline.internal.row;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/** Holds a plain name with its closing quote. A short one is compared as two numbers. Immutable. */
final class ExpectedName {
    private static final int SHORT_BYTES = 2 * Long.BYTES;

    private final byte[] text;
    private final long low;
    private final long high;
    private final long lowMask;
    private final long highMask;

    ExpectedName(String name) {
        text = (name + '"').getBytes(UTF_8);
        byte[] padded = Arrays.copyOf(text, SHORT_BYTES);
        low = PlainText.wordAt(padded, 0);
        high = PlainText.wordAt(padded, Long.BYTES);
        Arrays.fill(padded, 0, Math.min(text.length, SHORT_BYTES), (byte) -1);
        lowMask = PlainText.wordAt(padded, 0);
        highMask = PlainText.wordAt(padded, Long.BYTES);
    }

    int bytes() {
        return text.length;
    }

    /** Returns true if the name begins at an index, and its quote precedes {@code to}. */
    boolean isAt(byte[] json, int at, int to) {
        if (text.length > SHORT_BYTES || at > to - SHORT_BYTES) {
            return Arrays.equals(json, at, Math.min(to, at + text.length), text, 0, text.length);
        }
        return (PlainText.wordAt(json, at) & lowMask) == low
                && (PlainText.wordAt(json, at + Long.BYTES) & highMask) == high;
    }
}
