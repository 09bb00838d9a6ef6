package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Predicate;
import io.splashdam.streams.kstream.TableJoined;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Generates joins of tables, mostly by a foreign key, whose producers lag behind each other without a limit. The final
 * tables must be those that maps give. A table can be joined with itself, or with one that is derived from it.
 */
final class RandomTableJoins {
    private final Random random;
    private final Pipeline pipeline = new Pipeline();
    private final StreamsBuilder builder = new StreamsBuilder();
    private final List<Table> tables = new ArrayList<>();
    private final Map<TopicPartition, Deque<SourceRecord>> unsent = new LinkedHashMap<>();
    private final Map<String, List<String>> expected = new TreeMap<>();
    /** True if all rows are deleted at the end, so that the stores of the joins must be empty. */
    private final boolean endsEmpty;

    private record Table(KTable<String, String> table, Map<String, String> rows) {}

    private RandomTableJoins(Random random) {
        this.random = random;
        this.endsEmpty = random.nextInt(4) == 0;
    }

    static Scenario scenario(Random random) {
        Scenario scenario = new RandomTableJoins(random).create();
        // A deployment rejects the few plans in which a cut changes a number of tasks.
        return scenario.pipeline().canStart() ? scenario : scenario(random);
    }

    private Scenario create() {
        boolean joinsByKey = random.nextBoolean();
        int partitions = 1 + random.nextInt(4);
        for (int count = 1 + random.nextInt(3); count > 0; count--) {
            addInput("in" + count, joinsByKey ? partitions : 1 + random.nextInt(4));
        }
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
            addOperator(random.nextInt(joinsByKey ? 10 : 7));
        }
        pipeline.applications()
                .put("app", builder.build().unwrap(ProcessorTopology.class).immutableCopy());
        return new Scenario(pipeline, inAnyOrder(), true, false, new Results(expected));
    }

    private void addInput(String topic, int partitions) {
        pipeline.inputs().put(topic, Pipeline.Kind.TABLE);
        pipeline.partitions().put(topic, partitions);
        Map<String, String> rows = new HashMap<>();
        int updates = 10 + random.nextInt(40);
        for (int i = 0; i < updates + (endsEmpty ? RandomInput.KEYS : 0); i++) {
            String key = "k" + (i < updates ? random.nextInt(RandomInput.KEYS) : i - updates);
            // Values repeat, so that a row can return to an earlier state.
            String value = i >= updates || random.nextInt(5) == 0 ? null : "v" + random.nextInt(12);
            Message message = Message.of(100L * i + random.nextInt(300), key, value);
            var partition = new TopicPartition(
                    topic, PartitionHash.partition(message.key(), 0, message.key().length, partitions));
            unsent.computeIfAbsent(partition, any -> new ArrayDeque<>())
                    .add(new SourceRecord(partition, message.timestampMs(), message));
            rows.compute(key, (any, old) -> value);
        }
        add("table " + topic, builder.table(topic), rows::get);
    }

    private void addOperator(int kind) {
        Table left = tables.get(random.nextBoolean() ? tables.size() - 1 : random.nextInt(tables.size()));
        Table right = tables.get(random.nextInt(tables.size()));
        pipeline.description().add("from t" + tables.indexOf(left) + " and t" + tables.indexOf(right));
        int salt = random.nextInt();
        switch (kind) {
            case 0, 1, 2, 3 -> joinByForeignKey(left, right, random.nextBoolean(), salt);
            case 4, 5 -> filter(left, salt);
            case 6 -> regroup(left, salt);
            default -> joinByKey(left, right, random.nextBoolean());
        }
    }

    private void joinByForeignKey(Table left, Table right, boolean isLeft, int salt) {
        Function<String, String> foreignKey =
                value -> value == null || Values.hash(value, salt + 1, 7) == 0 ? null : Values.key(value, salt);
        TableJoined<String, String> name = TableJoined.as("j" + tables.size());
        if (endsEmpty) {
            for (String store : List.of("", "-planned-left", "-planned-versions")) {
                expect("app-j" + tables.size() + "-subscription-store" + store + "-changelog", Map.of());
            }
        }
        add(
                isLeft ? "foreign-key leftJoin" : "foreign-key join",
                isLeft
                        ? left.table.leftJoin(right.table, foreignKey, Values::combine, name)
                        : left.table.join(right.table, foreignKey, Values::combine, name),
                key -> joined(left.rows.get(key), right.rows.get(foreignKey.apply(left.rows.get(key))), isLeft));
    }

    private void joinByKey(Table left, Table right, boolean isLeft) {
        add(
                isLeft ? "leftJoin" : "join",
                isLeft
                        ? left.table.leftJoin(right.table, Values::combine)
                        : left.table.join(right.table, Values::combine),
                key -> joined(left.rows.get(key), right.rows.get(key), isLeft));
    }

    private static String joined(String left, String right, boolean isLeft) {
        return left == null || (right == null && !isLeft) ? null : Values.combine(left, right);
    }

    private void filter(Table in, int salt) {
        Predicate<String, String> passes = (key, value) -> value != null && Values.hash(value, salt, 4) > 0;
        boolean isStored = random.nextBoolean();
        add(
                isStored ? "filter with store" : "filter",
                isStored ? in.table.filter(passes, Materialized.as("f" + tables.size())) : in.table.filter(passes),
                key -> passes.test(key, in.rows.get(key)) ? in.rows.get(key) : null);
    }

    private void regroup(Table in, int salt) {
        Map<String, Long> counts = new HashMap<>();
        in.rows.values().forEach(value -> counts.merge(Values.key(value, salt), 1L, Long::sum));
        add(
                "groupBy, count",
                in.table
                        .groupBy((key, value) -> KeyValue.pair(Values.key(value, salt), value))
                        .count()
                        .mapValues(count -> count == 0 ? null : count.toString()),
                key -> Objects.toString(counts.get(key), null));
    }

    private void add(String operator, KTable<String, String> table, Function<String, String> valueOfKey) {
        Map<String, String> rows = new HashMap<>();
        for (int i = 0; i < RandomInput.KEYS; i++) {
            rows.computeIfAbsent("k" + i, valueOfKey);
        }
        String output = "t" + tables.size();
        boolean isOrdered = random.nextInt(3) == 0;
        (isOrdered ? table.toStream().filter((key, value) -> true) : table.toStream()).to(output);
        pipeline.description().add("  " + output + " = " + operator + (isOrdered ? ", in order" : ""));
        pipeline.partitions().put(output, 1);
        expect(output, rows);
        tables.add(new Table(table, rows));
    }

    private void expect(String topic, Map<String, String> rows) {
        pipeline.outputs().put(topic, Pipeline.Kind.TABLE);
        expected.put(
                topic, rows.entrySet().stream().map(Object::toString).sorted().toList());
    }

    private List<SourceRecord> inAnyOrder() {
        List<Deque<SourceRecord>> producers = new ArrayList<>(unsent.values());
        Collections.shuffle(producers, random);
        List<SourceRecord> input = new ArrayList<>();
        while (!producers.isEmpty()) {
            input.add(producers
                    .get(random.nextInt(1 + random.nextInt(producers.size())))
                    .remove());
            producers.removeIf(Deque::isEmpty);
        }
        return input;
    }
}
