package org.example.dropin.random;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.kstream.Aggregator;
import org.apache.kafka.streams.kstream.CogroupedKStream;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Initializer;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.KeyValueMapper;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Merger;
import org.apache.kafka.streams.kstream.Predicate;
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
    /** The retention of a store of windows or sessions. The short one is the default. */
    private enum Retention {
        LONG,
        SHORT,
        SHORT_WITHOUT_CACHE
    }

    private enum Kind {
        TIME,
        SLIDING,
        SESSIONS
    }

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
        if (!choices.option(3, "groupBy")) {
            return stream.groupByKey(how);
        }
        parts.limit(Defined.RECORDS);
        return stream.groupBy(functions.key(), how);
    }

    private Aggregator<String, String, String> aggregator(String sign, boolean mayDelete) {
        return parts.isOrdered() ? functions.aggregator(sign, mayDelete) : Functions.sum(sign.charAt(0));
    }

    private Merger<String, String> merger() {
        return parts.isOrdered() ? functions.merger() : Functions.sums();
    }

    private Reducer<String> reducer(boolean mayDelete) {
        if (!parts.isOrdered()) {
            return Functions.greatest();
        }
        Aggregator<String, String, String> aggregator = functions.aggregator("+", mayDelete);
        return (all, value) -> aggregator.apply("", value, all);
    }

    private void aggregate() {
        KGroupedStream<String, String> grouped = grouped();
        do {
            if (choices.option(3, "count")) {
                KTable<String, Long> counts =
                        choices.oneIn(3) ? grouped.count() : grouped.count(parts.forCounts(parts.store("store")));
                parts.add(parts.asText(counts));
            } else if (choices.option(2, "reduce")) {
                parts.add(grouped.reduce(reducer(true), parts.keyValueStore()));
            } else {
                parts.add(grouped.aggregate(
                        functions.initializer(), aggregator("+", true), parts.named(), parts.keyValueStore()));
            }
        } while (choices.option(4, "again"));
    }

    // Kafka Streams throws a NullPointerException after the aggregator of a sliding window has returned null.
    private void aggregate(TimeWindowedKStream<String, String> all, boolean isSliding) {
        boolean isOnClose = parts.isOrdered() && choices.option(4, "on close");
        TimeWindowedKStream<String, String> windowed = isOnClose ? all.emitStrategy(EmitStrategy.onWindowClose()) : all;
        // With the shortest retention, Kafka Streams deletes closed windows before it has emitted them.
        Retention retention = isOnClose ? Retention.LONG : retention(Retention.values());
        KTable<Windowed<String>, String> windows;
        if (choices.option(3, "count")) {
            windows = parts.asText(windowed.count(parts.forCounts(store("windows", retention))));
        } else if (choices.option(2, "reduce")) {
            windows = windowed.reduce(reducer(!isSliding), store("windows", retention));
        } else {
            windows = windowed.aggregate(
                    functions.initializer(), aggregator("+", !isSliding), store("windows", retention));
        }
        addWindows(windows, isSliding ? Kind.SLIDING : Kind.TIME);
    }

    private void aggregate(SessionWindowedKStream<String, String> all) {
        boolean isOnClose = parts.isOrdered() && choices.option(4, "on close");
        SessionWindowedKStream<String, String> windowed =
                isOnClose ? all.emitStrategy(EmitStrategy.onWindowClose()) : all;
        Retention retention = isOnClose ? Retention.LONG : retention(Retention.values());
        KTable<Windowed<String>, String> sessions;
        if (choices.option(3, "count")) {
            sessions = parts.asText(windowed.count(parts.forCounts(store("sessions", retention))));
        } else if (parts.isOrdered() && choices.option(2, "reduce")) {
            // A null value extends a session, but begins none. The result therefore depends on the order.
            sessions = windowed.reduce(reducer(true), store("sessions", retention));
        } else {
            sessions = windowed.aggregate(
                    functions.initializer(), aggregator("+", true), merger(), store("sessions", retention));
        }
        addChangesOfExpired(sessions, retention, Kind.SESSIONS);
    }

    private void cogroup() {
        int kind = choices.below(6);
        boolean isSliding = kind == 1;
        KGroupedStream<String, String> first = grouped();
        KGroupedStream<String, String> second = grouped();
        CogroupedKStream<String, String> cogroup =
                first.cogroup(aggregator("+", !isSliding)).cogroup(second, aggregator("*", !isSliding));
        Initializer<String> initializer = functions.initializer();
        if (kind >= 3) {
            parts.add(
                    kind == 3
                            ? cogroup.aggregate(initializer, parts.named(), parts.keyValueStore())
                            : cogroup.aggregate(initializer, parts.keyValueStore()));
            return;
        }
        // Without its cache, Kafka Streams deletes windows that are still open for one of the streams.
        Retention retention = parts.hasCaches ? retention(Retention.LONG, Retention.SHORT) : Retention.LONG;
        KTable<Windowed<String>, String> windows = switch (kind) {
            case 0 -> cogroup.windowedBy(timeWindows()).aggregate(initializer, store("windows", retention));
            case 1 -> cogroup.windowedBy(slidingWindows()).aggregate(initializer, store("windows", retention));
            default ->
                cogroup.windowedBy(sessionWindows()).aggregate(initializer, merger(), store("sessions", retention));
        };
        addChangesOfExpired(windows, retention, Kind.values()[kind]);
    }

    private Retention retention(Retention... all) {
        Retention retention = choices.of(List.of(all));
        choices.note(retention.toString());
        return retention;
    }

    private <V, S extends StateStore> Materialized<String, V, S> store(String kind, Retention retention) {
        Materialized<String, V, S> store = parts.store(kind);
        // The default serde would be applied to windowed keys in suppress().
        store.withKeySerde(Objects.requireNonNullElse(parts.serde(), Serdes.String()));
        return switch (retention) {
            case LONG -> store.withRetention(Duration.ofHours(1));
            case SHORT -> store.withCachingEnabled();
            case SHORT_WITHOUT_CACHE -> parts.withoutCache(store);
        };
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
        return parts.isOrdered() ? choices.ms("grace", 0, 5, 30) : Parts.NEVER_LATE;
    }

    /**
     * Adds a table whose windows can change after they have expired. The cache of Kafka Streams then loses their
     * deletions and old values if a commit has come in between. Splashdam forwards them.
     */
    private void addChangesOfExpired(KTable<Windowed<String>, String> windows, Retention retention, Kind kind) {
        if (retention != Retention.SHORT || !parts.hasCaches) {
            addWindows(windows, kind);
        } else if (!parts.isOnBroker) {
            addStream(windows.toStream().filter((key, value) -> value != null));
        }
    }

    private void addWindows(KTable<Windowed<String>, String> windows, Kind kind) {
        KTable<Windowed<String>, String> table = windows;
        // If a record creates the same sliding window twice, Kafka Streams reports the initial value as the old value
        // both times. A filter would show that.
        if (kind != Kind.SLIDING && choices.option(6, "filter")) {
            Predicate<Windowed<String>, String> predicate = functions.predicate();
            // Without a cache, a session that keeps its window has no old value, so a filter does not delete it if
            // its new value fails. The order of the records determines which value stays, as OrderPrograms shows.
            boolean isByWindow = kind == Kind.SESSIONS && !parts.isOrdered() && parts.hasUncachedStore;
            table = table.filter((key, value) -> predicate.test(key, isByWindow ? key.toString() : value));
        }
        if (!parts.isOrdered() || parts.dependsOnCommits()) {
            parts.addSink(table);
            return;
        }
        if (choices.option(3, "until the window closes")) {
            table = table.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()));
        }
        addStream(table.toStream());
    }

    private void addStream(KStream<Windowed<String>, String> windows) {
        KeyValueMapper<Windowed<String>, String, String> withWindow = (key, value) -> value == null
                ? null
                : key.window().start() + ".." + key.window().end() + "=" + value;
        parts.addMoved(windows.mapValues(withWindow::apply).selectKey((key, value) -> key.key()));
    }
}
