package org.example.dropin.random;

import java.time.Duration;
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
        steps.put("table filter", this::filter);
        steps.put("table mapValues", this::mapValues);
        steps.put("table groupBy", this::groupBy);
        steps.put("table-table join", this::join);
        steps.put("foreign-key join", this::joinByForeignKey);
        if (!parts.dependsOnCommits()) {
            steps.put("toStream", () -> parts.add(parts.table(Defined.ORDER).toStream()));
            steps.put("suppress", this::suppress);
        }
        return steps;
    }

    private void toTable() {
        KStream<String, String> stream = parts.stream(Defined.ORDER);
        parts.add(choices.oneIn(2) ? stream.toTable() : stream.toTable(parts.named(), parts.keyValueStore()));
    }

    private void filter() {
        KTable<String, String> table = parts.table();
        if (parts.dependsOnCommits() && parts.isBehindJoin) {
            // Kafka Streams misses a deletion if it has an old value that was never forwarded.
            table = table.toStream().toTable();
        }
        parts.add(
                choices.oneIn(2)
                        ? table.filter(functions.predicate())
                        : table.filterNot(functions.predicate(), parts.derivedStore()));
    }

    private void mapValues() {
        KTable<String, String> table = parts.table();
        KeyValueMapper<String, String, String> value = functions.value();
        if (choices.option(3, "transformValues")) {
            Functions.Recorder recorder = functions.recorder("transformer");
            parts.add(
                    choices.oneIn(2)
                            ? table.transformValues(() -> new Processors.WithKey(recorder))
                            : table.transformValues(() -> new Processors.WithKey(recorder), parts.derivedStore()));
        } else {
            parts.add(
                    choices.oneIn(2)
                            ? table.mapValues(value::apply)
                            : table.mapValues(value::apply, parts.derivedStore()));
        }
    }

    private void groupBy() {
        KeyValueMapper<String, String, String> key = functions.key();
        KTable<String, String> table = parts.table();
        if (parts.isOnBroker && parts.isBehindJoin) {
            // The order would determine the result of subtracting a value that was never added.
            return;
        }
        KeyValueMapper<String, String, String> group = parts.isOnBroker ? withDefinedSubtractions(key) : key;
        KGroupedTable<String, String> grouped = table.groupBy(
                (k, v) -> KeyValue.pair(group.apply(k, v), v),
                Grouped.with(choices.nameOrNull("group"), parts.serde(), parts.serde()));
        // A count is 0, not absent, if a cache has forwarded a value before it was replaced.
        boolean hasAllChanges = parts.isOrdered();
        parts.limit(Defined.LAST_VALUES);
        do {
            Aggregator<String, String, String> adder = functions.aggregator("+", true);
            Aggregator<String, String, String> subtractor = functions.aggregator("-", true);
            if (hasAllChanges && choices.option(3, "count")) {
                parts.add(parts.asText(grouped.count(parts.forCounts(parts.store("store")))));
            } else if (!parts.isOrdered()) {
                parts.add(grouped.aggregate(() -> "0", Functions.sum(1), Functions.sum(-1), parts.keyValueStore()));
            } else if (choices.option(2, "reduce")) {
                parts.add(grouped.reduce(
                        (all, value) -> adder.apply("", value, all),
                        (all, value) -> subtractor.apply("", value, all),
                        parts.keyValueStore()));
            } else {
                parts.add(grouped.aggregate(
                        functions.initializer(), adder, subtractor, parts.named(), parts.keyValueStore()));
            }
        } while (choices.option(4, "again"));
    }

    /**
     * Kafka Streams subtracts an initial value that was never added, unless its group has no aggregate yet.
     * The interleaving of tasks would then determine the result, as {@code OrderPrograms} shows.
     */
    private KeyValueMapper<String, String, String> withDefinedSubtractions(KeyValueMapper<String, String, String> key) {
        if (!parts.hasUncachedStore) {
            return key;
        }
        // Without a cache, the first old value of an aggregate is the initial value. It belongs to no group here.
        return (k, v) -> {
            String group = key.apply(k, v);
            return Functions.isInitial(v) ? null : group;
        };
    }

    private void suppress() {
        Suppressed.BufferConfig<?> buffer = choices.option(2, "2 records")
                ? Suppressed.BufferConfig.maxRecords(2)
                : Suppressed.BufferConfig.unbounded();
        Duration limit = choices.ms("limit", 0, 5, 20);
        Suppressed<String> how = Suppressed.untilTimeLimit(limit, buffer);
        KTable<String, String> table = parts.table(Defined.ORDER);
        // A versioned table cannot be suppressed. The driver compares the exceptions.
        if (parts.isOnBroker && parts.hasVersions) {
            return;
        }
        KTable<String, String> suppressed = table.suppress(how.withName(choices.nameOrNull("suppress")));
        if (limit.isZero()) {
            parts.add(suppressed);
        } else {
            parts.addSuppressed(suppressed);
        }
    }

    private void join() {
        KTable<String, String> left = parts.tableToJoin();
        KTable<String, String> right = parts.tableToJoin();
        ValueJoiner<String, String, String> joiner = functions.joiner();
        boolean isStored = choices.oneIn(2);
        parts.isBehindJoin = true;
        // Kafka Streams keeps the result of an inner join if it sees the deletions on both sides only after both have
        // happened.
        if (parts.isOrdered() && choices.option(3, "inner")) {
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

    /**
     * Kafka Streams keeps the result of an inner join if the response to a deletion is outdated; Splashdam does not.
     * No response is outdated if the left table is a new source and the driver passes one record at a time.
     */
    private void joinByForeignKey() {
        boolean isInner = !parts.isOnBroker && !choices.option(2, "left");
        KTable<String, String> existing = parts.tableToJoin();
        KTable<String, String> left = isInner ? parts.newTable() : existing;
        KTable<String, String> right = isInner ? existing : parts.tableToJoin();
        parts.isBehindJoin = true;
        parts.limit(Defined.LAST_VALUES);
        KeyValueMapper<String, String, String> key = functions.key();
        Function<String, String> foreignKey = value -> key.apply(null, value);
        TableJoined<String, String> how = TableJoined.as(choices.nameOrNull("join"));
        parts.add(
                isInner
                        ? left.join(right, foreignKey, functions.joiner(), how, parts.keyValueStore())
                        : left.leftJoin(right, foreignKey, functions.joiner(), how, parts.keyValueStore()));
    }
}
