package io.splashdam.streams.engine.time;

import io.splashdam.streams.engine.time.OrderPlan.Application;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Connects the sub-topologies of all applications of a pipeline by their topics, which have their names in the log. Immutable. */
public final class PipelineGraph {
    private final List<Part> parts = new ArrayList<>();
    private final Map<String, List<Part>> writers = new HashMap<>();
    private final Map<String, List<Part>> readers = new HashMap<>();
    private final Map<Part, Set<Part>> upstream = new HashMap<>();

    /** A sub-topology of an application. Each exists once. */
    public static final class Part {
        private final Application application;
        private final SubTopology subTopology;

        private Part(Application application, SubTopology subTopology) {
            this.application = application;
            this.subTopology = subTopology;
        }

        public Application application() {
            return application;
        }

        public SubTopology subTopology() {
            return subTopology;
        }

        /** Returns the number by which readers tell the records of a task from those of others. It is never 0. */
        public long writer(int partition) {
            return (1L << 24 | (application.id().hashCode() & 0xff_ffff)) << 32
                    | (long) subTopology.id() << 20
                    | partition;
        }

        List<String> inputs() {
            return subTopology.sources().stream()
                    .flatMap(source -> source.topics().stream())
                    .map(application::logTopic)
                    .toList();
        }

        List<String> outputs() {
            return subTopology.sinks().stream()
                    .map(sink -> application.logTopic(sink.topic()))
                    .distinct()
                    .toList();
        }

        /** Returns true if the records of an input get other timestamps than their writers gave them. */
        boolean extractsTimestamps(String topic) {
            return subTopology.sources().stream()
                    .anyMatch(source -> source.topics().contains(topic) && source.timestampExtractor() != null);
        }
    }

    PipelineGraph(List<Application> applications) {
        for (Application application : applications) {
            for (SubTopology subTopology : application.topology().subTopologies()) {
                Part part = new Part(application, subTopology);
                parts.add(part);
                part.inputs().forEach(topic -> add(readers, topic, part));
                part.outputs().forEach(topic -> add(writers, topic, part));
            }
        }
        parts.forEach(part -> upstream.put(part, reach(List.of(part), this::writersOf)));
    }

    private static void add(Map<String, List<Part>> byTopic, String topic, Part part) {
        byTopic.computeIfAbsent(topic, any -> new ArrayList<>()).add(part);
    }

    /** Returns the given elements, and all that can be reached from them. */
    static <T> Set<T> reach(Collection<T> first, Function<T, Stream<T>> next) {
        Set<T> found = new LinkedHashSet<>(first);
        Deque<T> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            next.apply(open.remove()).filter(found::add).forEach(open::add);
        }
        return found;
    }

    List<Part> parts() {
        return parts;
    }

    List<Part> writers(String topic) {
        return writers.getOrDefault(topic, List.of());
    }

    List<Part> readers(String topic) {
        return readers.getOrDefault(topic, List.of());
    }

    private Stream<Part> writersOf(Part reader) {
        return reader.inputs().stream().flatMap(topic -> writers(topic).stream());
    }

    /** Returns a part and all parts whose records reach it. */
    Set<Part> upstream(Part part) {
        return upstream.getOrDefault(part, Set.of());
    }

    /** Returns a part and the others through which its records come back to it. */
    List<Part> cycle(Part part) {
        return upstream(part).stream()
                .filter(other -> upstream(other).contains(part))
                .toList();
    }

    /** Returns the parts that repartition topics connect with a part. With {@code exchange=local} they advance together. */
    Set<Part> connected(Part part) {
        return reach(List.of(part), this::neighbors);
    }

    private Stream<Part> neighbors(Part part) {
        return Stream.concat(part.inputs().stream(), part.outputs().stream())
                .filter(part.application::isRepartition)
                .flatMap(topic -> Stream.concat(writers(topic).stream(), readers(topic).stream()));
    }

    /**
     * Returns true if the writers of a topic depend on its reader, which then cannot wait for them.
     *
     * @param isLocal returns true if a part may advance only together with those that are {@link #connected} with it
     */
    boolean leadsBack(String topic, Part reader, Predicate<Part> isLocal) {
        return reach(
                        writers(topic),
                        part -> Stream.concat(writersOf(part), isLocal.test(part) ? neighbors(part) : Stream.empty()))
                .contains(reader);
    }
}
