package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.engine.plan.order.InputWait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/**
 * Says in which order the input of a scenario is written, which dates it has, and how its inputs hold time.
 *
 * @param epochMs is added to all timestamps
 * @param waitMs {@code late.records.wait.ms}
 */
record InputShape(Order order, long epochMs, long waitMs) {
    /** The input of scenarios that compare late records, or whose grace periods cover the disorder. */
    static final InputShape WITHOUT_HOLDS = new InputShape(Order.OF_POSITIONS, 0, 0);

    /** No timestamp of a scenario is further from its epoch. */
    static final long SPAN_MS = 1_000_000;

    private static final long YEAR_MS = 365 * 86_400_000L;

    /** Even a reader with slow calls fetches live input in another order within this time, so that the guess of the wait is right. */
    private static final long COVERING_WAIT_MS = 60_000;

    enum Order {
        OF_POSITIONS,
        SHUFFLED,
        REVERSED,

        /** One sorted file for each key. */
        BY_KEY
    }

    /** Returns input with real dates, which ends now or a year ago. */
    static InputShape random(Random random, long nowMs) {
        Order order = Order.values()[random.nextInt(Order.values().length)];
        return new InputShape(order, epochMs(random, nowMs), InputWait.AUTOMATIC);
    }

    /** Returns unsorted input for a {@link SnapshotSource}, whose pauses exceed the short wait. */
    static InputShape ofSnapshots(Random random, long nowMs) {
        Order order = Order.values()[1 + random.nextInt(Order.values().length - 1)];
        return new InputShape(
                order, epochMs(random, nowMs), random.nextInt(4) == 0 ? InputWait.AUTOMATIC : InputWait.SHORT_MS);
    }

    /** Returns sorted input for {@link OrderlyStops}. Its wait is so short that it cannot replace the hold of a stop. */
    static InputShape ofStops(Random random, long nowMs) {
        return new InputShape(Order.OF_POSITIONS, epochMs(random, nowMs), 100);
    }

    /** Returns sorted input of last year for {@link Deliveries}. */
    static InputShape ofDeliveries(long nowMs) {
        return new InputShape(Order.OF_POSITIONS, nowMs - YEAR_MS, InputWait.AUTOMATIC);
    }

    private static long epochMs(Random random, long nowMs) {
        return nowMs - (random.nextBoolean() ? SPAN_MS : YEAR_MS);
    }

    boolean isSorted() {
        return order == Order.OF_POSITIONS;
    }

    long waitMs(boolean isLive) {
        return isLive && !isSorted() ? COVERING_WAIT_MS : waitMs;
    }

    /** Returns the records in the order in which they are written. The rows of each key of a table keep their order. */
    List<SourceRecord> arrange(List<SourceRecord> sorted, Pipeline pipeline, Random random) {
        if (isSorted()) {
            return sorted;
        }
        List<SourceRecord> rows = new ArrayList<>();
        List<SourceRecord> events = new ArrayList<>();
        for (SourceRecord record : sorted) {
            (pipeline.inputs().get(record.partition().topic()) == Pipeline.Kind.TABLE ? rows : events).add(record);
        }
        Comparator<SourceRecord> byKey =
                Comparator.comparing(record -> record.message().keyText());
        switch (order) {
            case SHUFFLED -> Collections.shuffle(events, random);
            case REVERSED -> Collections.reverse(events);
            default -> events.sort(byKey);
        }
        rows.sort(byKey);
        rows.addAll(events);
        return rows;
    }
}
