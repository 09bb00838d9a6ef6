package io.splashdam.streams.engine.plan.order;

import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.kstream.Watermarks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Connects the sub-topologies of all applications of a pipeline by their topics, which have their names in the log. Immutable. */
public final class PipelineGraph {
    public static final int PARTITION_BITS = 20;

    private final List<Vertex> vertices = new ArrayList<>();
    private final Map<String, List<Vertex>> writers = new HashMap<>();
    private final Map<String, List<Vertex>> readers = new HashMap<>();
    private final Map<Vertex, Set<Vertex>> upstream = new HashMap<>();

    /** The sub-topologies, each moved behind those that repartition into it. A loop is thus cut at a topic of the user. */
    private final List<Vertex> forward;

    /** A sub-topology of an application. Each exists once. */
    public static final class Vertex {
        private final OrderedApplication application;
        private final SubTopology subTopology;

        private Vertex(OrderedApplication application, SubTopology subTopology) {
            this.application = application;
            this.subTopology = subTopology;
        }

        public OrderedApplication application() {
            return application;
        }

        public SubTopology subTopology() {
            return subTopology;
        }

        /** Returns the number by which readers tell the records of a task from those of others. It is never 0. */
        public long writer(int partition) {
            return (1L << 24 | (application.id().hashCode() & 0xff_ffff)) << 32
                    | (long) subTopology.id() << PARTITION_BITS
                    | partition;
        }

        /** Returns the number that the records of a task have in a topic; see {@code WriterHeader}. */
        public long writer(int partition, String topic) {
            return application.marked().contains(topic) ? -writer(partition) : writer(partition);
        }

        /** Returns true if this is the first sub-topology of its application that writes a topic. Only that sub-topology can claim it. */
        boolean isFirstWriter(String topic) {
            return application.topology().subTopologies().stream()
                    .filter(other -> other.id() < subTopology.id())
                    .flatMap(other -> other.sinks().stream())
                    .noneMatch(sink -> sink.topic().equals(topic));
        }

        public List<String> inputs() {
            return subTopology.sources().stream()
                    .flatMap(source -> source.topics().stream())
                    .map(application::logTopic)
                    .toList();
        }

        /** Returns the topics that the sub-topology reads from the log. */
        public List<String> inputsInLog() {
            return inputs().stream().filter(application::readsFromLog).toList();
        }

        public List<String> outputs() {
            return subTopology.sinks().stream()
                    .map(sink -> application.logTopic(sink.topic()))
                    .distinct()
                    .toList();
        }

        /** Returns the names of the sinks that write a topic of the log. */
        Stream<String> sinksOf(String logTopic) {
            return subTopology.sinks().stream()
                    .filter(sink -> application.logTopic(sink.topic()).equals(logTopic))
                    .map(SinkNode::name);
        }

        /** Returns true if the records of an input get other timestamps than their writers gave them. */
        public boolean extractsTimestamps(String topic) {
            return subTopology.sources().stream()
                    .anyMatch(source -> source.topics().contains(topic) && source.timestampExtractor() != null);
        }
    }

    public PipelineGraph(List<OrderedApplication> applications) {
        for (OrderedApplication application : applications.stream()
                .sorted(Comparator.comparing(OrderedApplication::id))
                .toList()) {
            for (SubTopology subTopology : application.topology().subTopologies()) {
                Vertex vertex = new Vertex(application, subTopology);
                vertices.add(vertex);
                vertex.inputs().forEach(topic -> add(readers, topic, vertex));
                vertex.outputs().forEach(topic -> add(writers, topic, vertex));
            }
        }
        vertices.forEach(vertex -> upstream.put(vertex, Reachable.from(List.of(vertex), this::writersOf)));
        Map<Vertex, List<Integer>> before = new HashMap<>();
        vertices.forEach(vertex -> before.put(
                vertex,
                repartitionedInto(vertex).stream().map(vertices::indexOf).toList()));
        Comparator<List<Integer>> byLast = Comparator.comparing(indexes -> Collections.max(indexes));
        this.forward = vertices.stream()
                .sorted(Comparator.comparing(
                        vertex -> before.getOrDefault(vertex, List.of()), byLast.thenComparing(List::size)))
                .toList();
    }

    private static void add(Map<String, List<Vertex>> byTopic, String topic, Vertex vertex) {
        byTopic.computeIfAbsent(topic, any -> new ArrayList<>()).add(vertex);
    }

    /** Returns the task that has a {@link Vertex#writer} number, such as "task 0_2 of application shop", or else "". */
    public String describeWriter(long writer) {
        int partition = (int) (writer & ((1 << PARTITION_BITS) - 1));
        return vertexOf(writer)
                .map(vertex -> "task " + vertex.subTopology.id() + "_" + partition + " of application "
                        + vertex.application.id())
                .orElse("");
    }

    /** Returns the sub-topology whose task has a {@link Vertex#writer} number. */
    public Optional<Vertex> vertexOf(long writer) {
        return vertices.stream()
                .filter(vertex -> vertex.writer(0) >> PARTITION_BITS == writer >> PARTITION_BITS)
                .findFirst();
    }

    /** Returns the sub-topologies of one application. */
    public List<Vertex> verticesOf(String applicationId) {
        return vertices.stream()
                .filter(vertex -> vertex.application.id().equals(applicationId))
                .toList();
    }

    List<Vertex> vertices() {
        return vertices;
    }

