package io.splashdam.streams.engine.topology;

import io.splashdam.streams.TopologyDescription;
import io.splashdam.streams.processor.TopicNameExtractor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A description of a topology whose text equals that of Kafka Streams' {@code Topology#describe} byte for byte.
 *
 * <p>Kafka Streams sorts nodes by their number of descendants, but it fills the sorted sets while these numbers still
 * grow. Its output therefore depends on the mutable sizes and on the iteration order of hash maps. This class
 * reproduces both.
 */
final class KafkaStreamsDescription implements TopologyDescription {
    private final Set<Subtopology> subtopologies = new LinkedHashSet<>();
    private final Set<GlobalStore> globalStores = new LinkedHashSet<>();
    private final List<Object> byId = new ArrayList<>();

    KafkaStreamsDescription(List<SubTopology> subTopologies, List<SubTopology> globals) {
        List<SubTopology> all = new ArrayList<>(subTopologies);
        all.addAll(globals);
        all.sort(Comparator.comparingInt(SubTopology::id));
        for (SubTopology subTopology : all) {
            Set<Node> nodes = nodes(subTopology);
            if (globals.contains(subTopology)) {
                GlobalDescription global = new GlobalDescription(subTopology.id(), nodes);
                globalStores.add(global);
                byId.add(global);
            } else {
                SubtopologyEntry described = new SubtopologyEntry(subTopology.id(), nodes);
                subtopologies.add(described);
                byId.add(described);
            }
        }
    }

    /**
     * A node with its neighbours. The size counts the node and the paths below it, and grows while nodes are connected.
     */
    private abstract static class Entry implements Node {
        static final Comparator<Entry> ORDER =
                Comparator.comparing((Entry entry) -> -entry.size).thenComparing(Entry::name);

        private final String name;
        final TreeSet<Entry> predecessors = new TreeSet<>(ORDER);
        final TreeSet<Entry> successors = new TreeSet<>(ORDER);
        int size = 1;

        Entry(String name) {
            this.name = name;
        }

        static Entry of(io.splashdam.streams.engine.topology.TopologyNode topologyNode) {
            if (topologyNode instanceof SourceNode source) {
                return new SourceEntry(source);
            }
            return topologyNode instanceof SinkNode sink
                    ? new SinkEntry(sink)
                    : new ProcessorEntry((ProcessorNode) topologyNode);
        }

        void grow(int by) {
            size += by;
            predecessors.forEach(predecessor -> predecessor.grow(by));
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public Set<Node> predecessors() {
            return new LinkedHashSet<>(predecessors);
        }

        @Override
        public Set<Node> successors() {
            return new LinkedHashSet<>(successors);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Entry that && identity().equals(that.identity());
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }

        /** Returns what two equal nodes have in common. As in Kafka Streams, their successors may differ. */
        private List<?> identity() {
            return List.of(getClass(), name, details(), predecessors());
        }

        /** Returns the topics or stores of the node. */
        abstract Object details();

        static String names(Set<Entry> entries) {
            return entries.isEmpty()
                    ? "none"
                    : entries.stream().map(Entry::name).collect(Collectors.joining(", "));
        }
    }

    private static final class SourceEntry extends Entry implements Source {
        private final SourceNode source;

        SourceEntry(SourceNode source) {
            super(source.name());
            this.source = source;
        }

        @Override
        public @Nullable Set<String> topicSet() {
            return source.pattern() == null ? new TreeSet<>(source.topics()) : null;
        }

        @Override
        Object details() {
            Pattern pattern = source.pattern();
            return pattern == null ? new TreeSet<>(source.topics()) : pattern.pattern();
        }

        @Override
        public @Nullable Pattern topicPattern() {
            return source.pattern();
        }

        @Override
        public String toString() {
            return "Source: " + name() + " (topics: " + details() + ")\n      --> " + names(successors);
        }
    }

    private static final class ProcessorEntry extends Entry implements Processor {
        private final ProcessorNode processor;

        ProcessorEntry(ProcessorNode processor) {
            super(processor.name());
            this.processor = processor;
        }

