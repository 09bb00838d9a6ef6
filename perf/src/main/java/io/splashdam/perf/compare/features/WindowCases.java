package io.splashdam.perf.compare.features;

import static io.splashdam.perf.compare.features.OperatorInput.Shape.ORDERS_ONLY;

import io.splashdam.perf.compare.features.OperatorCase.Sources;
import io.splashdam.perf.compare.features.OperatorInput.Message;
import io.splashdam.perf.compare.features.Orders.Order;
import io.splashdam.perf.compare.features.Orders.Total;
import io.splashdam.streams.kstream.CalendarWindows;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindowedKStream;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Defines the aggregations in windows. The loops rely on an input that is sorted by time. */
final class WindowCases {
    static final Duration MINUTE = Duration.ofMinutes(1);
    static final Duration FIVE_MINUTES = Duration.ofMinutes(5);

    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration SLIDING_DIFFERENCE = Duration.ofSeconds(5);
    private static final Duration SESSION_GAP = Duration.ofSeconds(30);

    private WindowCases() {}

    /** Holds the totals of all keys in one window. */
    record Totals(long startMs, Map<String, Total> byKey) {
        void writeTo(LoopOutput out) {
            byKey.forEach((key, total) -> out.add(LoopOutput.windowed(key, startMs), Orders.TOTAL, total));
        }
    }

    static OperatorCase tumbling() {
        return timeWindows(MINUTE, MINUTE);
    }

    static OperatorCase hopping() {
        return timeWindows(FIVE_MINUTES, MINUTE);
    }

    private static OperatorCase timeWindows(Duration size, Duration advance) {
        return OperatorCase.ofTable(
                ORDERS_ONLY,
                in -> sum(windowed(in, size, advance)),
                (input, out) -> sumAll(input, size, advance, window -> window.writeTo(out)));
    }

    static OperatorCase calendar() {
        return OperatorCase.ofTable(
                ORDERS_ONLY,
                in -> sum(in.orders().groupByKey().windowedBy(CalendarWindows.days(ZoneOffset.UTC))),
                (input, out) -> sumAll(input, DAY, DAY, window -> window.writeTo(out)));
    }

    static OperatorCase finalResults() {
        return OperatorCase.ofEvents(
                ORDERS_ONLY,
                in -> sum(windowed(in, MINUTE, MINUTE).emitStrategy(EmitStrategy.onWindowClose()))
                        .toStream(),
                WindowCases::writeClosedMinutes);
    }

    static OperatorCase suppress() {
        return OperatorCase.ofEvents(
                ORDERS_ONLY,
                in -> sum(windowed(in, MINUTE, MINUTE))
                        .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                        .toStream(),
                WindowCases::writeClosedMinutes);
    }

    private static void writeClosedMinutes(List<Message> input, LoopOutput out) {
        sumClosed(input, MINUTE.toMillis(), MINUTE.toMillis(), window -> window.writeTo(out));
    }

    static TimeWindowedKStream<String, Order> windowed(Sources in, Duration size, Duration advance) {
        return in.orders()
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(size).advanceBy(advance));
    }

    static KTable<Windowed<String>, Total> sum(TimeWindowedKStream<String, Order> orders) {
        return orders.aggregate(() -> Total.NONE, (key, order, sum) -> sum.plus(order));
    }

    /** Passes on each window when it closes, or at the end of the input. */
    static void sumAll(List<Message> input, Duration size, Duration advance, Consumer<Totals> results) {
        sumClosed(input, size.toMillis(), advance.toMillis(), results).forEach(results);
    }

    /** Passes on each window when it closes, and returns those that are still open. */
    private static ArrayDeque<Totals> sumClosed(
            List<Message> input, long sizeMs, long advanceMs, Consumer<Totals> closed) {
        var open = new ArrayDeque<Totals>();
        long nextStartMs = (input.getFirst().timestampMs() - sizeMs + advanceMs) / advanceMs * advanceMs;
        for (Message message : input) {
            for (; nextStartMs <= message.timestampMs(); nextStartMs += advanceMs) {
                open.add(new Totals(nextStartMs, new HashMap<>()));
            }
            while (open.getFirst().startMs + sizeMs <= message.timestampMs()) {
                closed.accept(open.removeFirst());
            }
            String key = message.keyText();
            Order order = message.order();
            for (Totals window : open) {
                AggregateCases.add(window.byKey, key, order);
            }
        }
        return open;
    }

    static OperatorCase sliding() {
        var windows = SlidingWindows.ofTimeDifferenceWithNoGrace(SLIDING_DIFFERENCE);
        return OperatorCase.ofTable(
                ORDERS_ONLY,
                in -> sum(in.orders().groupByKey().windowedBy(windows)),
                (input, out) -> new SlidingLoop(SLIDING_DIFFERENCE.toMillis(), out).run(input));
    }

    private record Session(long startMs, long endMs, Total total) {
        void writeTo(LoopOutput out, String key) {
            out.add(LoopOutput.windowed(key, endMs, startMs), Orders.TOTAL, total);
        }
    }

    static OperatorCase sessions() {
        return OperatorCase.ofTable(
                ORDERS_ONLY,
                in -> in.orders()
                        .groupByKey()
                        .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(SESSION_GAP))
                        .aggregate(
                                () -> Total.NONE,
                                (key, order, sum) -> sum.plus(order),
                                (key, one, other) -> one.plus(other)),
                WindowCases::sumSessions);
    }

    private static void sumSessions(List<Message> input, LoopOutput out) {
        var open = new LinkedHashMap<String, Session>();
        for (Message message : input) {
            long timeMs = message.timestampMs();
            while (!open.isEmpty() && open.firstEntry().getValue().endMs + SESSION_GAP.toMillis() < timeMs) {
                Map.Entry<String, Session> closed = open.pollFirstEntry();
                closed.getValue().writeTo(out, closed.getKey());
            }
            String key = message.keyText();
            Session last = open.getOrDefault(key, new Session(timeMs, timeMs, Total.NONE));
            open.putLast(key, new Session(last.startMs, timeMs, last.total.plus(message.order())));
        }
        open.forEach((key, session) -> session.writeTo(out, key));
    }
}