    public List<Vertex> writers(String topic) {
        return writers.getOrDefault(topic, List.of());
    }

    List<Vertex> readers(String topic) {
        return readers.getOrDefault(topic, List.of());
    }

    private Stream<Vertex> writersOf(Vertex reader) {
        return reader.inputs().stream().flatMap(topic -> writers(topic).stream());
    }

    /** Returns a sub-topology and all sub-topologies whose records reach it. */
    public Set<Vertex> upstream(Vertex vertex) {
        return upstream.getOrDefault(vertex, Set.of());
    }

    /** Returns a sub-topology and the others through which its records come back to it. */
    public List<Vertex> cycle(Vertex vertex) {
        return upstream(vertex).stream()
                .filter(other -> upstream(other).contains(vertex))
                .toList();
    }

    /** Returns the greatest out-of-orderness of the watermarks that reach a sub-topology, or -1 if it uses stream time. */
    public long watermarkBoundMs(Vertex vertex) {
        return repartitionedInto(vertex).stream()
                .flatMap(each -> each.subTopology.sources().stream())
                .flatMap(source -> Stream.ofNullable(source.watermarks()))
                .mapToLong(Watermarks::outOfOrdernessMs)
                .reduce(-1, Math::max);
    }

    /** Returns a sub-topology, and those whose records reach it through repartition topics only. */
    public Set<Vertex> repartitionedInto(Vertex vertex) {
        return Reachable.from(
                List.of(vertex),
                each -> each.inputs().stream()
                        .filter(each.application::isRepartition)
                        .flatMap(topic -> writers(topic).stream()));
    }

    /** Returns a sub-topology and the others through which repartition topics lead its records back to it. */
    List<Vertex> repartitionCycle(Vertex vertex) {
        return cycle(vertex).stream()
                .filter(other -> repartitionedInto(other).contains(vertex)
                        && repartitionedInto(vertex).contains(other))
                .toList();
    }

    /** Returns true for a repartition topic within the {@link #repartitionCycle} of its reader. */
    boolean leadsBack(String topic, Vertex reader) {
        return reader.application.isRepartition(topic)
                && !Collections.disjoint(writers(topic), repartitionCycle(reader));
    }

    /** Returns the sub-topologies that repartition topics connect with a sub-topology. With {@code exchange=local} they advance together. */
    Set<Vertex> connected(Vertex vertex) {
        return Reachable.from(List.of(vertex), this::neighbors);
    }

    private Stream<Vertex> neighbors(Vertex vertex) {
        return Stream.concat(vertex.inputs().stream(), vertex.outputs().stream())
                .filter(vertex.application::isRepartition)
                .flatMap(topic -> Stream.concat(writers(topic).stream(), readers(topic).stream()));
    }

    /** Returns true if the records of a sub-topology can come back to it. */
    public boolean isInCycle(Vertex vertex) {
        return writersOf(vertex).anyMatch(writer -> upstream(writer).contains(vertex));
    }

    /** Returns true if results of one record can reach a sub-topology through different topics, or from different sub-topologies. */
    boolean hasSeveralPaths(Vertex vertex) {
        Set<Vertex> seen = new HashSet<>(Set.of(vertex));
        return !writersOf(vertex).flatMap(writer -> upstream(writer).stream()).allMatch(seen::add);
    }

    /** Returns the writers of a topic, or none if it closes a cycle. A cycle is cut before its first sub-topology. */
    public List<Vertex> writersBefore(String topic, Vertex reader) {
        boolean closesCycle = writers(topic).stream()
                .anyMatch(writer ->
                        upstream(writer).contains(reader) && forward.indexOf(reader) <= forward.indexOf(writer));
        return closesCycle ? List.of() : writers(topic);
    }

    /**
     * Returns the writers of a topic for which its reader can wait, because they do not wait for that reader.
     *
     * @param isLocal true if the reader advances only together with the sub-topologies that are {@link #connected} with it
     */
    List<Vertex> awaitable(String topic, Vertex reader, boolean isLocal) {
        Predicate<Vertex> isOwn = vertex -> vertex.application.equals(reader.application);
        // Other applications may be local too. If that alone closes a cycle, they are the ones that give way.
        boolean isBlocked = waitsForItself(topic, reader, isOwn.and(any -> isLocal))
                || (isLocal
                        && waitsForItself(topic, reader, any -> true)
                        && !waitsForItself(topic, reader, isOwn.negate()));
        return isBlocked ? List.of() : writersBefore(topic, reader);
    }

    private boolean waitsForItself(String topic, Vertex reader, Predicate<Vertex> isLocal) {
        return awaited(topic, reader, isLocal).contains(reader);
    }

    /** Returns the writers of a topic, and the sub-topologies before them on whose progress their promises to a reader depend. */
    public Set<Vertex> awaited(String topic, Vertex reader) {
        return awaited(topic, reader, any -> false);
    }

    private Set<Vertex> awaited(String topic, Vertex reader, Predicate<Vertex> isLocal) {
        List<Vertex> cycle = cycle(reader);
        Function<Vertex, Stream<Vertex>> awaited = vertex -> Stream.concat(
                cycle.contains(vertex)
                        ? vertex.inputs().stream().flatMap(input -> writersBefore(input, vertex).stream())
                        : writersOf(vertex),
                isLocal.test(vertex) ? neighbors(vertex) : Stream.empty());
        return Reachable.from(writersBefore(topic, reader), awaited);
    }
}