        @Override
        public Set<String> stores() {
            // The text prints the stores in the order of this set.
            return new HashSet<>(processor.stores());
        }

        @Override
        Object details() {
            return stores();
        }

        @Override
        public String toString() {
            return "Processor: " + name() + " (stores: " + stores() + ")\n      --> " + names(successors)
                    + "\n      <-- " + names(predecessors);
        }
    }

    private static final class SinkEntry extends Entry implements Sink {
        private final SinkNode sink;

        SinkEntry(SinkNode sink) {
            super(sink.name());
            this.sink = sink;
        }

        @Override
        public @Nullable String topic() {
            return sink.topicExtractor() == null ? sink.topic() : null;
        }

        @Override
        public @Nullable TopicNameExtractor<?, ?> topicNameExtractor() {
            SinkTopicExtractor topics = sink.topicExtractor();
            return topics == null ? null : topics.given();
        }

        @Override
        Object details() {
            return Objects.requireNonNullElse(topicNameExtractor(), sink.topic());
        }

        @Override
        public String toString() {
            SinkTopicExtractor topics = sink.topicExtractor();
            return "Sink: " + name()
                    + (topics == null ? " (topic: " + sink.topic() : " (extractor class: " + topics.given())
                    + ")\n      <-- " + names(predecessors);
        }
    }

    private static Set<Node> nodes(SubTopology of) {
        Map<String, io.splashdam.streams.engine.topology.TopologyNode> nodes = new HashMap<>();
        of.nodes().forEach(topologyNode -> nodes.put(topologyNode.name(), topologyNode));
        Map<String, Entry> entries = new HashMap<>();
        for (String name : nodes.keySet()) {
            entries.put(name, Entry.of(Objects.requireNonNull(nodes.get(name))));
        }
        for (Entry entry : entries.values()) {
            for (String parent : Objects.requireNonNull(nodes.get(entry.name())).parents()) {
                Entry above = Objects.requireNonNull(entries.get(parent));
                entry.predecessors.add(above);
                above.successors.add(entry);
                above.grow(entry.size);
            }
        }
        Set<Entry> sorted = new TreeSet<>(Entry.ORDER);
        sorted.addAll(entries.values());
        return new LinkedHashSet<>(sorted);
    }

    private record SubtopologyEntry(int id, Set<Node> nodes) implements Subtopology {
        @Override
        public String toString() {
            return "Sub-topology: " + id + "\n" + lines(nodes) + "\n";
        }
    }

    private record GlobalDescription(int id, Set<Node> nodes) implements GlobalStore {
        @Override
        public Source source() {
            return the(Source.class);
        }

        @Override
        public Processor processor() {
            return the(Processor.class);
        }

        private <N> N the(Class<N> kind) {
            return nodes.stream()
                    .filter(kind::isInstance)
                    .map(kind::cast)
                    .findFirst()
                    .orElseThrow(
                            () -> new IllegalStateException("Expected a source and a processor, but found " + nodes));
        }

        @Override
        public String toString() {
            return "Sub-topology: " + id + " for global store (will not generate tasks)\n" + lines(nodes);
        }
    }

    private static String lines(Set<Node> nodes) {
        return nodes.stream().map(node -> "    " + node + "\n").collect(Collectors.joining());
    }

    @Override
    public Set<Subtopology> subtopologies() {
        return subtopologies;
    }

    @Override
    public Set<GlobalStore> globalStores() {
        return globalStores;
    }

    /** Compares only the ids of the sub-topologies, as Kafka Streams does. Tests of libraries rely on that. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KafkaStreamsDescription that && ids().equals(that.ids());
    }

    @Override
    public int hashCode() {
        return ids().hashCode();
    }

    private List<?> ids() {
        return List.of(
                subtopologies.stream().map(Subtopology::id).toList(),
                globalStores.stream().map(GlobalStore::id).toList());
    }

    @Override
    public String toString() {
        return byId.stream()
                .map(subTopology -> "  " + subTopology)
                .collect(Collectors.joining("", "Topologies:\n ", ""));
    }
}
