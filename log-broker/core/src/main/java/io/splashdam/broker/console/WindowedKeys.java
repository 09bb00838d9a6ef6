package io.splashdam.broker.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the windowed keys of Kafka Streams without their serde. The result is a guess for people, and must not decide anything.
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

    /** Matches the tag of a declared type (ADR 150). */
    private static final Pattern TAG = Pattern.compile("\377(?:key of )?[\\w.$]{3,}:");

    private WindowedKeys() {}

    /** Returns a text such as {@code Oslo@2026-03-02T00:00:00Z}, or null if the bytes do not look like a windowed key. */
    public static @Nullable String describe(byte[] bytes, int from, int to) {
        ByteBuffer view = ByteBuffer.wrap(bytes);
        int last = to - Long.BYTES;
        String session = keyBeforeTime(view, from, last - Long.BYTES);
        if (session != null && isTime(view.getLong(last)) && view.getLong(last) <= view.getLong(last - Long.BYTES)) {
            return session + "@" + time(view, last) + "/" + time(view, last - Long.BYTES);
        }
        for (int at : new int[] {last, last - Integer.BYTES}) {
            String key = keyBeforeTime(view, from, at);
            if (key != null) {
                return key + "@" + time(view, at);
            }
        }
        return null;
    }

    /** Returns null unless a time is at this position, and text or an integer precedes it. */
    private static @Nullable String keyBeforeTime(ByteBuffer view, int from, int at) {
        if (at <= from || !isTime(view.getLong(at))) {
            return null;
        }
        Matcher tag = TAG.matcher(new String(view.array(), from, at - from, ISO_8859_1));
        int start = tag.lookingAt() ? from + tag.end() : from;
        String text = new String(view.array(), start, at - start, UTF_8);
        if (text.chars().noneMatch(each -> Character.isISOControl(each) || each == '\uFFFD')) {
            return text;
        }
        return switch (at - start) {
            case Long.BYTES -> Long.toString(view.getLong(start));
            case Integer.BYTES -> Integer.toString(view.getInt(start));
            default -> null;
        };
    }

    private static boolean isTime(long timeMs) {
        return timeMs >= MIN_TIME_MS && timeMs < MAX_TIME_MS;
    }

    private static Instant time(ByteBuffer view, int at) {
        return Instant.ofEpochMilli(view.getLong(at));
    }
}
