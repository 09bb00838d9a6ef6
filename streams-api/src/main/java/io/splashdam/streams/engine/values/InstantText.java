package io.splashdam.streams.engine.values;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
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
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;

    // These words are the parts of the form that begin with the year, the day and the hour.
    private static final long FROM_YEAR = wordOfForm(0);
    private static final long FROM_DAY = wordOfForm(8);
    private static final long FROM_HOUR = wordOfForm(11);

    /** The days of a year before each month and at its end, first for a common year and then for a leap year. */
    private static final int[] MONTH_STARTS = {
        0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334, 365, 0, 31, 60, 91, 121, 152, 182, 213, 244, 274, 305,
        335, 366
    };

    /** The days from the beginning of the year 0 to that of 1970. */
    private static final int EPOCH_DAYS = 719_528;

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
        int end = indexOfZone(nanos);
        text[end] = 'Z';
        return new String(text, 0, end + 1, ISO_8859_1);
    }

    /** Has the result of {@code ISO_LOCAL_DATE_TIME} for the time in UTC. */
    public static String formatWithoutZone(Instant instant) {
        String text = format(instant);
        int end = text.length() - 1;
        while (instant.getNano() != 0 && text.charAt(end - 1) == '0') {
            end--;
        }
        return text.substring(0, end);
    }

    private static int indexOfZone(int nanos) {
        return POINT + (nanos == 0 ? 0 : nanos % 1_000_000 == 0 ? 4 : nanos % 1_000 == 0 ? 7 : 10);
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
        if (end < POINT || text[at + end] != 'Z') {
            return null;
        }
        long fromYear = pairs(text, at, FROM_YEAR);
        long fromDay = pairs(text, at + 8, FROM_DAY);
        long fromHour = pairs(text, at + 11, FROM_HOUR);
        int hour = pair(fromHour, 0);
        int minute = pair(fromHour, 3);
        int second = pair(fromHour, 6);
        int nanos = end == POINT ? 0 : nanos(text, at + POINT, at + end);
        // The formatter accepts 24:00:00 and leap seconds.
        if ((fromYear | fromDay | fromHour | nanos | (23 - hour) | (59 - minute) | (59 - second)) < 0) {
            return null;
        }
        long days = epochDay(pair(fromYear, 0), pair(fromYear, 2), pair(fromYear, 5), pair(fromDay, 0));
        return Instant.ofEpochSecond(days * 86_400 + hour * 3_600 + minute * 60 + second, nanos);
    }

    private static long wordOfForm(int at) {
        return (long) LONG.get(FORM.getBytes(ISO_8859_1), at);
    }

    /** Returns a word whose bytes are the numbers of two digits that begin at them, or -1 if the text does not have the form. */
    private static long pairs(byte[] text, int at, long form) {
        long digits = (long) LONG.get(text, at) ^ form;
        // The last four bits of the form are 0 only for a digit.
        long separators = (form & 0x0f * ONES) + 0x0f * ONES >>> 4 & ONES;
        long tooLarge = (digits + (0x7f - 9) * ONES + 9 * separators | digits) & ONES << 7;
        return tooLarge != 0 ? -1 : 10 * digits + (digits >>> Byte.SIZE);
    }

    private static int pair(long pairs, int index) {
        return (int) (pairs >>> Byte.SIZE * index) & 0xff;
    }

    /** Has no branch for certain months or years, so compiled code stays valid while the times of an input advance. */
    private static long epochDay(int century, int yearOfCentury, int month, int day) {
        int year = 100 * century + yearOfCentury;
        // The first year of a century is a leap year if the century is divisible by 4.
        int leap = ((yearOfCentury + (century & yearOfCentury - 1 >> 31)) & 3) - 1 >>> 31;
        int index = 13 * leap + month;
        if (month < 1 || month > 12 || day < 1 || day > MONTH_STARTS[index] - MONTH_STARTS[index - 1]) {
            return LocalDate.of(year, month, day).toEpochDay();
        }
        int earlierLeapDays = 24 * century + (century >> 2) + (yearOfCentury >> 2) + 1 - leap;
        return 365 * year + earlierLeapDays + MONTH_STARTS[index - 1] + day - 1 - EPOCH_DAYS;
    }

    /** Returns true if a range of bytes has the usual form, with as many digits as {@link #format(Instant)} writes. */
    public static boolean isFormatted(byte[] text, int at, int length) {
        int nanos = nanosIfValid(text, at, length);
        return nanos >= 0 && length == indexOfZone(nanos) + 1;
    }

    /** Returns true if a range of bytes is a result of {@code ISO_LOCAL_DATE_TIME}, whose fraction does not end with a zero. */
    public static boolean isFormattedWithoutZone(byte[] text, int at, int length) {
        return nanosIfValid(withZone(text, at, length), 0, length + 1) >= 0
                && (length == POINT || text[at + length - 1] != '0');
    }

    /** Returns true if a range of bytes is a result of {@link #format(LocalDate)} with a year of four digits. */
    public static boolean isFormattedDate(byte[] text, int at, int length) {
        try {
            return parseUsualDate(text, at, length) != null;
        } catch (DateTimeException e) {
            return false;
        }
    }

    private static int nanosIfValid(byte[] text, int at, int length) {
        try {
            return parseUsual(text, at, length) instanceof Instant instant ? instant.getNano() : -1;
        } catch (DateTimeException e) {
            return -1;
        }
    }

    /** Reads a time without a zone as one in UTC. Otherwise like {@link #parseUsual(byte[], int, int)}. */
    public static @Nullable Instant parseUsualWithoutZone(byte[] text, int at, int length) {
        return parseUsual(withZone(text, at, length), 0, length + 1);
    }

    private static byte[] withZone(byte[] text, int at, int length) {
        byte[] copy = Arrays.copyOfRange(text, at, at + length + 1);
        copy[length] = 'Z';
        return copy;
    }

    /** Returns null unless the text is a date such as {@code 2026-03-01}. Throws a {@code DateTimeException} if that day does not exist. */
    public static @Nullable LocalDate parseUsualDate(String text) {
        byte[] bytes = text.getBytes(ISO_8859_1);
        return parseUsualDate(bytes, 0, bytes.length);
    }

    /** Does the same for a range of ASCII bytes. */
    public static @Nullable LocalDate parseUsualDate(byte[] text, int at, int length) {
        if (length != DATE_FORM.length() || text[at + 4] != '-' || text[at + 7] != '-') {
            return null;
        }
        int century = twoDigits(text, at);
        int year = twoDigits(text, at + 2);
        int month = twoDigits(text, at + 5);
        int day = twoDigits(text, at + 8);
        return (century | year | month | day) < 0 ? null : LocalDate.of(100 * century + year, month, day);
    }

    /** Returns -1 for other characters than digits. */
    private static int twoDigits(byte[] text, int at) {
        int tens = text[at] - '0';
        int ones = text[at + 1] - '0';
        return (tens | ones | (9 - tens) | (9 - ones)) < 0 ? -1 : 10 * tens + ones;
    }

    /** Reads a point and one to nine digits. Returns -1 for anything else. */
    private static int nanos(byte[] text, int point, int to) {
        int from = point + 1;
        if (text[point] != '.' || to == from || to > from + 9) {
            return -1;
        }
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
