package io.splashdam.streams.engine.values;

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
    private static final int POINT = FORM.indexOf('.');
    private static final long END_SECOND = LocalDate.of(10_000, 1, 1).toEpochDay() * 86_400;

    private InstantText() {}

    public static String format(Instant instant) {
        if (instant.getEpochSecond() < 0 || instant.getEpochSecond() >= END_SECOND) {
            return instant.toString();
        }
        int nanos = instant.getNano();
        LocalDateTime time = LocalDateTime.ofEpochSecond(instant.getEpochSecond(), 0, ZoneOffset.UTC);
        char[] text = FORM.toCharArray();
        put(time.getYear(), text, 4);
        put(time.getMonthValue(), text, 7);
        put(time.getDayOfMonth(), text, 10);
        put(time.getHour(), text, 13);
        put(time.getMinute(), text, 16);
        put(time.getSecond(), text, POINT);
        put(nanos, text, POINT + 10);
        int end = POINT + (nanos == 0 ? 0 : nanos % 1_000_000 == 0 ? 4 : nanos % 1_000 == 0 ? 7 : 10);
        text[end] = 'Z';
        return new String(text, 0, end + 1);
    }

    private static void put(int number, char[] text, int end) {
        for (int rest = number, at = end - 1; rest > 0; rest /= 10, at--) {
            text[at] = (char) ('0' + rest % 10);
        }
    }

    public static Instant parse(String text) {
        Instant usual = parseUsual(text);
        return usual != null ? usual : Instant.parse(text);
    }

    /** Returns null unless the text has the usual form. Throws a {@code DateTimeException} if its day does not exist. */
    public static @Nullable Instant parseUsual(String text) {
        int end = text.length() - 1;
        if (hasUsualForm(text, end)) {
            int month = number(text, 5, 7);
            int day = number(text, 8, 10);
            int hour = number(text, 11, 13);
            int minute = number(text, 14, 16);
            int second = number(text, 17, POINT);
            // The formatter accepts 24:00:00 and leap seconds.
            if (hour < 24 && minute < 60 && second < 60) {
                int nanos = number(text, POINT + 1, end);
                for (int at = end; at < POINT + 10; at++) {
                    nanos *= 10;
                }
                long days = LocalDate.of(number(text, 0, 4), month, day).toEpochDay();
                return Instant.ofEpochSecond(days * 86_400 + hour * 3_600 + minute * 60 + second, nanos);
            }
        }
        return null;
    }

    private static boolean hasUsualForm(String text, int end) {
        if (end < POINT || end == POINT + 1 || end >= FORM.length() || text.charAt(end) != 'Z') {
            return false;
        }
        for (int at = 0; at < end; at++) {
            char found = text.charAt(at);
            if (FORM.charAt(at) == '0' ? found < '0' || found > '9' : found != FORM.charAt(at)) {
                return false;
            }
        }
        return true;
    }

    private static int number(String text, int start, int end) {
        int number = 0;
        for (int at = start; at < end; at++) {
            number = 10 * number + (text.charAt(at) - '0');
        }
        return number;
    }
}
