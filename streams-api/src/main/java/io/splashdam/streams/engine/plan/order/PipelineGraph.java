package io.splashdam.streams.engine.plan.order;

import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.order.WriterHeader;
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

    private final List<Part> parts = new ArrayList<>();
    private final Map<String, List<Part>> writers = new HashMap<>();
    private final Map<String, List<Part>> readers = new HashMap<>();
    private final Map<Part, Set<Part>> upstream = new HashMap<>();

    /** The parts, each moved behind those that repartition into it. A loop is thus cut at a topic of the user. */
    private final List<Part> forward;

    /** A sub-topology of an application. Each exists once. */
    public static final class Part {
        private final OrderedApplication application;
        private final SubTopology subTopology;

        private Part(OrderedApplication application, SubTopology subTopology) {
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

        /** Returns the number that the records of a task have in a topic; see {@link WriterHeader}. */
        public long writer(int partition, String topic) {
            return application.marked().contains(topic) ? -writer(partition) : writer(partition);
        }

        /** Returns true if this is the first part of its application that writes a topic. Only that part can claim it. */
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

        /** Returns the topics that the part reads from the log. */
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
                Part part = new Part(application, subTopology);
                parts.add(part);
                part.inputs().forEach(topic -> add(readers, topic, part));
                part.outputs().forEach(topic -> add(writers, topic, part));
            }
        }
        parts.forEach(part -> upstream.put(part, Reachable.from(List.of(part), this::writersOf)));
        Map<Part, List<Integer>> before = new HashMap<>();
        parts.forEach(part -> before.put(
                part, repartitionedInto(part).stream().map(parts::indexOf).toList()));
        Comparator<List<Integer>> byLast = Comparator.comparing(indexes -> Collections.max(indexes));
        this.forward = parts.stream()
                .sorted(Comparator.comparing(
                        part -> before.getOrDefault(part, List.of()), byLast.thenComparing(List::size)))
                .toList();
    }

    private static void add(Map<String, List<Part>> byTopic, String topic, Part part) {
        byTopic.computeIfAbsent(topic, any -> new ArrayList<>()).add(part);
    }

    /** Returns the task that has a {@link Part#writer} number, such as "task 0_2 of application shop", or else "". */
    public String describeWriter(long writer) {
        int partition = (int) (writer & ((1 << PARTITION_BITS) - 1));
        return partOf(writer)
                .map(part ->
                        "task " + part.subTopology.id() + "_" + partition + " of application " + part.application.id())
                .orElse("");
    }

    /** Returns the part whose task has a {@link Part#writer} number. */
    public Optional<Part> partOf(long writer) {
        return parts.stream()
                .filter(part -> part.writer(0) >> PARTITION_BITS == writer >> PARTITION_BITS)
                .findFirst();
    }

    /** Returns the parts of one application. */
    public List<Part> partsOf(String applicationId) {
        return parts.stream()
                .filter(part -> part.application.id().equals(applicationId))
                .toList();
    }

    List<Part> parts() {
        return parts;
    }

    public List<Part> writers(String topic) {
        return writers.getOrDefault(topic, List.of());
    }

    List<Part> readers(String topic) {
        return readers.getOrDefault(topic, List.of());
    }

    private Stream<Part> writersOf(Part reader) {
        return reader.inputs().stream().flatMap(topic -> writers(topic).stream());
    }

    /** Returns a part and all parts whose records reach it. */
    public Set<Part> upstream(Part part) {
        return upstream.getOrDefault(part, Set.of());
    }

    /** Returns a part and the others through which its records come back to it. */
    public List<Part> cycle(Part part) {
        return upstream(part).stream()
                .filter(other -> upstream(other).contains(part))
                .toList();
    }

    /** Returns the greatest out-of-orderness of the watermarks that reach a part, or -1 if it uses stream time. */
    public long watermarkBoundMs(Part part) {
        return repartitionedInto(part).stream()
                .flatMap(each -> each.subTopology.sources().stream())
                .flatMap(source -> Stream.ofNullable(source.watermarks()))
                .mapToLong(Watermarks::outOfOrdernessMs)
                .reduce(-1, Math::max);
    }

    /** Returns a part, and those whose records reach it through repartition topics only. */
    public Set<Part> repartitionedInto(Part part) {
        return Reachable.from(
                List.of(part),
                each -> each.inputs().stream()
                        .filter(each.application::isRepartition)
                        .flatMap(topic -> writers(topic).stream()));
    }

    /** Returns a part and the others through which repartition topics lead its records back to it. */
    List<Part> repartitionCycle(Part part) {
        return cycle(part).stream()
                .filter(other -> repartitionedInto(other).contains(part)
                        && repartitionedInto(part).contains(other))
                .toList();
    }

    /** Returns true for a repartition topic within the {@link #repartitionCycle} of its reader. */
    boolean leadsBack(String topic, Part reader) {
        return reader.application.isRepartition(topic)
                && !Collections.disjoint(writers(topic), repartitionCycle(reader));
    }

    /** Returns the parts that repartition topics connect with a part. With {@code exchange=local} they advance together. */
    Set<Part> connected(Part part) {
        return Reachable.from(List.of(part), this::neighbors);
    }

    private Stream<Part> neighbors(Part part) {
        return Stream.concat(part.inputs().stream(), part.outputs().stream())
                .filter(part.application::isRepartition)
                .flatMap(topic -> Stream.concat(writers(topic).stream(), readers(topic).stream()));
    }

    /** Returns true if the records of a part can come back to it. */
    public boolean isInCycle(Part part) {
        return writersOf(part).anyMatch(writer -> upstream(writer).contains(part));
    }

    /** Returns true if results of one record can reach a part through different topics, or from different parts. */
    boolean hasSeveralPaths(Part part) {
        Set<Part> seen = new HashSet<>(Set.of(part));
        return !writersOf(part).flatMap(writer -> upstream(writer).stream()).allMatch(seen::add);
    }

    /** Returns the writers of a topic, or none if it closes a cycle. A cycle is cut before its first part. */
    public List<Part> writersBefore(String topic, Part reader) {
        boolean closesCycle = writers(topic).stream()
                .anyMatch(writer ->
                        upstream(writer).contains(reader) && forward.indexOf(reader) <= forward.indexOf(writer));
        return closesCycle ? List.of() : writers(topic);
    }

    /**
     * Returns the writers of a topic for which its reader can wait, because they do not wait for that reader.
     *
     * @param isLocal true if the reader advances only together with the parts that are {@link #connected} with it
     */
    List<Part> awaitable(String topic, Part reader, boolean isLocal) {
        Predicate<Part> isOwn = part -> part.application.equals(reader.application);
        // Other applications may be local too. If that alone closes a cycle, they are the ones that give way.
        boolean isBlocked = waitsForItself(topic, reader, isOwn.and(any -> isLocal))
                || (isLocal
                        && waitsForItself(topic, reader, any -> true)
                        && !waitsForItself(topic, reader, isOwn.negate()));
        return isBlocked ? List.of() : writersBefore(topic, reader);
    }

    private boolean waitsForItself(String topic, Part reader, Predicate<Part> isLocal) {
        return awaited(topic, reader, isLocal).contains(reader);
    }

    /** Returns the writers of a topic, and the parts before them on whose progress their promises to a reader depend. */
    public Set<Part> awaited(String topic, Part reader) {
        return awaited(topic, reader, any -> false);
    }

    private Set<Part> awaited(String topic, Part reader, Predicate<Part> isLocal) {
        List<Part> cycle = cycle(reader);
        Function<Part, Stream<Part>> awaited = part -> Stream.concat(
                cycle.contains(part)
                        ? part.inputs().stream().flatMap(input -> writersBefore(input, part).stream())
                        : writersOf(part),
                isLocal.test(part) ? neighbors(part) : Stream.empty());
        return Reachable.from(writersBefore(topic, reader), awaited);
    }
}
