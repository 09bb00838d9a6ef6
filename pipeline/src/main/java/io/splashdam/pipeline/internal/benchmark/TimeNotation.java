package io.splashdam.pipeline.internal.benchmark;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes times in the form that a sample has, so that the parsers of the application accept them.
 *
 * @param formatter null for a number since 1970
 * @param unitMs the milliseconds in one unit of such a number
 */
record TimeNotation(@Nullable DateTimeFormatter formatter, long unitMs) {
    private static final Pattern DATE_TIME = Pattern.compile(
            "\\d{4}-\\d\\d-\\d\\d([T ])\\d\\d:\\d\\d(:\\d\\d)?(?:\\.(\\d{1,9}))?(Z|[+-]\\d\\d(?::?\\d\\d)?)?");
    private static final Pattern SECONDS = Pattern.compile("\\d{9,10}");
    private static final Pattern MILLISECONDS = Pattern.compile("\\d{12,13}");

    /** The application may read a time without a zone in any zone. A local time of this zone is nowhere in the future. */
    private static final ZoneOffset EARLIEST_ZONE = ZoneOffset.ofHours(-12);

    /** Returns a text that is equal for times with the same notation, because it lacks all digits before the zone. */
    static String shapeOf(String text) {
        Matcher parts = DATE_TIME.matcher(text);
        int end = parts.matches() && parts.group(4) != null ? parts.start(4) : text.length();
        char[] shape = text.toCharArray();
        for (int i = 0; i < end; i++) {
            shape[i] = Character.isDigit(shape[i]) ? '0' : shape[i];
        }
        return new String(shape);
    }

    static boolean isDateTime(String text) {
        return DATE_TIME.matcher(text).matches();
    }

    /** Returns the notation of a date with a time, or of the seconds or milliseconds since 1970. */
    static Optional<TimeNotation> of(String text) {
        Matcher parts = DATE_TIME.matcher(text);
        if (parts.matches()) {
            return Optional.of(new TimeNotation(formatter(parts), 1));
        }
        if (SECONDS.matcher(text).matches()) {
            return Optional.of(new TimeNotation(null, 1_000));
        }
        return MILLISECONDS.matcher(text).matches() ? Optional.of(new TimeNotation(null, 1)) : Optional.empty();
    }

    private static DateTimeFormatter formatter(Matcher parts) {
        String zone = parts.group(4);
        String pattern = "uuuu-MM-dd'" + parts.group(1) + "'HH:mm"
                + (parts.group(2) == null ? "" : ":ss")
                + (parts.group(3) == null ? "" : "." + "S".repeat(parts.group(3).length()))
                + (zone == null ? "" : "'" + zone + "'");
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT)
                .withZone(zone == null ? EARLIEST_ZONE : ZoneOffset.of(zone));
    }

    /** Throws a {@link DateTimeException} for a date that does not exist. */
    long parseMs(String text) {
        return formatter == null
                ? Long.parseLong(text) * unitMs
                : Instant.from(formatter.parse(text)).toEpochMilli();
    }

    String format(long timeMs) {
        return formatter == null ? Long.toString(timeMs / unitMs) : formatter.format(Instant.ofEpochMilli(timeMs));
    }
}
