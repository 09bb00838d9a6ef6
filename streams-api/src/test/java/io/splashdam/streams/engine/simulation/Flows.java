package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Holds the streams and tables of an application that is being generated. An operator takes its inputs from here, and
 * adds its result. What no operator has taken is written to a topic.
 */
final class Flows {
    final StreamsBuilder builder = new StreamsBuilder();
    final Random random;

    private final Pipeline pipeline;
    private final int partitions;

    /** One in so many operators may take an input that another one has taken, which can form a cycle. */
    private final int reuseInterval;

    private final List<Flow> all = new ArrayList<>();
    private final Set<Flow> unused = new LinkedHashSet<>();
    private final List<Flow> taken = new ArrayList<>();

    /** For the name of each result, the inputs from which it is derived. */
    private final Map<String, Set<String>> inputs = new HashMap<>();

    /**
     * Represents either a stream or a table.
     *
     * @param isMergeable true for a stream of a table's updates, which a cache may merge
     */
    private record Flow(
            String name, KStream<String, String> stream, KTable<String, String> table, boolean isMergeable) {}

    /** Represents a topic that one application writes, and that the same or a later one reads. */
    record OwnTopic(String name, boolean isTable, boolean isMergeable) {}

    /** @param partitions the usual number of partitions of a topic */
    Flows(Pipeline pipeline, Random random, int partitions) {
        this.pipeline = pipeline;
        this.random = random;
        this.partitions = partitions;
        this.reuseInterval = random.nextBoolean() ? 5 : 2;
    }

    /** Takes a stream, which may be a new input. */
    KStream<String, String> stream() {
        return take(false).stream();
    }

    /** Takes a table, which may be a new input. */
    KTable<String, String> table() {
        return take(true).table();
    }

    private Flow take(boolean isTable) {
        Predicate<Flow> fits = flow -> (flow.table() != null) == isTable && !taken.contains(flow);
        List<Flow> candidates = (random.nextInt(reuseInterval) == 0 ? all : unused)
                .stream().filter(fits).toList();
        if (candidates.isEmpty() && random.nextInt(3) == 0) {
            candidates = all.stream().filter(fits).toList();
        }
        return take(candidates.isEmpty() ? input(isTable) : candidates.get(random.nextInt(candidates.size())));
    }

    private Flow take(Flow flow) {
        unused.remove(flow);
        taken.add(flow);
        return flow;
    }

    private Flow input(boolean isTable) {
        String topic = topic("in", partitions);
        pipeline.inputs().put(topic, isTable ? Pipeline.Kind.TABLE : Pipeline.Kind.STREAM);
        return register(
                isTable
                        ? new Flow(topic, null, builder.table(topic), false)
                        : new Flow(topic, builder.stream(topic), null, false));
    }

    /** Adds the result of an operator that produces the same records with and without caches. */
    void add(String operator, KStream<String, String> stream) {
        register(new Flow(describe(operator), stream, null, false));
    }

    /** Adds the result of an operator that passes on whatever updates it receives. */
    void addStateless(String operator, KStream<String, String> stream) {
        boolean isMergeable = taken.stream().anyMatch(Flow::isMergeable);
        register(new Flow(describe(operator), stream, null, isMergeable));
    }

    /** Adds the updates of a table. */
    void addUpdates(String operator, KStream<String, String> stream) {
        register(new Flow(describe(operator), stream, null, true));
    }

    void add(String operator, KTable<String, String> table) {
        register(new Flow(describe(operator), null, table, false));
    }

    private Flow register(Flow flow) {

        all.add(flow);
        unused.add(flow);
        return flow;
    }

    /** Adds a line for an operator and the inputs that it has taken. Returns the name of its result. */
    String describe(String operator) {
        String name = newName();
        inputs.put(name, taken.stream().flatMap(flow -> inputsOf(flow).stream()).collect(Collectors.toSet()));
        pipeline.description()
                .add("  " + name + " = " + operator
                        + taken.stream().map(Flow::name).toList());
        return name;
    }

    private Set<String> inputsOf(Flow flow) {
        Set<String> found = inputs.getOrDefault(flow.name(), Set.of());
        return found.isEmpty() ? Set.of(flow.name()) : found;
    }

