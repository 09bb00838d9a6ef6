package org.example.dropin.random;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.Aggregator;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KGroupedTable;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.KeyValueMapper;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TableJoined;
import org.apache.kafka.streams.kstream.ValueJoiner;

/** Adds the operators of tables. */
record TableSteps(Parts parts, Choices choices, Functions functions) {
    Map<String, Runnable> all() {
        Map<String, Runnable> steps = new TreeMap<>();
        steps.put("toTable", this::toTable);
        steps.put("toStream", () -> parts.add(parts.table().toStream()));
        steps.put("table filter", this::filter);
        steps.put("table mapValues", this::mapValues);
        steps.put("table groupBy", this::groupBy);
        steps.put("suppress", this::suppress);
        steps.put("table-table join", this::join);
        steps.put("foreign-key join", this::joinByForeignKey);
        return steps;
    }

    private void toTable() {
        KStream<String, String> stream = parts.stream();
        parts.add(choices.oneIn(2) ? stream.toTable() : stream.toTable(parts.named(), parts.keyValueStore()));
    }

    private void filter() {
        KTable<String, String> table = parts.table();
        parts.add(
                choices.oneIn(2)
                        ? table.filter(functions.predicate())
                        : table.filterNot(functions.predicate(), parts.derivedStore()));
    }

    private void mapValues() {
        KTable<String, String> table = parts.table();
        KeyValueMapper<String, String, String> value = functions.value();
        if (choices.option(3, "transformValues")) {
            parts.add(
                    choices.oneIn(2)
                            ? table.transformValues(Processors.WithKey::new)
                            : table.transformValues(Processors.WithKey::new, parts.derivedStore()));
        } else {
            parts.add(
                    choices.oneIn(2)
                            ? table.mapValues(value::apply)
                            : table.mapValues(value::apply, parts.derivedStore()));
        }
    }

    private void groupBy() {
        KeyValueMapper<String, String, String> key = functions.key();
        KGroupedTable<String, String> grouped = parts.table()
                .groupBy(
                        (k, v) -> KeyValue.pair(key.apply(k, v), v),
                        Grouped.with(choices.nameOrNull("group"), parts.serde(), parts.serde()));
        do {
            Aggregator<String, String, String> adder = functions.aggregator("+", true);
            Aggregator<String, String, String> subtractor = functions.aggregator("-", true);
            if (choices.option(3, "count")) {
                parts.add(parts.asText(grouped.count(parts.forCounts(parts.store()))));
            } else if (choices.option(2, "reduce")) {
                parts.add(grouped.reduce(
                        (all, value) -> adder.apply("", value, all),
                        (all, value) -> subtractor.apply("", value, all),
                        parts.keyValueStore()));
            } else {
                parts.add(grouped.aggregate(() -> "0", adder, subtractor, parts.named(), parts.keyValueStore()));
            }
        } while (choices.option(4, "again"));
    }

    private void suppress() {
        Suppressed.BufferConfig<?> buffer = choices.option(2, "2 records")
                ? Suppressed.BufferConfig.maxRecords(2)
                : Suppressed.BufferConfig.unbounded();
        Suppressed<String> how = Suppressed.untilTimeLimit(choices.ms("limit", 0, 5, 20), buffer);
        parts.add(parts.table().suppress(how.withName(choices.nameOrNull("suppress"))));
    }

    private void join() {
        KTable<String, String> left = parts.table();
        KTable<String, String> right = parts.table();
        ValueJoiner<String, String, String> joiner = functions.joiner();
        boolean isStored = choices.oneIn(2);
        if (choices.option(3, "inner")) {
            parts.add(isStored ? left.join(right, joiner, parts.keyValueStore()) : left.join(right, joiner));
        } else if (choices.option(2, "left")) {
            parts.add(
                    isStored
                            ? left.leftJoin(right, joiner, parts.keyValueStore())
                            : left.leftJoin(right, joiner, parts.named()));
        } else {
            parts.add(isStored ? left.outerJoin(right, joiner, parts.keyValueStore()) : left.outerJoin(right, joiner));
        }
    }

    private void joinByForeignKey() {
        KTable<String, String> left = parts.table();
        KTable<String, String> right = parts.table();
        KeyValueMapper<String, String, String> key = functions.key();
        Function<String, String> foreignKey = value -> key.apply(null, value);
        TableJoined<String, String> how = TableJoined.as(choices.nameOrNull("join"));
        parts.add(
                choices.option(2, "left")
                        ? left.leftJoin(right, foreignKey, functions.joiner(), how, parts.keyValueStore())
                        : left.join(right, foreignKey, functions.joiner(), how, parts.keyValueStore()));
    }
}
