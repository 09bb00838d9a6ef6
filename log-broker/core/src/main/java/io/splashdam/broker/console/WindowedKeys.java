package io.splashdam.broker.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the windowed keys of Kafka Streams without their serde. The result is a guess for displays and searches, and must not affect processing.
 *
 * <pre>
 *   time window                  key | start:8
 *   time window in a changelog   key | start:8 | sequence:4
 *   session                      key | end:8 | start:8
 * </pre>
 */
public final class WindowedKeys {
    /** Numbers before 1971 and after 2200 are more likely counters or ids than times. */
    private static final long MIN_TIME_MS =
            Instant.parse("1971-01-01T00:00:00Z").toEpochMilli();

    private static final long MAX_TIME_MS =
            Instant.parse("2200-01-01T00:00:00Z").toEpochMilli();

    /** Matches the tag of a declared type (docs/internals/design/serialization.md). */
    private static final Pattern TAG = Pattern.compile("\377(?:key of )?[\\w.$]{3,}:");

    private WindowedKeys() {}

    /**
     * Locates the parts of a windowed key in its array.
     *
     * @param from the position of the key without its window, after any tag
     * @param to the position of the window
     */
    public record Parts(int from, int to, boolean isSession) {}

    /** Returns a text such as {@code Oslo@2026-03-02T00:00:00Z}, or null if the bytes do not look like a windowed key. */
    public static @Nullable String describe(byte[] bytes, int from, int to) {
        Parts parts = split(bytes, from, to);
        if (parts == null) {
            return null;
        }
        String start = parts.isSession() ? time(bytes, parts.to() + Long.BYTES) + "/" : "";
        return keyOf(bytes, parts.from(), parts.to()) + "@" + start + time(bytes, parts.to());
    }

    /** Returns null if the bytes do not look like a windowed key. It allocates nothing if they have no time. */
    public static @Nullable Parts split(byte[] bytes, int from, int to) {
        int last = to - Long.BYTES;
        Parts parts = keyBeforeTime(bytes, from, last - Long.BYTES, true);
        if (parts != null && isTime(longAt(bytes, last)) && longAt(bytes, last) <= longAt(bytes, parts.to())) {
            return parts;
        }
        parts = keyBeforeTime(bytes, from, last, false);
        return parts != null ? parts : keyBeforeTime(bytes, from, last - Integer.BYTES, false);
    }

    /** Returns null unless a time is at this position, and text or an integer precedes it. */
    private static @Nullable Parts keyBeforeTime(byte[] bytes, int from, int at, boolean isSession) {
        if (at <= from || !isTime(longAt(bytes, at))) {
            return null;
        }
        Matcher tag = TAG.matcher(new String(bytes, from, at - from, ISO_8859_1));
        int start = tag.lookingAt() ? from + tag.end() : from;
        return keyOf(bytes, start, at) == null ? null : new Parts(start, at, isSession);
    }

    private static @Nullable String keyOf(byte[] bytes, int from, int to) {
        String text = new String(bytes, from, to - from, UTF_8);
        if (text.chars().noneMatch(each -> Character.isISOControl(each) || each == '\uFFFD')) {
            return text;
        }
        return switch (to - from) {
            case Long.BYTES -> Long.toString(longAt(bytes, from));
            case Integer.BYTES -> Integer.toString(ByteBuffer.wrap(bytes).getInt(from));
            default -> null;
        };
    }

    private static boolean isTime(long timeMs) {
        return timeMs >= MIN_TIME_MS && timeMs < MAX_TIME_MS;
    }

    private static Instant time(byte[] bytes, int at) {
        return Instant.ofEpochMilli(longAt(bytes, at));
    }

    private static long longAt(byte[] bytes, int at) {
        long number = 0;
        for (int i = at; i < at + Long.BYTES; i++) {
            number = number << Byte.SIZE | (bytes[i] & 0xff);
        }
        return number;
    }
}
