package org.example.dropin.dsl;

import static java.time.Duration.ofMillis;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.state.SessionStore;

/** Shows the order of results, and results that depend on the order of the input. */
final class OrderPrograms {
    private OrderPrograms() {}

    private record Input(String topic, String key, String value, long timestampMs) {}

    static void observe(Map<String, Supplier<List<String>>> programs) {
        for (Materialized.StoreType type : Materialized.StoreType.values()) {
            programs.put("final sessions with the same end, " + type, () -> finalSessions(type));
        }
        programs.put("duplicates that wait in an outer join", OrderPrograms::waitingDuplicates);

        // RandomBacklogIT does not compare the results of these two, because tasks interleave on a broker.
        programs.put("groups of an aggregation without a cache", OrderPrograms::subtractedInitialValue);
        programs.put("filter of sessions without a cache", OrderPrograms::filteredSessions);
    }

    private static List<String> finalSessions(Materialized.StoreType type) {
        return run(
                builder -> grouped(builder)
                        .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(ofMillis(5)))
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .count(Materialized.<String, Long, SessionStore<Bytes, byte[]>>as(type)
                                .withRetention(ofMillis(1000)))
                        .toStream((session, count) -> session.toString())
                        .mapValues(String::valueOf)
                        .to("out"),
                List.of(in("b", 10), in("b", 12), in("c", 12), in("a", 12), in("z", 100)));
    }

    /** The record at 111 releases the first one, and the search ends at the second record of "c". */
    private static List<String> waitingDuplicates() {
        Input duplicate = new Input("right", "c", "v", 101);
        return run(
                builder -> builder.stream("in")
                        .outerJoin(
                                builder.stream("right"),
                                (left, right) -> left + "," + right,
                                JoinWindows.ofTimeDifferenceAndGrace(ofMillis(0), ofMillis(30)))
                        .to("out"),
                List.of(in("a", 80), in("b", 100), duplicate, duplicate, in("d", 105), in("e", 111), in("f", 132)));
    }

    /** The first change of a key has the initial value as its old value. It is subtracted if its group exists. */
    private static List<String> subtractedInitialValue() {
        return inBothOrders(
                builder -> countByValue(grouped(builder).aggregate(() -> "x", (key, value, all) -> value)),
                List.of(new Input("in", "a", "x", 0)),
                List.of(new Input("in", "b", "y", 0)));
    }

    /** The change of a session that keeps its window has no old value, so the filter does not delete the session. */
    private static List<String> filteredSessions() {
        return inBothOrders(
                builder -> grouped(builder)
                        .windowedBy(SessionWindows.ofInactivityGapAndGrace(ofMillis(5), ofMillis(100)))
                        .count()
                        .filter((session, count) -> count == 1)
                        .toStream((session, count) -> session.toString())
                        .mapValues(count -> count == null ? null : count.toString())
                        .to("out"),
                List.of(in("a", 10), in("a", 10)),
                List.of(in("a", 12)));
    }

    private static KGroupedStream<String, String> grouped(StreamsBuilder builder) {
        return builder.<String, String>stream("in").groupByKey();
    }

    private static void countByValue(KTable<String, String> table) {
        table.groupBy((key, value) -> KeyValue.pair(value, key))
                .count()
                .toStream()
                .mapValues(String::valueOf)
                .to("out");
    }

    private static Input in(String key, long timestampMs) {
        return new Input("in", key, "v", timestampMs);
    }

    /** Returns the last values for both orders of two lists of records. They must differ. */
    private static List<String> inBothOrders(Consumer<StreamsBuilder> topology, List<Input> one, List<Input> other) {
        String first = lastValues(run(topology, one, other));
        String second = lastValues(run(topology, other, one));
        if (first.equals(second)) {
            throw new IllegalStateException("Expected a result that depends on the order, but it is " + first);
        }
        return List.of(first, second);
    }

    private static String lastValues(List<String> outputs) {
        Map<String, String> values = new TreeMap<>();
        outputs.stream().map(output -> output.split(" ")).forEach(fields -> values.put(fields[0], fields[1]));
        values.values().removeIf("null"::equals);
        return values.toString();
    }

    @SafeVarargs
    private static List<String> run(Consumer<StreamsBuilder> topology, List<Input>... inputs) {
        StreamsBuilder builder = new StreamsBuilder();
        topology.accept(builder);
        // Kafka Streams otherwise looks for closed windows once per second of the wall clock.
        var settings = Runs.settings(
                "__emit.interval.ms.kstreams.outer.join.spurious.results.fix__", 0L,
                "__emit.interval.ms.kstreams.windowed.aggregation__", 0L);
        List<String> outputs = new ArrayList<>();
        try (TopologyTestDriver driver = new TopologyTestDriver(builder.build(), settings)) {
            for (List<Input> records : inputs) {
                for (Input record : records) {
                    Runs.input(driver, record.topic).pipeInput(record.key, record.value, record.timestampMs);
                    Runs.output(driver, "out").forEach(output -> outputs.add(output + " after " + record));
                }
            }
        }
        return outputs;
    }
}
