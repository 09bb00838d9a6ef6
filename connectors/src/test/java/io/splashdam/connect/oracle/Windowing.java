package io.splashdam.connect.oracle;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.kstream.CalendarWindows;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Window;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.kstream.Windows;
import java.time.Duration;
import java.time.ZoneId;

/**
 * Sums the events of each shop in windows, once with operators and once with SQL.
 *
 * @param size the size of a tumbling window, half the size of a hopping window, or the inactivity gap of a session
 * @param savesLateRecords whether late records are written to {@link #LATE_TOPIC}
 */
record Windowing(Kind kind, Duration size, Duration grace, Emit emit, boolean savesLateRecords) {
    static final String LATE_TOPIC = "late";
    private static final ZoneId OSLO = ZoneId.of("Europe/Oslo");

    enum Kind {
        TUMBLING,
        HOPPING,
        DAYS,
        WEEKS,
        MONTHS,
        SESSIONS
    }

    enum Emit {
        UPDATES,
        ON_WINDOW_CLOSE,
        SUPPRESSED
    }

    String name() {
        return "%s (size %s, grace %s, %s%s)".formatted(kind, size, grace, emit, savesLateRecords ? ", saving" : "");
    }

    KTable<Windowed<String>, Event> sums(KStream<String, Event> events) {
        var strategy = emit == Emit.ON_WINDOW_CLOSE ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
        KTable<Windowed<String>, Event> sums;
        if (kind == Kind.SESSIONS) {
            var windowed = events.groupByKey().windowedBy(SessionWindows.ofInactivityGapAndGrace(size, grace));
            sums = (savesLateRecords ? windowed.withLateRecords(LATE_TOPIC) : windowed)
                    .emitStrategy(strategy)
                    .reduce(Event::plus);
        } else {
            var windowed = events.groupByKey().windowedBy(fixedWindows());
            sums = (savesLateRecords ? windowed.withLateRecords(LATE_TOPIC) : windowed)
                    .emitStrategy(strategy)
                    .reduce(Event::plus);
        }
        return emit == Emit.SUPPRESSED
                ? sums.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                : sums;
    }

    private Windows<?> fixedWindows() {
        return switch (kind) {
            case TUMBLING -> TimeWindows.ofSizeAndGrace(size, grace);
            case HOPPING ->
                TimeWindows.ofSizeAndGrace(size.multipliedBy(2), grace).advanceBy(size);
            case DAYS -> CalendarWindows.days(OSLO).withGrace(grace);
            case WEEKS -> CalendarWindows.weeks(OSLO).withGrace(grace);
            case MONTHS -> CalendarWindows.months(OSLO).withGrace(grace);
            case SESSIONS -> throw new IllegalStateException("Expected windows of a fixed size, but got sessions");
        };
    }

    KeyValue<String, Event> toEvent(Windowed<String> shop, Event sum) {
        return KeyValue.pair(shop.key(), new Event(label(shop), sum.at(), sum.cents()));
    }

    /** Returns the key and the column {@code period} of the SQL, as in {@code s1@2025-03-30}. */
    String label(Windowed<String> key) {
        Window window = key.window();
        String period = switch (kind) {
            case TUMBLING, HOPPING -> Long.toString(window.start());
            case DAYS, WEEKS, MONTHS ->
                window.startTime().atZone(OSLO).toLocalDate().toString();
            case SESSIONS -> window.start() + "-" + window.end();
        };
        return key.key() + "@" + period;
    }

    /** Returns a query with the columns {@code shop, period, ms, cents}. */
    String sumsSql() {
        return "SELECT shop, period, max(ms) ms, sum(cents) cents FROM (" + periodsSql() + ") GROUP BY shop, period";
    }

    private String periodsSql() {
        long ms = size.toMillis();
        return switch (kind) {
            case TUMBLING -> "SELECT *, ms - ms % " + ms + " period FROM events";
            case HOPPING ->
                "SELECT *, ms - ms % " + ms + " - back period FROM events, (SELECT 0 back UNION SELECT " + ms + ")";
            case DAYS -> localDateSql("'start of day'");
            case WEEKS -> localDateSql("'weekday 0', '-6 days'");
            case MONTHS -> localDateSql("'start of month'");
            case SESSIONS -> """
                    SELECT *, min(ms) OVER session || '-' || max(ms) OVER session period
                    FROM (SELECT *, sum(begins) OVER (PARTITION BY shop ORDER BY ms) number
                      FROM (SELECT *, coalesce(ms - lag(ms) OVER (PARTITION BY shop ORDER BY ms) > %d, 1) begins
                        FROM events))
                    WINDOW session AS (PARTITION BY shop, number)""".formatted(ms);
        };
    }

    /** SQLite has no time zones, so the query contains the offsets of Oslo. */
    private static String localDateSql(String modifiers) {
        return "SELECT *, date(ms / 1000 + iif(ms >= %d AND ms < %d, 7200, 3600), 'unixepoch', %s) period FROM events"
                .formatted(RandomRows.SUMMER_TIME.toEpochMilli(), RandomRows.WINTER_TIME.toEpochMilli(), modifiers);
    }
}
