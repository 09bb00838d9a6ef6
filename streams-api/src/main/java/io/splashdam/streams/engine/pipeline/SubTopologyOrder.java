package io.splashdam.streams.engine.pipeline;

import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.app.AppThreads;
import io.splashdam.streams.engine.app.EndOfInput;
import io.splashdam.streams.engine.graph.WritersFirst;
import io.splashdam.streams.engine.pipeline.ManagedApplication.Progress;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.plan.order.OrderedApplication;
import io.splashdam.streams.engine.plan.order.PipelineGraph;
import io.splashdam.streams.engine.plan.order.PipelineGraph.Vertex;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Orders the sub-topologies of started applications, so that writers precede their readers, except within a cycle. The planner
 * may have added sub-topologies that the program does not have. Immutable.
 */
public final class SubTopologyOrder {
    private final Map<Vertex, ManagedApplication> owners = new LinkedHashMap<>();

    private final List<Vertex> ordered;

    /**
     * Describes a sub-topology by the offsets that it commits.
     *
     * @param topics the names of its inputs in the log. A repartitioning in memory has no such topic
     * @param merged the repartition topics among them whose records it takes in the order of their logical times
     * @param writers the indexes of the earlier readers that may write these inputs
     */
    public record Reader(String group, List<String> topics, Set<String> merged, List<Integer> writers) {}

    public SubTopologyOrder(List<ManagedApplication> applications) {
        var graph = new PipelineGraph(applications.stream()
                .map(app -> new OrderedApplication(app.id(), app.lifecycle().topology(), false))
                .toList());
        applications.forEach(app -> graph.verticesOf(app.id()).forEach(vertex -> owners.put(vertex, app)));
        this.ordered = WritersFirst.order(List.copyOf(owners.keySet()), this::feeds, this::mayFeed);
    }

    /** Returns the sub-topologies that have stores, in the order in which their windows have to be closed. */
    public List<Progress> windowClosings() {
        return ordered.stream()
                .filter(vertex -> !vertex.subTopology().stores().isEmpty())
                .map(this::windowClosing)
                .toList();
    }

    private Progress windowClosing(Vertex vertex) {
        var end = new EndOfInput(
                owner(vertex).lifecycle(), List.of(vertex.subTopology()), sink -> leadsToOtherWindows(vertex, sink));
        return timeout -> end.run(null, timeout);
    }

    /** Returns true if another application reads what a sink writes, and windows follow. */
    private boolean leadsToOtherWindows(Vertex writer, SinkNode sink) {
        String topic = topology(writer).logTopic(owner(writer).id(), sink.topic());
        return sink.topicExtractor() == null
                && ordered.stream()
                        .filter(reader -> owner(reader) != owner(writer) && reads(reader, topic))
                        .flatMap(reader -> WritersFirst.downstream(reader, ordered, this::feeds).stream())
                        .anyMatch(vertex -> vertex.subTopology().nodes().stream()
                                .anyMatch(new Upstream(topology(vertex))::hasWindows));
    }

    /** Returns how many sub-topologies a record can pass, or nothing if it can circle between applications. */
    public OptionalInt maxHops() {
        for (int index = 0; index < ordered.size(); index++) {
            Vertex writer = ordered.get(index);
            if (ordered.subList(0, index).stream()
                    .anyMatch(reader -> owner(reader) != owner(writer) && mayFeed(writer, reader))) {
                return OptionalInt.empty();
            }
        }
        return OptionalInt.of(ordered.size());
    }

    /** Returns all sub-topologies in their order. */
    public List<Reader> readers() {
        return IntStream.range(0, ordered.size()).mapToObj(this::reader).toList();
    }

    private Reader reader(int index) {
        Vertex vertex = ordered.get(index);
        String id = owner(vertex).id();
        AppThreads threads = owner(vertex).lifecycle().started();
        List<String> topics = new ArrayList<>();
        Set<String> merged = new HashSet<>();
        sourceTopics(vertex).forEach(topic -> {
            boolean isRepartition = topology(vertex).isRepartition(topic);
            String name = isRepartition ? ExchangeMode.physical(id, topic) : topic;
            topics.add(name);
            if (isRepartition
                    && threads.planned().order().isOrdered(vertex.subTopology().id())) {
                merged.add(name);
            }
        });
        return new Reader(id, topics, merged, indexesBefore(index, writer -> mayFeed(writer, vertex)));
    }

    /** Returns the indexes of the {@link #readers} that may write one of some topics. */
    public List<Integer> writersOf(List<String> topics) {
        return indexesBefore(
                ordered.size(),
                vertex -> choosesTopics(vertex) || writes(vertex).anyMatch(topics::contains));
    }

    private List<Integer> indexesBefore(int end, Predicate<Vertex> isSelected) {
        return IntStream.range(0, end)
                .filter(index -> isSelected.test(ordered.get(index)))
                .boxed()
                .toList();
    }

    private boolean feeds(Vertex writer, Vertex reader) {
        return writes(writer).anyMatch(topic -> reads(reader, topic));
    }

    private boolean mayFeed(Vertex writer, Vertex reader) {
        return feeds(writer, reader)
                || (choosesTopics(writer)
                        && reader.subTopology().sources().stream()
                                .anyMatch(
                                        source -> source.topics().stream().noneMatch(topology(reader)::isRepartition)));
    }

    /** Returns the names in the log of the outputs and the dead letters, without the topics that are chosen for each record. */
    private Stream<String> writes(Vertex vertex) {
        Object deadLetters = owner(vertex)
                .lifecycle()
                .context()
                .settings()
                .given()
                .get(StreamsConfig.ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME_CONFIG);
        return Stream.concat(
                vertex.subTopology().sinks().stream()
                        .filter(sink -> sink.topicExtractor() == null)
                        .map(sink -> topology(vertex).logTopic(owner(vertex).id(), sink.topic())),
                Stream.ofNullable(deadLetters).map(Object::toString));
    }

    private static boolean choosesTopics(Vertex vertex) {
        return vertex.subTopology().sinks().stream().anyMatch(sink -> sink.topicExtractor() != null);
    }

    /** The applications have resolved their patterns, because a pipeline creates its topics before they start. */
    private static boolean reads(Vertex vertex, String topic) {
        return vertex.inputs().contains(topic);
    }

    private static Stream<String> sourceTopics(Vertex vertex) {
        return vertex.subTopology().sources().stream().flatMap(source -> source.topics().stream());
    }

    private static ProcessorTopology topology(Vertex vertex) {
        return vertex.application().topology();
    }

    private ManagedApplication owner(Vertex vertex) {
        return Objects.requireNonNull(owners.get(vertex));
    }
}
