package io.splashdam.streams.serde;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.splashdam.streams.engine.values.DateText;
import io.splashdam.streams.engine.values.InstantText;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.time.temporal.TemporalQuery;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the dates and times of one field: with the pattern of its {@link JsonFormat}, or else as ISO 8601, in the forms
 * of SQL, such as {@code 2026-01-01 00:46:40+00}, and in those of {@link DateText}. It never guesses a zone, and never drops a part of a text. Thread-safe.
 */
final class TimeText {
    static final TimeText STANDARD = new TimeText("", null, null);

    private static final String DECLARE_ZONE = "name the zone with @JsonFormat(timezone = \"UTC\")";
    private static final String UTC = " UTC";

    /** Matches a year that ISO 8601 writes with a sign: one with more than four digits, or one before Christ. */
    private static final Pattern REMOTE_YEAR = Pattern.compile("(\\d{4,9})(-\\d\\d.*?)( BC)?");

    private static final int YEAR_DIGITS = 4;
    private static final int DATE_LENGTH = "2026-03-01".length();
    private static final DateTimeFormatter ISO_YEAR = DateTimeFormatter.ofPattern("uuuu", Locale.ROOT);

    /** The lenient offset accepts {@code +05}, {@code +0530} and {@code +05:30}. */
    private static final DateTimeFormatter OFFSET = new DateTimeFormatterBuilder()
            .appendPattern("[ ]")
            .parseLenient()
            .appendOffset("+HH", "Z")
            .parseStrict()
            .toFormatter(Locale.ROOT);

    private static final DateTimeFormatter TIME_WITH_OFFSET = strict(
            new DateTimeFormatterBuilder()
                    .parseCaseInsensitive()
                    .append(DateTimeFormatter.ISO_LOCAL_TIME)
                    .append(OFFSET),
            Locale.ROOT);

    private static final DateTimeFormatter DATE_AND_MORE = strict(
            new DateTimeFormatterBuilder()
                    .parseCaseInsensitive()
                    .append(DateTimeFormatter.ISO_LOCAL_DATE)
                    .optionalStart()
                    .appendLiteral('T')
                    .append(DateTimeFormatter.ISO_LOCAL_TIME)
                    .appendOptional(OFFSET)
                    .parseCaseSensitive()
                    .appendPattern("['['VV']']"),
            Locale.ROOT);

    /** Thrown for a valid text that does not fit the class. The message follows the text in a sentence. */
    @SuppressWarnings("serial")
    static final class Mismatch extends DateTimeException {
        Mismatch(String reason) {
            super(reason);
        }
    }

    /** Empty unless the field has one. It stays for a text that is read as ISO 8601 instead. */
    private final String pattern;

    /** Null without a pattern. */
    private final @Nullable DateTimeFormatter formatter;

    /** The zone of texts that have none. */
    private final @Nullable ZoneId zone;

    private TimeText(String pattern, @Nullable DateTimeFormatter formatter, @Nullable ZoneId zone) {
        this.pattern = pattern;
        this.formatter = formatter;
        this.zone = zone;
    }

    /**
     * Returns the rules of an annotation.
     *
     * @throws IllegalArgumentException if its pattern is invalid
     * @throws DateTimeException if its zone is unknown
     */
    static TimeText of(JsonFormat.Value format) {
        ZoneId zone = format.hasTimeZone() ? ZoneId.of(format.timeZoneAsString()) : null;
        if (!format.hasPattern()) {
            return new TimeText("", null, zone);
        }
        var builder = new DateTimeFormatterBuilder().parseCaseInsensitive().appendPattern(format.getPattern());
        if (format.getPattern().indexOf('y') >= 0) {
            // A strict formatter requires an era for "yyyy".
            builder.parseDefaulting(ChronoField.ERA, 1);
        }
        Locale locale = format.hasLocale() ? format.getLocale() : Locale.ENGLISH;
        return new TimeText(format.getPattern(), strict(builder, locale), zone);
    }

    /** The default style would read February 30 as February 28. */
    private static DateTimeFormatter strict(DateTimeFormatterBuilder builder, Locale locale) {
        return builder.toFormatter(locale).withResolverStyle(ResolverStyle.STRICT);
    }

    boolean hasPattern() {
        return formatter != null;
    }

    /**
     * Returns the rules without the pattern if a text does not look like it. Tables and Parquet files give their times as
     * ISO 8601, whichever pattern a field has.
     */
    TimeText forText(String text) {
        if (formatter == null) {
            return this;
        }
        var position = new ParsePosition(0);
        boolean looksLikePattern =
                formatter.parseUnresolved(text, position) != null && position.getIndex() == text.length();
        return looksLikePattern ? this : new TimeText(pattern, null, zone);
    }

    /** Describes the texts that can be read. */
    String expected() {
        return !pattern.isEmpty()
                ? "expected the pattern " + pattern
                : "expected ISO 8601 text; declare another form with @JsonFormat(pattern = \"…\")";
    }

    Instant instant(String text) {
        if (formatter == null && text.endsWith("Z") && text.indexOf(' ') < 0) {
            try {
                return InstantText.parse(text);
            } catch (DateTimeException e) {
                // The general form also accepts a time without seconds.
            }
        }
        return zonedDateTime(text).toInstant();
    }

    OffsetDateTime offsetDateTime(String text) {
        return zonedDateTime(text).toOffsetDateTime();
    }

