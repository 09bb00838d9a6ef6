package io.splashdam.streams.engine.values;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/**
 * Has the results of {@link Instant#toString} and {@link Instant#parse}, but needs no formatter for the usual form, such as
 * {@code 2026-03-01T12:00:05.250Z} ("JSON" in docs/internals/performance-notes.md).
 */
public final class InstantText {
    private static final String FORM = "0000-00-00T00:00:00.000000000Z";
    private static final String DATE_FORM = "0000-00-00";
    private static final int POINT = FORM.indexOf('.');
    private static final long END_SECOND = LocalDate.of(10_000, 1, 1).toEpochDay() * 86_400;

    private InstantText() {}

    public static String format(Instant instant) {
        if (instant.getEpochSecond() < 0 || instant.getEpochSecond() >= END_SECOND) {
            return instant.toString();
        }
        int nanos = instant.getNano();
        LocalDateTime time = LocalDateTime.ofEpochSecond(instant.getEpochSecond(), 0, ZoneOffset.UTC);
        byte[] text = FORM.getBytes(ISO_8859_1);
        put(time.getYear(), text, 4);
        put(time.getMonthValue(), text, 7);
        put(time.getDayOfMonth(), text, 10);
        put(time.getHour(), text, 13);
        put(time.getMinute(), text, 16);
        put(time.getSecond(), text, POINT);
        put(nanos, text, POINT + 10);
        int end = POINT + (nanos == 0 ? 0 : nanos % 1_000_000 == 0 ? 4 : nanos % 1_000 == 0 ? 7 : 10);
        text[end] = 'Z';
        return new String(text, 0, end + 1, ISO_8859_1);
    }

    /** Has the result of {@link LocalDate#toString}. */
    public static String format(LocalDate date) {
        if (date.getYear() < 0 || date.getYear() >= 10_000) {
            return date.toString();
        }
        byte[] text = DATE_FORM.getBytes(ISO_8859_1);
        put(date.getYear(), text, 4);
        put(date.getMonthValue(), text, 7);
        put(date.getDayOfMonth(), text, 10);
        return new String(text, ISO_8859_1);
    }

    private static void put(int number, byte[] text, int end) {
        for (int rest = number, at = end - 1; rest > 0; rest /= 10, at--) {
            text[at] = (byte) ('0' + rest % 10);
        }
    }

    public static Instant parse(String text) {
        Instant usual = parseUsual(text);
        return usual != null ? usual : Instant.parse(text);
    }

    /** Returns null unless the text has the usual form. Throws a {@code DateTimeException} if its day does not exist. */
    public static @Nullable Instant parseUsual(String text) {
        byte[] bytes = text.getBytes(ISO_8859_1);
        return parseUsual(bytes, 0, bytes.length);
    }

    /** Does the same for a range of ASCII bytes. */
    public static @Nullable Instant parseUsual(byte[] text, int at, int length) {
        int end = length - 1;
        if (end < POINT || end == POINT + 1 || end >= FORM.length() || !hasSeparators(text, at, end)) {
            return null;
        }
        int century = twoDigits(text, at);
        int year = twoDigits(text, at + 2);
        int month = twoDigits(text, at + 5);
        int day = twoDigits(text, at + 8);
        int hour = twoDigits(text, at + 11);
        int minute = twoDigits(text, at + 14);
        int second = twoDigits(text, at + 17);
        int nanos = end == POINT ? 0 : nanos(text, at + POINT + 1, at + end);
        // The formatter accepts 24:00:00 and leap seconds.
        if ((century | year | month | day | hour | minute | second | nanos) < 0
                || hour > 23
                || minute > 59
                || second > 59) {
            return null;
        }
        long days = LocalDate.of(100 * century + year, month, day).toEpochDay();
        return Instant.ofEpochSecond(days * 86_400 + hour * 3_600 + minute * 60 + second, nanos);
    }

    /** Returns null unless the text is a date such as {@code 2026-03-01}. Throws a {@code DateTimeException} if that day does not exist. */
    public static @Nullable LocalDate parseUsualDate(String text) {
        byte[] bytes = text.getBytes(ISO_8859_1);
        if (bytes.length != DATE_FORM.length() || bytes[4] != '-' || bytes[7] != '-') {
            return null;
        }
        int century = twoDigits(bytes, 0);
        int year = twoDigits(bytes, 2);
        int month = twoDigits(bytes, 5);
        int day = twoDigits(bytes, 8);
        return (century | year | month | day) < 0 ? null : LocalDate.of(100 * century + year, month, day);
    }

    private static boolean hasSeparators(byte[] text, int at, int end) {
        return text[at + 4] == '-'
                && text[at + 7] == '-'
                && text[at + 10] == 'T'
                && text[at + 13] == ':'
                && text[at + 16] == ':'
                && (end == POINT || text[at + POINT] == '.')
                && text[at + end] == 'Z';
    }

    /** Returns -1 for other characters than digits. */
    private static int twoDigits(byte[] text, int at) {
        int tens = text[at] - '0';
        int ones = text[at + 1] - '0';
        return (tens | ones | (9 - tens) | (9 - ones)) < 0 ? -1 : 10 * tens + ones;
    }

    /** Reads up to nine digits after the point. Returns -1 for other characters. */
    private static int nanos(byte[] text, int from, int to) {
        int nanos = 0;
        for (int at = from; at < from + 9; at++) {
            int digit = at < to ? text[at] - '0' : 0;
            if (digit < 0 || digit > 9) {
                return -1;
            }
            nanos = 10 * nanos + digit;
        }
        return nanos;
    }
}
