package org.example.dropin.random;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyDescription;

/**
 * Generates a topology and its input from a seed, for a run on a broker. It reduces the results of a run to what Kafka
 * Streams defines. Each run needs its own instance, because some functions have state.
 */
public final class Backlog {
    /** The id of the application and of its group. */
    public static final String APPLICATION_ID = Parts.APPLICATION_ID;

    /** The number of partitions of all topics. */
    public static final int PARTITIONS = 3;

    /** Each of these keys has the same partition with both serdes, so all streams are partitioned alike. */
    private static final List<String> KEYS = IntStream.range(0, 100)
            .mapToObj(number -> "k" + number)
            .filter(key -> partitionOf(key) == partitionOf(Tagged.TAG + key))
            .limit(8)
            .toList();

    /** The records of early inputs are older than this, and all others are younger. */
    private static final int EARLY_BEFORE_MS = 500;

    private static final int MAX_DELAY_MS = 30;

    private static final String SIDE_OF_TABLE_JOIN = "KTABLE-JOIN(THIS|OTHER)-\\d+|.*-join-(this|other)";

    final Topology topology;
    private final Choices choices;
    private final Parts parts;
    private final List<Entry> input = new ArrayList<>();
    private final Map<Long, String> topicsByTimestamp = new HashMap<>();

    /** A record in a topic. Its key, its value and the value of its only header may be null. */
    public record Entry(String topic, int partition, String key, String value, long timestampMs, String header) {
        private String text() {
            return (key == null ? "" : key + " in " + partition + ": ") + value + " @" + timestampMs + " " + header;
        }
    }

    /** Generates the topology and the input. */
    public Backlog(long seed) {
        this(seed, Restart.NONE, Map.of());
    }

    Backlog(long seed, Restart restart, Map<String, String> ofRun) {
        choices = new Choices(seed);
        parts = new Parts(choices, KEYS, true);
        parts.restart = restart;
        topology = parts.topology(settings(ofRun));
        generateInput();
    }

    private static int partitionOf(String key) {
        return Utils.toPositive(Utils.murmur2(key.getBytes(StandardCharsets.UTF_8))) % PARTITIONS;
    }

    private void generateInput() {
        for (String topic : parts.earlyInputs) {
            for (int i = 0; i < 2 * KEYS.size(); i++) {
                addInput(topic, choices.below(EARLY_BEFORE_MS / 2));
            }
        }
        List<String> topics = new ArrayList<>(parts.inputs);
        topics.removeAll(parts.earlyInputs);
        long timeMs = EARLY_BEFORE_MS + MAX_DELAY_MS;
        for (int left = choices.option(50, "\nlong input") ? 8000 : 200; left > 0; left--) {
            timeMs += choices.below(4);
            addInput(choices.of(topics), choices.oneIn(4) ? timeMs - choices.below(MAX_DELAY_MS) : timeMs);
        }
    }

    /** Kafka Streams does not define the order of equal timestamps in different topics. */
    private void addInput(String topic, long earliestMs) {
        long timestampMs = earliestMs;
        while (!topicsByTimestamp.computeIfAbsent(timestampMs, free -> topic).equals(topic)) {
            timestampMs++;
        }
        String key = choices.oneIn(12) ? null : choices.of(KEYS);
        String value = "v" + input.size();
        input.add(new Entry(
                topic,
                key == null ? choices.below(PARTITIONS) : partitionOf(key),
                key,
                choices.oneIn(8) && !parts.inputsWithoutNulls.contains(topic) ? null : value,
                timestampMs,
                choices.oneIn(3) ? value : null));
    }

    /** Returns the topics that must exist before the start. */
    public List<String> topics() {
        return Stream.of(parts.inputs, parts.throughTopics, parts.outputs.keySet())
                .flatMap(each -> each.stream())
                .toList();
    }

    /** Returns the records that must be in the topics before the start. */
    public List<Entry> input() {
        return input;
    }

    /** Returns the first half of the input. Tasks process it in the same order as they do if the rest is there too. */
    public List<Entry> firstHalf() {
        long middleMs = input.get(input.size() / 2).timestampMs();
        Set<String> ended = new HashSet<>();
        List<Entry> half = new ArrayList<>();
        // Global stores are filled before the first record is processed.
        Set<String> ofTasks = consumedTopics();
        for (Entry entry : input) {
            if (entry.timestampMs() >= middleMs && ofTasks.contains(entry.topic())) {
                ended.add(entry.topic() + entry.partition());
            } else if (!ended.contains(entry.topic() + entry.partition())) {
                half.add(entry);
            }
        }
        return half;
    }

