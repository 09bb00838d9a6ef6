package io.splashdam.streams.kstream;

import io.splashdam.streams.kstream.internals.Arguments;
import io.splashdam.streams.kstream.internals.TimeWindow;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAdjusters;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;

/**
 * Defines windows that are the days, weeks or months of a time zone, as {@code date_trunc} does in SQL. A window lasts
 * from local midnight to local midnight, so a day has 23 or 25 hours when daylight saving time begins or ends. No
 * argument may be null. Immutable. Kafka Streams does not have this class.
 *
 * <pre>{@code
 * orders.groupByKey().windowedBy(CalendarWindows.days(ZoneId.of("Europe/Berlin"))).count()
 * }</pre>
 */
public final class CalendarWindows extends Windows<TimeWindow> {
    /** No time zone has moved its clocks back by this much since 1970. */
    private static final Duration MAX_CLOCK_CHANGE = Duration.ofHours(12);

    /** Operators ask for the windows of a record, of the stream time and of holds, and for the windows before these. */
    private static final int MAX_RECENT_WINDOWS = 8;

    private final String name;
    private final Period length;
    private final TemporalAdjuster firstDay;
    private final ZoneId zone;
    private final long graceMs;

    /** The field must not be final, because the fingerprint of a pipeline includes all final fields. */
    private boolean hasGracePeriod;

    /**
     * The windows that were calculated last, the latest first. Each change replaces the array. The field must not be final,
     * because the fingerprint of a pipeline includes all final fields.
     */
    private volatile TimeWindow[] recent = {};

    private CalendarWindows(String name, Period length, TemporalAdjuster firstDay, ZoneId zone, long graceMs) {
        this.name = name;
        this.length = length;
        this.firstDay = firstDay;
        this.zone = Objects.requireNonNull(zone, "zone cannot be null").normalized();
        this.graceMs = graceMs;
    }

    /** Creates days without a grace period. */
    public static CalendarWindows days(ZoneId zone) {
        return new CalendarWindows("days", Period.ofDays(1), day -> day, zone, 0);
    }

    /** Creates weeks without a grace period. They begin on Monday, as in ISO 8601. */
    public static CalendarWindows weeks(ZoneId zone) {
        return weeks(zone, DayOfWeek.MONDAY);
    }

    /** Creates weeks that begin on {@code firstDay}, without a grace period. */
    public static CalendarWindows weeks(ZoneId zone, DayOfWeek firstDay) {
        TemporalAdjuster first = TemporalAdjusters.previousOrSame(firstDay);
        return new CalendarWindows("weeks from " + firstDay, Period.ofWeeks(1), first, zone, 0);
    }

    /** Creates months without a grace period. */
    public static CalendarWindows months(ZoneId zone) {
        return new CalendarWindows("months", Period.ofMonths(1), TemporalAdjusters.firstDayOfMonth(), zone, 0);
    }

    /**
     * Returns windows that accept records until stream time has passed their end by {@code afterWindowEnd}.
     *
     * @throws IllegalArgumentException if the duration is negative
     */
    public CalendarWindows withGrace(Duration afterWindowEnd) {
        var windows =
                new CalendarWindows(name, length, firstDay, zone, Arguments.nonNegativeMs(afterWindowEnd, "grace"));
        windows.hasGracePeriod = true;
        return windows;
    }

    /** Returns the local date on which a window begins. */
    public LocalDate dateOf(Window window) {
        return LocalDate.ofInstant(window.startTime(), zone);
    }

    /** Returns a serde that reads keys in these windows from a topic. The bytes are those of any time window. */
    public <K> Serde<Windowed<K>> keySerde(Serde<K> keys) {
        Serde<Windowed<K>> serde = WindowedSerdes.timeWindowedSerdeFrom(keys, size());
        ((TimeWindowedDeserializer<K>) serde.deserializer()).calendar = this;
        return serde;
    }

    /** Returns the window that contains a timestamp, in milliseconds since 1970. No window begins before 0. */
    public TimeWindow windowOf(long timestampMs) {
        long timeMs = Math.max(0, timestampMs);
        TimeWindow[] known = recent;
        for (TimeWindow window : known) {
            if (window.start() <= timeMs && timeMs < window.end()) {
                return window;
            }
        }
        TimeWindow[] more = new TimeWindow[Math.min(MAX_RECENT_WINDOWS, known.length + 1)];
        more[0] = calculate(timeMs);
        System.arraycopy(known, 0, more, 1, more.length - 1);
        recent = more;
        return more[0];
    }

    private TimeWindow calculate(long timestampMs) {
        Instant time = Instant.ofEpochMilli(timestampMs);
        LocalDate first = LocalDate.ofInstant(time, zone).with(firstDay);
        long endMs = startMs(first.plus(length));
        // Clocks that are set back across midnight repeat a date whose window has ended.
        return timestampMs < endMs ? new TimeWindow(Math.max(0, startMs(first)), endMs) : calculate(endMs);
    }

    private long startMs(LocalDate day) {
        return day.atStartOfDay(zone).toInstant().toEpochMilli();
    }

    @Override
    public Map<Long, TimeWindow> windowsFor(long timestampMs) {
        TimeWindow window = windowOf(timestampMs);
        return Map.of(window.start(), window);
    }

    /** Returns an upper bound in milliseconds: 1, 7 or 31 days, and 12 hours for changes of the clocks. */
    @Override
    public long size() {
        long days = length.getDays() + 31 * length.toTotalMonths();
        return MAX_CLOCK_CHANGE.plusDays(days).toMillis();
    }

    @Override
    public long gracePeriodMs() {
        return graceMs;
    }

    /**
     * Returns true after {@link #withGrace}. Otherwise a pipeline keeps the windows open, unless the
     * topology needs them to close.
     */
    public boolean hasGracePeriod() {
        return hasGracePeriod;
    }

    /** Returns a text such as {@code calendar days in Europe/Berlin}, which identifies the windows between runs. */
    @Override
    public String toString() {
        return "calendar " + name + " in " + zone;
    }
}
