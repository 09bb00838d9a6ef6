package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.kstream.Aggregator;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KGroupedStream;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindowedKStream;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.apache.kafka.common.serialization.Serdes;

/** Adds random operators with windows to an application. Their late records are results too. */
final class RandomWindows {
    private static final Aggregator<String, String, String> APPEND = (key, value, all) -> Values.combine(all, value);

    private final Flows flows;
    private final Random random;

    RandomWindows(Flows flows) {
        this.flows = flows;
        this.random = flows.random;
    }

    void aggregate() {
        KStream<String, String> in = flows.stream();
        int salt = random.nextInt();
        boolean isByKey = random.nextBoolean();
        KGroupedStream<String, String> grouped =
                isByKey ? in.groupByKey() : in.groupBy((key, value) -> Values.key(value, salt));
        Duration size = Duration.ofMillis(400L << random.nextInt(3));
        Duration grace = grace();
        boolean isOnClose = random.nextInt(4) == 0;
        EmitStrategy emit = isOnClose ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
        String late = flows.output(Pipeline.Kind.STREAM);
        String kind = List.of("tumbling", "hopping", "sliding", "session").get(random.nextInt(4));
        KTable<Windowed<String>, String> table;
        if (kind.equals("session")) {
            table = grouped.windowedBy(SessionWindows.ofInactivityGapAndGrace(size, grace))
                    .withLateRecords(late)
                    .emitStrategy(emit)
                    .aggregate(() -> "", APPEND, (key, first, second) -> Values.combine(first, second));
        } else {
            TimeWindowedKStream<String, String> windowed = kind.equals("sliding")
                    ? grouped.windowedBy(SlidingWindows.ofTimeDifferenceAndGrace(size, grace))
                    : grouped.windowedBy(TimeWindows.ofSizeAndGrace(size, grace)
                            .advanceBy(size.dividedBy(kind.equals("hopping") ? 2 : 1)));
            windowed = windowed.withLateRecords(late).emitStrategy(emit);
            table = random.nextInt(3) == 0
                    ? windowed.count().mapValues(Values::text)
                    : windowed.aggregate(() -> "", APPEND);
        }
        addResults(
                "%s, %s %s, grace %s, late to %s"
                        .formatted(isByKey ? "groupByKey" : "groupBy", kind, size, grace, late),
                table,
                isOnClose);
    }

    private void addResults(String name, KTable<Windowed<String>, String> table, boolean isOnClose) {
        int choice = random.nextInt(3);
        if (isOnClose) {
            flows.add(name + ", on close", byKey(table));
        } else if (choice == 0) {
            flows.add(
                    name + ", suppress",
                    byKey(table.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))));
        } else if (choice == 1) {
            flows.addUpdates(name + ", toStream", byKey(table));
        } else {
            String topic = flows.output(Pipeline.Kind.TABLE);
            table.toStream((key, value) -> Values.window(key))
                    .to(topic, Produced.with(Serdes.String(), Serdes.String()));
            flows.describe(name + ", to " + topic);
        }
    }

    private static KStream<String, String> byKey(KTable<Windowed<String>, String> table) {
        return table.toStream()
                .map((key, value) -> KeyValue.pair(key.key(), Values.combine(Values.window(key), value)));
    }

    void join() {
        KStream<String, String> left = flows.stream();
        KStream<String, String> right = flows.stream();
        JoinWindows windows =
                JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMillis(200L << random.nextInt(3)), grace());
        String late = flows.output(Pipeline.Kind.STREAM);
        StreamJoined<String, String, String> joined = StreamJoined.with(
                        Serdes.String(), Serdes.String(), Serdes.String())
                .withLateRecords(late);
        String name = " with stream, late to " + late;
        switch (random.nextInt(3)) {
            case 0 -> flows.add("join" + name, left.join(right, Values::combine, windows, joined));
            case 1 -> flows.add("leftJoin" + name, left.leftJoin(right, Values::combine, windows, joined));
            default -> flows.add("outerJoin" + name, left.outerJoin(right, Values::combine, windows, joined));
        }
    }

    private Duration grace() {
        return Duration.ofMillis(500L * random.nextInt(3));
    }
}
