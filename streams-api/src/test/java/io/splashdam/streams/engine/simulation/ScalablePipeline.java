package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.errors.TopologyException;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.Stores;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Generates up to three applications whose results do not depend on their numbers of tasks, and input in the order of time. */
public final class ScalablePipeline {
    /** The results of these operators depend on the stream time of a task, or they set its number. Deletions of merged sessions can be late. */
    private static final Pattern DEPENDENT =
            Pattern.compile("(?s)session[^\\n]*toStream.*versioned|TTL|for a time|punctuate|repartition\\(");

    /** The results of these have an order that depends on the tasks, so they may only be written to an output. */
    private static final Pattern HELD =
            Pattern.compile("(n\\d+) = .*(on close|suppress|Join with stream|grace [48]00)");

    private final Pipeline pipeline = new Pipeline();
    public final Map<String, Topology> applications = new LinkedHashMap<>();
    public final List<String> storesOfProcessors = new ArrayList<>();
    public final List<ProducerRecord<String, String>> input = new ArrayList<>();

    public static ScalablePipeline of(Random random, int partitions) {
        while (true) {
            try {
                ScalablePipeline found = new ScalablePipeline(random, partitions);
                if (found.isIndependent()
                        && found.pipeline.applications().values().stream()
                                .anyMatch(each -> !each.storeNames().isEmpty())
                        && found.applications.keySet().stream()
                                .allMatch(id -> found.pipeline.exchanges(id).contains(ExchangeMode.PACKED))) {
                    return found;
                }
            } catch (TopologyException | StartFailure refused) {
                // The next pipeline is tried.
            }
        }
    }

    private ScalablePipeline(Random random, int partitions) {
        Flows.OwnTopic unread = null;
        int length = 1 + random.nextInt(2) * random.nextInt(3);
        for (int left = length - 1; left >= 0; left--) {
            String id = "app" + applications.size();
            pipeline.description().add(id);
            Flows flows = new Flows(pipeline, random, partitions);
            Optional.ofNullable(unread).ifPresent(flows::read);
            RandomOperators operators = new RandomOperators(flows, null);
            for (int count = 1 + random.nextInt(6 / length); count > 0; count--) {
                if (random.nextInt(6) == 0) {
                    addFurther(flows);
                } else {
                    operators.addOne();
                }
            }
            unread = left > 0 ? flows.write() : null;
            pipeline.applications().put(id, flows.finish());
            applications.put(id, flows.builder.build());
        }
        pipeline.partitions().replaceAll((topic, count) -> partitions);
        List<String> topics = List.copyOf(pipeline.inputs().keySet());
        long timeMs = 100_000;
        for (int number = 0; number < 150; number++) {
            String topic = topics.get(random.nextInt(topics.size()));
            timeMs += 1 + random.nextInt(100);
            boolean isDeletion = pipeline.inputs().get(topic) == Pipeline.Kind.TABLE && random.nextInt(8) == 0;
            input.add(new ProducerRecord<>(
                    topic, null, timeMs, "k" + random.nextInt(RandomInput.KEYS), isDeletion ? null : "v" + number));
        }
    }

    /** Adds an operator with a layout of keys that {@link RandomOperators} lacks. */
    private void addFurther(Flows flows) {
        flows.begin();
        Serde<String> text = Serdes.String();
        Supplier<KTable<Windowed<String>, String>> windows = () -> flows.stream()
                .groupByKey(Grouped.with(text, text))
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofSeconds(2), Duration.ofMinutes(1)))
                .reduce(Values::combine);
        switch (flows.random.nextInt(5)) {
            case 0 -> flows.add("deduplicate", flows.stream().deduplicate(Duration.ofSeconds(1)));
            case 1 ->
                flows.add(
                        "top",
                        flows.table()
                                .top(2, (key, value) -> Values.key(key, 1), Comparator.naturalOrder())
                                .mapValues(Values::text));
            case 2 ->
                write(
                        flows,
                        "topPerWindow",
                        windows.get()
                                .topPerWindow(2, (key, value) -> Values.key(key.key(), 1), Comparator.naturalOrder())
                                .mapValues(Values::text));
            case 3 ->
                write(
                        flows,
                        "windows, foreign-key join",
                        windows.get().join(flows.table(), value -> Values.key(value, 0), Values::combine));
            default -> {
                String store = flows.newName();
                storesOfProcessors.add(store);
                flows.builder.addStateStore(
                        Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore(store), text, text));
                flows.add(
                        "repartition, process",
                        flows.stream()
                                .repartition()
                                .process(() -> new PauseDetector(store, Duration.ofDays(1)), store));
            }
        }
    }

    private static void write(Flows flows, String operator, KTable<Windowed<String>, String> table) {
        String topic = flows.output(Pipeline.Kind.TABLE);
        table.toStream((key, value) -> Values.window(key)).to(topic, Produced.with(Serdes.String(), Serdes.String()));
        flows.describe(operator + ", to " + topic);
    }

    private boolean isIndependent() {
        String text = toString();
        return !DEPENDENT.matcher(text).find()
                && HELD.matcher(text)
                        .results()
                        .allMatch(held -> text.matches("(?s).*= to out\\d+\\[" + held.group(1) + "].*"));
    }

    public Set<String> topics() {
        return pipeline.partitions().keySet();
    }

    /** Returns what must be equal in all runs, by output. */
    public Map<String, List<String>> results(Function<String, Stream<ConsumerRecord<String, String>>> records) {
        return Results.of(
                        pipeline,
                        topic -> records.apply(topic)
                                .map(each -> Message.of(each.timestamp(), each.key(), each.value()))
                                .toList())
                .lines();
    }

    @Override
    public String toString() {
        return String.join("\n", pipeline.description());
    }
}
