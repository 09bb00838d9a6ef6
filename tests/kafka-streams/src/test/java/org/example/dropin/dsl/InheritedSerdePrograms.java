package org.example.dropin.dsl;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KGroupedTable;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.KeyValueStore;

/**
 * Observes whether operators without serdes take those of their input or the default ones, which decides the bytes of
 * internal topics. The input has serdes for strings, and one default serde at a time fails for strings.
 */
final class InheritedSerdePrograms {
    private static final Duration SIZE = Duration.ofSeconds(1);
    private static final TimeWindows WINDOWS = TimeWindows.ofSizeWithNoGrace(SIZE);
    private static final SessionWindows SESSIONS = SessionWindows.ofInactivityGapWithNoGrace(SIZE);
    private static final JoinWindows JOIN = JoinWindows.ofTimeDifferenceWithNoGrace(SIZE);

    private final Map<String, Supplier<List<String>>> programs;

    private InheritedSerdePrograms(Map<String, Supplier<List<String>>> programs) {
        this.programs = programs;
    }

    static void observe(Map<String, Supplier<List<String>>> programs) {
        var inherited = new InheritedSerdePrograms(programs);
        inherited.sources();
        inherited.streams();
        inherited.tables();
        inherited.aggregations();
    }

    private void sources() {
        topology("table", builder -> builder.table("a", strings("s")).toStream());
        topology(
                "named table",
                builder -> builder.table("a", Consumed.as("n"), strings("s")).toStream());
        topology(
                "named global table",
                builder -> input(builder)
                        .leftJoin(builder.globalTable("g", Consumed.as("n"), strings("s")), (k, v) -> v, (a, b) -> a));
    }

    private void streams() {
        stream("repartition", in -> in.repartition());
        stream("named repartition", in -> in.repartition(Repartitioned.as("r")));
        stream("stream join", in -> in.join(in.filter((k, v) -> true), (a, b) -> a, JOIN));
        stream("table join", in -> in.selectKey((k, v) -> k).join(table(in), (a, b) -> a));
    }

    private void tables() {
        table("toTable", in -> stored(in.toTable()));
        table("named toTable", in -> stored(in.toTable(Named.as("t"))));
        table("materialized toTable", in -> in.toTable(Materialized.as("t")));
        table("filter", in -> table(in).filter((k, v) -> true, Materialized.as("f")));
        table("mapValues", in -> table(in).mapValues(v -> v, Materialized.as("m")));
        table("join of tables", in -> table(in).join(table(in), (a, b) -> a, Materialized.as("j")));
        table("foreign-key join", in -> table(in).leftJoin(table(in), (String v) -> v, (a, b) -> a));
    }

    private void aggregations() {
        table("count", in -> in.groupByKey().count());
        table("reduce", in -> in.groupByKey().reduce((a, b) -> b));
        table("aggregate", in -> in.groupByKey().aggregate(() -> "", (k, v, all) -> v));
        table("groupBy", in -> in.groupBy((k, v) -> k).reduce((a, b) -> b));
        table("cogroup", in -> in.groupByKey().<String>cogroup((k, v, all) -> v).aggregate(() -> ""));
        table("count of windows", in -> in.groupByKey().windowedBy(WINDOWS).count());
        table("reduce of windows", in -> in.groupByKey().windowedBy(WINDOWS).reduce((a, b) -> b));
        table("reduce of sessions", in -> in.groupByKey().windowedBy(SESSIONS).reduce((a, b) -> b));
        table("groupBy of a table", in -> table(in).groupBy(KeyValue::pair).count());
        table("count of a table", in -> regrouped(in).count());
        table("reduce of a table", in -> regrouped(in).reduce((a, b) -> b, (a, b) -> a));
        table("aggregate of a table", in -> regrouped(in).aggregate(() -> "", (k, v, a) -> v, (k, v, a) -> a));
    }

    private void table(String name, Function<KStream<String, String>, KTable<?, ?>> operator) {
        stream(name, in -> operator.apply(in).toStream());
    }

    private void stream(String name, Function<KStream<String, String>, KStream<?, ?>> operator) {
        topology(name, builder -> operator.apply(input(builder)));
    }

    private void topology(String name, Function<StreamsBuilder, KStream<?, ?>> operator) {
        programs.put(
                "serdes of " + name,
                () -> Stream.of("default.key.serde", "default.value.serde")
                        .map(setting -> setting + (isUsed(setting, operator) ? " is used" : " is not used"))
                        .toList());
    }

    private static boolean isUsed(String setting, Function<StreamsBuilder, KStream<?, ?>> operator) {
        run(setting, Serdes.StringSerde.class, operator);
        try {
            run(setting, Serdes.FloatSerde.class, operator);
            return false;
        } catch (RuntimeException e) {
            return true;
        }
    }

    private static void run(String setting, Class<?> serde, Function<StreamsBuilder, KStream<?, ?>> operator) {
        Runs.random(
                Runs.settings(setting, serde),
                builder -> operator.apply(builder)
                        .map((key, value) -> KeyValue.pair("" + key, "" + value))
                        .to("out", Produced.with(Serdes.String(), Serdes.String())),
                driver -> List.of(),
                "a");
    }

    private static KStream<String, String> input(StreamsBuilder builder) {
        return builder.stream("a", Consumed.with(Serdes.String(), Serdes.String()));
    }

    private static KTable<String, String> table(KStream<String, String> in) {
        return in.toTable(Materialized.with(Serdes.String(), Serdes.String()));
    }

    private static Materialized<String, String, KeyValueStore<Bytes, byte[]>> strings(String store) {
        return Materialized.<String, String, KeyValueStore<Bytes, byte[]>>as(store)
                .withKeySerde(Serdes.String())
                .withValueSerde(Serdes.String());
    }

    /** An unnamed table has a store only if an operator reads it. */
    private static KTable<String, String> stored(KTable<String, String> table) {
        return table.join(table, (a, b) -> a);
    }

    private static KGroupedTable<String, String> regrouped(KStream<String, String> in) {
        return table(in).groupBy(KeyValue::pair, Grouped.with(Serdes.String(), Serdes.String()));
    }
}