    ZonedDateTime zonedDateTime(String text) {
        TemporalAccessor parsed = parse(text);
        if (parsed.isSupported(ChronoField.INSTANT_SECONDS)) {
            return ZonedDateTime.from(parsed);
        }
        LocalDateTime local = local(parsed);
        ZoneId own = parsed.query(TemporalQueries.zone());
        ZoneId known = own != null ? own : zone;
        if (known == null) {
            throw new Mismatch("has no zone; declare a LocalDateTime, or " + DECLARE_ZONE);
        }
        int offsets = known.getRules().getValidOffsets(local).size();
        if (offsets != 1) {
            throw new Mismatch((offsets == 0 ? "does not exist in " : "occurs twice in ") + known
                    + ", because the clocks were changed; export it with its offset, or declare a LocalDateTime");
        }
        return local.atZone(known);
    }

    LocalDateTime localDateTime(String text) {
        // The usual forms need no formatter.
        Instant inUtc = formatter != null
                ? null
                : InstantText.parseUsual(
                        text.length() == DATE_LENGTH ? text + "T00:00:00Z" : text.replace(' ', 'T') + 'Z');
        if (inUtc != null) {
            return LocalDateTime.ofInstant(inUtc, ZoneOffset.UTC);
        }
        TemporalAccessor parsed = parse(text);
        // A pattern with a zone says that the zone is expected.
        if (formatter == null && parsed.query(TemporalQueries.zone()) != null) {
            throw new Mismatch("has a zone, which would be lost; declare an Instant or an OffsetDateTime");
        }
        return local(parsed);
    }

    LocalDate localDate(String text) {
        if (formatter != null) {
            return formatter.parse(text, LocalDate::from);
        }
        LocalDate usual = InstantText.parseUsualDate(text);
        if (usual != null) {
            return usual;
        }
        LocalDateTime time = localDateTime(text);
        if (!time.toLocalTime().equals(LocalTime.MIDNIGHT)) {
            throw new Mismatch("has a time of day, which would be lost; declare a LocalDateTime");
        }
        return time.toLocalDate();
    }

    /** PostgreSQL rounds {@link LocalTime#MAX} to {@code 24:00:00}, and its driver also reads that as the end of the day. */
    LocalTime localTime(String text) {
        return other(text, iso -> iso.equals("24:00:00") ? LocalTime.MAX : LocalTime.parse(iso), LocalTime::from);
    }

    OffsetTime offsetTime(String text) {
        return (formatter != null ? formatter : TIME_WITH_OFFSET).parse(text, OffsetTime::from);
    }

    /** Reads a class that has only one form, unless there is a pattern. */
    <T> T other(String text, Function<String, T> standard, TemporalQuery<T> from) {
        return formatter != null ? formatter.parse(text, from) : standard.apply(text);
    }

    private TemporalAccessor parse(String text) {
        if (formatter != null) {
            return formatter.parse(text);
        }
        // A pattern may declare another order than the usual one.
        String iso = pattern.isEmpty() ? DateText.toIso(text) : text;
        iso = iso.endsWith(UTC) ? iso.substring(0, iso.length() - UTC.length()) + "Z" : iso;
        iso = withIsoYear(iso);
        int space = iso.indexOf(' ');
        if (space > 0 && space < iso.indexOf(':')) {
            iso = iso.substring(0, space) + 'T' + iso.substring(space + 1);
        }
        return DATE_AND_MORE.parse(iso);
    }

    /**
     * Converts {@code 12000-01-01} to {@code +12000-01-01}, and {@code 0044-03-15 BC} to {@code -0043-03-15}. PostgreSQL
     * writes both forms, and {@code YearMonth.toString} the first.
     */
    static String withIsoYear(String text) {
        if (text.indexOf('-') <= YEAR_DIGITS && !text.endsWith(" BC")) {
            return text;
        }
        Matcher date = REMOTE_YEAR.matcher(text);
        if (!date.matches()) {
            return text;
        }
        int year = Integer.parseInt(date.group(1));
        return ISO_YEAR.format(Year.of(date.group(3) == null ? year : 1 - year)) + date.group(2);
    }

    /** A date stands for its midnight, because pandas leaves out the times of a column if all are midnight. */
    private static LocalDateTime local(TemporalAccessor parsed) {
        LocalTime time = parsed.query(TemporalQueries.localTime());
        if (time == null && hasPartOfTime(parsed)) {
            throw new DateTimeException("The pattern does not determine the time of day");
        }
        return LocalDate.from(parsed).atTime(time == null ? LocalTime.MIDNIGHT : time);
    }

    private static boolean hasPartOfTime(TemporalAccessor parsed) {
        return Stream.of(ChronoField.HOUR_OF_AMPM, ChronoField.MINUTE_OF_HOUR).anyMatch(parsed::isSupported);
    }

    /**
     * Returns the formatter that writes a class, or null without a pattern.
     *
     * @throws DateTimeException if the texts would not say which zone they have
     */
    @Nullable
    DateTimeFormatter writerOf(Class<?> type) {
        boolean isZoned = type == Instant.class || type == OffsetDateTime.class || type == ZonedDateTime.class;
        if (formatter == null || !isZoned) {
            return formatter;
        }
        if (zone != null) {
            return formatter.withZone(zone);
        }
        if (!writesZone(formatter)) {
            throw new DateTimeException("the pattern " + pattern + " has no zone; add XXX to it, or " + DECLARE_ZONE);
        }
        return type == Instant.class ? formatter.withZone(ZoneOffset.UTC) : formatter;
    }

    private static boolean writesZone(DateTimeFormatter formatter) {
        LocalDateTime any = LocalDate.EPOCH.atStartOfDay();
        return !formatter.format(any.atZone(ZoneOffset.UTC)).equals(formatter.format(any.atZone(ZoneOffset.MAX)));
    }
}
