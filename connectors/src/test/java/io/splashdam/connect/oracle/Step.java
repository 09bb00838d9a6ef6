package io.splashdam.connect.oracle;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.state.Stores;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Turns events into other events, once with operators and once with SQL.
 *
 * @param inputs what the step reads besides the events
 * @param sql selects the columns {@code shop, id, ms, cents} from the table {@code events}, which has the same columns
 */
record Step(
        String name,
        List<Input> inputs,
        BiFunction<StreamsBuilder, KStream<String, Event>, KStream<String, Event>> operators,
        String sql) {
    static final Consumed<String, Event> UNTIMED = Consumed.of(Event.class);
    static final Consumed<String, Event> TIMED = Consumed.of(Event.class).withEventTime(Event::at);

    /** The kinds of joins, with their names in SQL. */
    enum Join {
        INNER,
        LEFT,
        FULL
    }

    static Step filter() {
        return new Step(
                "filter",
                List.of(),
                (builder, events) -> events.filter((shop, event) -> event.cents() % 4 != 0),
                "SELECT * FROM events WHERE cents % 4 <> 0");
    }

    static Step changeKey() {
        return new Step(
                "change the key",
                List.of(),
                (builder, events) -> events.selectKey((shop, event) -> "s" + event.cents() % RandomRows.SHOPS),
                "SELECT 's' || (cents % " + RandomRows.SHOPS + "), id, ms, cents FROM events");
    }

    /** Makes later sums count the events. */
    static Step oneCentEach() {
        return new Step(
                "one cent each",
                List.of(),
                (builder, events) -> events.mapValues(event -> event.withCents(1)),
                "SELECT shop, id, ms, 1 FROM events");
    }

    static Step deduplicate(Duration period) {
        return new Step(
                "deduplicate within " + period,
                List.of(),
                (builder, events) -> events.deduplicate((shop, event) -> event.id(), period),
                "SELECT DISTINCT * FROM events");
    }

    static Step finalSums(Windowing windows) {
        return new Step(
                "sums of " + windows.name(),
                List.of(),
                (builder, events) -> windows.sums(events).toStream().map(windows::toEvent),
                "SELECT shop, shop || '@' || period, ms, cents FROM (" + windows.sumsSql() + ")");
    }

    static Step joinPlainTable(Input shops, Join join) {
        return new Step(
                join + " join with a plain table",
                List.of(shops),
                lookUp(join, builder -> builder.table(shops.name(), UNTIMED)),
                """
                SELECT e.shop, e.id, e.ms, e.cents + coalesce(s.cents, 0)
                FROM events e %s JOIN shops s ON s.shop = e.shop""".formatted(join));
    }

    static Step joinVersionedTable(Input fees, Join join, Duration history) {
        return new Step(
                join + " join with a table with a history of " + history,
                List.of(fees),
                lookUp(
                        join,
                        builder -> builder.table(
                                fees.name(),
                                TIMED,
                                Materialized.as(Stores.persistentVersionedKeyValueStore("fees", history)))),
                feeOfItsTime(join));
    }

    /** The operators can differ from the SQL, but must report each event for which they do. */
    static Step joinUnversionedTable(Input fees, Join join) {
        return new Step(
                join + " join with an unversioned table with event times",
                List.of(fees),
                lookUp(join, builder -> builder.table(fees.name(), TIMED)),
                feeOfItsTime(join));
    }

    private static BiFunction<StreamsBuilder, KStream<String, Event>, KStream<String, Event>> lookUp(
            Join join, Function<StreamsBuilder, KTable<String, Event>> table) {
        return (builder, events) -> join == Join.INNER
                ? events.join(table.apply(builder), Event::plusRow)
                : events.leftJoin(table.apply(builder), Event::plusRow);
    }

    private static String feeOfItsTime(Join join) {
        return """
                SELECT e.shop, e.id, e.ms, e.cents + coalesce(f.cents, 0)
                FROM events e %s JOIN fees f
                  ON f.shop = e.shop AND f.ms = (SELECT max(ms) FROM fees WHERE shop = e.shop AND ms <= e.ms)""".formatted(join);
    }

    static Step joinStream(Input payments, Join join, Duration before, Duration after, Duration grace) {
        var window = JoinWindows.ofTimeDifferenceAndGrace(after, grace).before(before);
        return new Step(
                "%s join with a stream, %s before, %s after, grace %s".formatted(join, before, after, grace),
                List.of(payments),
                (builder, events) -> {
                    var other = builder.stream(payments.name(), TIMED);
                    return switch (join) {
                        case INNER -> events.join(other, Event::pair, window);
                        case LEFT -> events.leftJoin(other, Event::pair, window);
                        case FULL -> events.outerJoin(other, Event::pair, window);
                    };
                },
                """
                SELECT coalesce(e.shop, p.shop), coalesce(e.id, '') || '/' || coalesce(p.id, ''),
                  max(coalesce(e.ms, 0), coalesce(p.ms, 0)), coalesce(e.cents, 0) + coalesce(p.cents, 0)
                FROM events e %s JOIN payments p ON p.shop = e.shop AND p.ms BETWEEN e.ms - %d AND e.ms + %d""".formatted(join, before.toMillis(), after.toMillis()));
    }
}