    int streamCount() {
        return parts.streamCount();
    }

    /** Returns the topics that tasks read, with the names that repartition topics have on the broker. */
    public Set<String> consumedTopics() {
        Set<String> topics = new TreeSet<>();
        List<String> own = topics();
        topology.describe().subtopologies().stream()
                .flatMap(Backlog::sourceTopics)
                .forEach(topic -> topics.add(own.contains(topic) ? topic : APPLICATION_ID + "-" + topic));
        return topics;
    }

    private static Stream<String> sourceTopics(TopologyDescription.Subtopology subTopology) {
        return subTopology.nodes().stream()
                .flatMap(node -> node instanceof TopologyDescription.Source source ? source.topicSet().stream() : null);
    }

    /** Returns true if the records of one source reach both sides of a join of two tables. */
    public boolean joinsRelatedTables() {
        return topology.describe().subtopologies().stream()
                .flatMap(subTopology -> subTopology.nodes().stream())
                .map(node -> List.copyOf(node.predecessors()))
                .filter(sides -> sides.size() == 2 && sides.get(0).name().matches(SIDE_OF_TABLE_JOIN))
                .anyMatch(sides -> !Collections.disjoint(sources(sides.get(0)), sources(sides.get(1))));
    }

    private static List<String> sources(TopologyDescription.Node node) {
        return node.predecessors().isEmpty()
                ? List.of(node.name())
                : node.predecessors().stream()
                        .flatMap(parent -> sources(parent).stream())
                        .toList();
    }

    Properties settings(Map<String, String> ofRun) {
        Properties settings = parts.settings();
        settings.putAll(ofRun);
        return settings;
    }

    /** Returns the entries of the stores by name. A function returns the view of each store. */
    Map<String, List<String>> stores(Function<String, Object> views) {
        Map<String, List<String>> stores = new TreeMap<>();
        for (String name : parts.stores) {
            // Versioned stores have no view.
            if (!name.startsWith("versions")) {
                stores.put("store " + name, Contents.of(views.apply(name)));
            }
        }
        return stores;
    }

    /** Returns the calls of each task that reads only inputs. There are none if the topology has caches. */
    Map<String, List<String>> calls() {
        Map<String, List<String>> calls = new TreeMap<>();
        for (TopologyDescription.Subtopology subTopology : topology.describe().subtopologies()) {
            if (!parts.hasCaches && sourceTopics(subTopology).allMatch(parts.inputs::contains)) {
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    String task = subTopology.id() + "_" + partition;
                    calls.put("calls of task " + task, parts.calls.byTask().getOrDefault(task, List.of()));
                }
            }
        }
        return calls;
    }

    /** Returns what is defined of each output. A function returns the records of each topic. */
    public Map<String, List<String>> outputs(Function<String, List<Entry>> topics) {
        Map<String, List<String>> outputs = new TreeMap<>();
        parts.outputs.forEach((topic, defined) -> {
            // The two artifacts may choose different serdes.
            List<Entry> records =
                    topics.apply(topic).stream().map(Backlog::withoutTags).toList();
            outputs.put(
                    "topic " + topic,
                    switch (defined) {
                        case ORDER -> inOrderOfEachKey(records);
                        case RECORDS ->
                            records.stream().map(Entry::text).sorted().toList();
                        case LOOKUPS, LAST_VALUES -> lastValues(records);
                    });
        });
        return outputs;
    }

    private static Entry withoutTags(Entry record) {
        String key = Tagged.withoutTag(record.key);
        // The serdes write the key of a window to different partitions.
        int partition = key != null && KEYS.contains(key) ? record.partition : -1;
        return new Entry(
                record.topic, partition, key, Tagged.withoutTag(record.value), record.timestampMs, record.header);
    }

    /** Records without a key are written to any partition. */
    private static List<String> inOrderOfEachKey(List<Entry> records) {
        return records.stream()
                .sorted(Comparator.comparing(record -> record.key == null ? record.text() : record.key))
                .map(Entry::text)
                .toList();
    }

    private static List<String> lastValues(List<Entry> records) {
        Map<String, String> values = new TreeMap<>();
        records.forEach(record -> values.compute(record.key, (key, old) -> record.value));
        return values.entrySet().stream().map(Object::toString).toList();
    }

    /** Lists the steps and describes the topology. */
    @Override
    public String toString() {
        return String.join(" ", choices.notes()) + "\n" + topology.describe();
    }
}
