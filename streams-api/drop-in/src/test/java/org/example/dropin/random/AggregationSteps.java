package org.example.dropin.random;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.kstream.Aggregator;
import org.apache.kafka.streams.kstream.CogroupedKStream;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.KeyValueMapper;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Merger;
import org.apache.kafka.streams.kstream.Reducer;
import org.apache.kafka.streams.kstream.SessionWindowedKStream;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindowedKStream;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.StateStore;

/** Adds the aggregations of streams. */
record AggregationSteps(Parts parts, Choices choices, Functions functions) {
    private static final Merger<String, String> MERGER = (key, one, other) -> Functions.text(one + "|" + other);

    Map<String, Runnable> all() {
        Map<String, Runnable> steps = new TreeMap<>();
        steps.put("aggregate", this::aggregate);
        steps.put("time windows", () -> aggregate(grouped().windowedBy(timeWindows()), false));
        steps.put("sliding windows", () -> aggregate(grouped().windowedBy(slidingWindows()), true));
        steps.put("session windows", () -> aggregate(grouped().windowedBy(sessionWindows())));
        steps.put("cogroup", this::cogroup);
        return steps;
    }

    private KGroupedStream<String, String> grouped() {
        KStream<String, String> stream = parts.stream();
        Grouped<String, String> how = Grouped.with(choices.nameOrNull("group"), parts.serde(), parts.serde());
        return choices.option(3, "groupBy") ? stream.groupBy(functions.key(), how) : stream.groupByKey(how);
    }

    private Reducer<String> reducer(boolean mayDelete) {
        Aggregator<String, String, String> aggregator = functions.aggregator("+", mayDelete);
        return (all, value) -> aggregator.apply("", value, all);
    }

    private void aggregate() {
        KGroupedStream<String, String> grouped = grouped();
        do {
            if (choices.option(3, "count")) {
                KTable<String, Long> counts =
                        choices.oneIn(3) ? grouped.count() : grouped.count(parts.forCounts(parts.store()));
                parts.add(parts.asText(counts));
            } else if (choices.option(2, "reduce")) {
                parts.add(grouped.reduce(reducer(true), parts.keyValueStore()));
            } else {
                parts.add(grouped.aggregate(
                        () -> "0", functions.aggregator("+", true), parts.named(), parts.keyValueStore()));
            }
        } while (choices.option(4, "again"));
    }

    // Kafka Streams throws a NullPointerException after the aggregator of a sliding window has returned null.
    private void aggregate(TimeWindowedKStream<String, String> all, boolean isSliding) {
        boolean isOnClose = choices.option(4, "on close");
        TimeWindowedKStream<String, String> windowed = isOnClose ? all.emitStrategy(EmitStrategy.onWindowClose()) : all;
        if (choices.option(3, "count")) {
            addWindows(parts.asText(windowed.count(parts.forCounts(windowStore(isOnClose)))), isSliding);
        } else if (choices.option(2, "reduce")) {
            addWindows(windowed.reduce(reducer(!isSliding), windowStore(isOnClose)), isSliding);
        } else {
            addWindows(
                    windowed.aggregate(() -> "0", functions.aggregator("+", !isSliding), windowStore(isOnClose)),
                    isSliding);
        }
    }

    private void aggregate(SessionWindowedKStream<String, String> all) {
        boolean isOnClose = choices.option(4, "on close");
        SessionWindowedKStream<String, String> windowed =
                isOnClose ? all.emitStrategy(EmitStrategy.onWindowClose()) : all;
        if (choices.option(3, "count")) {
            addWindows(parts.asText(windowed.count(parts.forCounts(windowStore(isOnClose)))));
        } else if (choices.option(2, "reduce")) {
            addWindows(windowed.reduce(reducer(true), windowStore(isOnClose)));
        } else {
            addWindows(windowed.aggregate(() -> "0", functions.aggregator("+", true), MERGER, windowStore(isOnClose)));
        }
    }

    private void cogroup() {
        int kind = choices.below(6);
        boolean isSliding = kind == 1;
        CogroupedKStream<String, String> cogroup = grouped().cogroup(functions.aggregator("+", !isSliding));
        cogroup = cogroup.cogroup(grouped(), functions.aggregator("*", !isSliding));
        switch (kind) {
            case 0 -> addWindows(cogroup.windowedBy(timeWindows()).aggregate(() -> "0", windowStore(true)));
            case 1 -> addWindows(cogroup.windowedBy(slidingWindows()).aggregate(() -> "0", windowStore(true)), true);
            case 2 -> addWindows(cogroup.windowedBy(sessionWindows()).aggregate(() -> "0", MERGER, windowStore(true)));
            case 3 -> parts.add(cogroup.aggregate(() -> "0", parts.named(), parts.keyValueStore()));
            default -> parts.add(cogroup.aggregate(() -> "0", parts.keyValueStore()));
        }
    }

    /**
     * Returns a store for windows or sessions.
     *
     * @param isRetained true for a long retention. With the shortest one, Kafka Streams deletes closed windows before
     *     {@code onWindowClose()} has emitted them, and windows that are still open for one stream of a cogroup.
     */
    private <V, S extends StateStore> Materialized<String, V, S> windowStore(boolean isRetained) {
        Materialized<String, V, S> store = parts.store();
        // The default serde would be applied to windowed keys in suppress().
        store.withKeySerde(Objects.requireNonNullElse(parts.serde(), Serdes.String()));
        if (isRetained || choices.option(2, "long retention")) {
            return store.withRetention(Duration.ofHours(1));
        }
        // The cache of Kafka Streams still returns windows that have expired.
        return store.withCachingDisabled();
    }

    private TimeWindows timeWindows() {
        TimeWindows windows = TimeWindows.ofSizeAndGrace(choices.ms("size", 10, 15), grace());
        return choices.oneIn(2) ? windows : windows.advanceBy(choices.ms("advance", 4, 5));
    }

    private SlidingWindows slidingWindows() {
        return SlidingWindows.ofTimeDifferenceAndGrace(choices.ms("difference", 3, 10), grace());
    }

    private SessionWindows sessionWindows() {
        return SessionWindows.ofInactivityGapAndGrace(choices.ms("gap", 3, 8), grace());
    }

    private Duration grace() {
        return choices.ms("grace", 0, 5, 30);
    }

    private void addWindows(KTable<Windowed<String>, String> windows) {
        addWindows(windows, false);
    }

    private void addWindows(KTable<Windowed<String>, String> windows, boolean isSliding) {
        KTable<Windowed<String>, String> table = windows;
        // If a record creates the same sliding window twice, Kafka Streams reports the initial value as the old value
        // both times. A filter would show that.
        if (!isSliding && choices.option(6, "filter")) {
            table = table.filter(functions.predicate());
        }
        if (choices.option(3, "until the window closes")) {
            table = table.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()));
        }
        KeyValueMapper<Windowed<String>, String, String> withWindow = (key, value) -> value == null
                ? null
                : key.window().start() + ".." + key.window().end() + "=" + value;
        parts.add(table.toStream().mapValues(withWindow::apply).selectKey((key, value) -> key.key()));
    }
}