    /** Returns true if the two inputs that the current operator has taken are derived from a common one. */
    boolean areTakenRelated() {
        return !Collections.disjoint(inputsOf(taken.get(0)), inputsOf(taken.get(1)));
    }

    /** Returns a name that is unique until the next operator is described. */
    String newName() {
        return "n" + pipeline.description().size();
    }

    /** Called before each operator. */
    void begin() {
        taken.clear();
    }

    /** Creates a topic whose records are compared. */
    String output(Pipeline.Kind kind) {
        String topic = topic("out", 1 + random.nextInt(2));
        pipeline.outputs().put(topic, kind);
        return topic;
    }

    private String topic(String prefix, int count) {
        String topic = prefix + pipeline.partitions().size();
        pipeline.partitions().put(topic, count);
        return topic;
    }

    /** Writes a stream behind a repartitioning, where one task has all records of a key and their order is defined. */
    void writeInOrder() {
        KStream<String, String> in = stream().selectKey((key, value) -> Values.key(value, 0));
        String topic = output(Pipeline.Kind.SEQUENCE);
        if (random.nextBoolean()) {
            in.repartition().to(topic);
            describe("selectKey, repartition, to " + topic);
        } else {
            String own = topic("own", partitions);
            in.to(own);
            builder.stream(own).to(topic);
            describe("selectKey, through " + own + ", to " + topic);
        }
    }

    /** Writes the latest stream or table to a topic for a later {@link #read}. */
    OwnTopic write() {
        begin();
        Flow flow = unused.isEmpty() ? take(false) : take(List.copyOf(unused).get(unused.size() - 1));
        String topic = topic("own", random.nextInt(5) == 0 ? 1 + random.nextInt(5) : partitions);
        (flow.table() != null ? flow.table().toStream() : flow.stream()).to(topic);
        describe("to " + topic);
        return new OwnTopic(
                topic, random.nextInt(4) < (flow.table() != null ? 3 : 1), flow.table() != null || flow.isMergeable());
    }

    void read(OwnTopic topic) {
        begin();
        if (topic.isTable()) {
            add("table " + topic.name(), builder.<String, String>table(topic.name()));
            return;
        }
        KStream<String, String> stream =
                builder.<String, String>stream(topic.name()).mapValues(value -> "" + value);
        // With another number of partitions, a key must be repartitioned before it meets the keys of other topics.
        boolean isCopartitioned = pipeline.partitionCount(topic.name()) == partitions;
        stream = isCopartitioned ? stream : stream.selectKey((key, value) -> key);
        register(new Flow(describe("stream " + topic.name()), stream, null, topic.isMergeable()));
    }

    /** Writes what no operator has taken to outputs. Updates that may be merged are compared through an aggregate. */
    ProcessorTopology finish() {
        for (Flow flow : List.copyOf(unused)) {
            begin();
            take(flow);
            KTable<String, String> table =
                    flow.isMergeable() ? flow.stream().groupByKey().reduce(Values::combine) : flow.table();
            String topic = output(table != null ? Pipeline.Kind.TABLE : Pipeline.Kind.STREAM);
            (table != null ? table.toStream() : flow.stream()).to(topic);
            describe((flow.isMergeable() ? "reduce, to " : "to ") + topic);
            if (flow.table() != null && pipeline.partitions().size() % 3 == 0) {
                String selected = topic("out", 1);
                pipeline.outputs().put(selected, Pipeline.Kind.SEQUENCE);
                if (pipeline.partitions().size() % 2 == 0) {
                    table.toStream()
                            .filter((key, value) -> Values.hash("" + value, 0, 3) == 0)
                            .to(selected);
                    describe("toStream, filter, to " + selected);
                } else {
                    pipeline.outputs().put(selected, Pipeline.Kind.UPDATES);
                    table.toStream((key, value) -> key + Values.hash("" + value, 0, 3))
                            .to(selected);
                    describe("toStream, selectKey, to " + selected);
                }
            }
        }
        return builder.build().unwrap(ProcessorTopology.class).immutableCopy();
    }
}
