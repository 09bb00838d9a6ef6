package io.splashdam.connect.oracle;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Ranked;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Turns events into the results of a pipeline, once with operators and once with SQL.
 *
 * @param hasUpdates true if only the last value of a key counts. Otherwise, every record counts
 * @param sql selects the key and the value of each result from the table {@code events}
 */
record Output(
        String name,
        boolean hasUpdates,
        Function<KStream<String, Event>, KStream<String, String>> operators,
        String sql) {
    static final String TOPIC = "results";
    private static final Comparator<Event> BY_CENTS = Comparator.comparingLong(Event::cents);

    static Output events() {
        return new Output(
                "events",
                false,
                events -> events.map((shop, event) ->
                        KeyValue.pair(event.id(), shop + " " + event.at().toEpochMilli() + " " + event.cents())),
                "SELECT id, shop || ' ' || ms || ' ' || cents FROM events");
    }

    static Output sums(Windowing windows) {
        return new Output(
                "sums of " + windows.name(),
                windows.emit() == Windowing.Emit.UPDATES,
                events -> windows.sums(events)
                        .mapValues(sum -> Long.toString(sum.cents()))
                        .toStream((shop, sum) -> windows.label(shop)),
                "SELECT shop || '@' || period, cents FROM (" + windows.sumsSql() + ")");
    }

    static Output topOfEachWindow(Windowing windows) {
        return new Output(
                "top of " + windows.name(),
                windows.emit() == Windowing.Emit.UPDATES,
                events -> windows.sums(events)
                        .topPerWindow(2, (shop, sum) -> region(shop.key()), BY_CENTS)
                        .mapValues(rows -> text(rows, shop -> shop.key()))
                        .toStream((region, rows) -> windows.label(region)),
                topSql(" || '@' || period", windows.sumsSql()));
    }

    static Output topOfTotals() {
        return new Output(
                "top of totals",
                true,
                events -> events.groupByKey()
                        .reduce(Event::plus)
                        .top(2, (shop, sum) -> region(shop), BY_CENTS)
                        .mapValues(rows -> text(rows, shop -> shop))
                        .toStream(),
                topSql("", "SELECT shop, sum(cents) cents FROM events GROUP BY shop"));
    }

    private static String region(String shop) {
        return shop.compareTo("s4") < 0 ? "north" : "south";
    }

    private static <K> String text(List<Ranked<K, Event>> rows, Function<K, String> shop) {
        return rows.stream()
                .map(row -> shop.apply(row.key()) + "=" + row.value().cents())
                .collect(Collectors.joining(","));
    }

    private static String topSql(String suffix, String sums) {
        return """
                SELECT region, group_concat(shop || '=' || cents, ',' ORDER BY place)
                FROM (SELECT *, row_number() OVER (PARTITION BY region ORDER BY cents DESC, shop) place
                  FROM (SELECT *, iif(shop < 's4', 'north', 'south')%s region FROM (%s)))
                WHERE place <= 2 GROUP BY region""".formatted(suffix, sums);
    }

    /** Returns a line with the key and the value of each result. */
    List<String> read(Splashdam log) {
        List<String> lines = new ArrayList<>();
        BiConsumer<String, String> add = (key, value) -> lines.add(key + " " + value);
        if (hasUpdates) {
            TopicReader.latest(log, TOPIC, Serdes.String(), Serdes.String()).forEach(add);
        } else {
            TopicReader.forEach(log, TOPIC, Serdes.String(), Serdes.String(), add);
        }
        return lines;
    }
}
