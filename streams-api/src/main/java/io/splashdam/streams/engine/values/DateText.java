package io.splashdam.streams.engine.values;

import java.time.DateTimeException;
import java.time.Month;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts a date as people write it to ISO 8601, if it can mean only one day. A time may follow it. Pure.
 *
 * <pre>
 *   2026/03/02   2026-3-2   02.03.2026   2 Mar 2026   March 2, 2026   25/03/2026   03/25/2026 1:05 PM
 * </pre>
 */
public final class DateText {
    private static final String TIME =
            "(?:,?[ T](?<hour>\\d\\d?)(?<rest>:\\d\\d(?::[\\d.]+)?)(?:\\h?(?<half>[AaPp])[Mm])?(?<zone>.*))?";

    private static final List<Pattern> WITH_ONE_ORDER = List.of(
            Pattern.compile("(?<year>\\d{4})([-/.])(?<month>\\d\\d?)\\2(?<day>\\d\\d?)" + TIME),
            // Dates with points begin with the day or the year.
            Pattern.compile("(?<day>\\d\\d?)\\. ?(?<month>\\d\\d?)\\. ?(?<year>\\d{4})" + TIME),
            Pattern.compile("(?<day>\\d\\d?)\\.?[- ](?<month>[A-Za-z]{3,9})[.,]?[- ](?<year>\\d{4})" + TIME),
            Pattern.compile("(?<month>[A-Za-z]{3,9})\\.? (?<day>\\d\\d?),? (?<year>\\d{4})" + TIME));

    private static final Pattern WITH_TWO_ORDERS =
            Pattern.compile("(?<first>\\d\\d?)([-/])(?<second>\\d\\d?)\\2(?<year>\\d{4})" + TIME);

    private static final Pattern WITHOUT_CENTURY = Pattern.compile("\\d\\d?[-/.]\\d\\d?[-/.]\\d\\d?(?!\\d)");
    private static final int MONTHS = 12;
    private static final int HALF_DAY_HOURS = 12;

    /** Thrown for a date with several meanings. The message follows the text in a sentence. */
    @SuppressWarnings("serial")
    public static final class Ambiguous extends DateTimeException {
        Ambiguous(String unknown, String pattern) {
            super("does not show " + unknown + "; declare it in the class of the row, as in @JsonFormat(pattern = \""
                    + pattern + "\")");
        }
    }

    private DateText() {}

    /**
     * Returns a text in any other form unchanged. Does not check that the day exists.
     *
     * @throws Ambiguous for a text such as {@code 03/04/2026} or {@code 25.03.26}
     */
    public static String toIso(String text) {
        if (looksLikeIso(text)) {
            return text;
        }
        String date = text.strip();
        for (Pattern form : WITH_ONE_ORDER) {
            Matcher parts = form.matcher(date);
            if (parts.matches()) {
                return iso(parts, month(parts.group("month")), Integer.parseInt(parts.group("day")));
            }
        }
        Matcher parts = WITH_TWO_ORDERS.matcher(date);
        if (parts.matches()) {
            int first = Integer.parseInt(parts.group("first"));
            int second = Integer.parseInt(parts.group("second"));
            if (first != second && Math.max(first, second) <= MONTHS) {
                throw new Ambiguous("the order of day and month", "dd/MM/yyyy".replace("/", parts.group(2)));
            }
            return iso(parts, Math.min(first, second), Math.max(first, second));
        }
        if (WITHOUT_CENTURY.matcher(date).lookingAt()) {
            throw new Ambiguous("which number is the year", "dd/MM/yy");
        }
        return text;
    }

    private static boolean looksLikeIso(String text) {
        return (text.length() == "2026-03-02".length() || text.startsWith(":", "2026-03-02T10".length()))
                && text.charAt(4) == '-'
                && text.charAt(7) == '-'
                && Character.toUpperCase(text.charAt(text.length() - 1)) != 'M';
    }

    /** Returns 0 for a word that does not begin the English name of a month. */
    private static int month(String text) {
        for (Month month : Month.values()) {
            if (month.name().regionMatches(true, 0, text, 0, text.length())) {
                return month.getValue();
            }
        }
        return Character.isDigit(text.charAt(0)) ? Integer.parseInt(text) : 0;
    }

    /** Returns the matched text if it has no month, or an hour such as 13 PM. */
    private static String iso(Matcher parts, int month, int day) {
        String date = parts.group("year") + "-" + twoDigits(month) + "-" + twoDigits(day);
        String half = parts.group("half");
        int hour = parts.group("hour") == null ? -1 : Integer.parseInt(parts.group("hour"));
        if (month == 0 || (half != null && hour > HALF_DAY_HOURS)) {
            return parts.group();
        }
        if (half != null) {
            hour = hour % HALF_DAY_HOURS + (half.toLowerCase(Locale.ROOT).equals("p") ? HALF_DAY_HOURS : 0);
        }
        return hour < 0 ? date : date + "T" + twoDigits(hour) + parts.group("rest") + parts.group("zone");
    }

    private static String twoDigits(int number) {
        return number < 10 ? "0" + number : String.valueOf(number);
    }
}
