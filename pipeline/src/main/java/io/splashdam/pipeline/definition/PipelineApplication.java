package io.splashdam.pipeline.definition;

import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.dsl.Graph;
import io.splashdam.streams.engine.pipeline.SerdeFormat;
import io.splashdam.streams.engine.serde.InheritedSerde;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.time.Upstream;
import io.splashdam.streams.engine.topology.CallSite;
import io.splashdam.streams.engine.topology.CallStore;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Describes an application of a pipeline.
 *
 * @param name identifies it in messages and diagrams
 * @param config its settings, with an {@code application.id} of its own
 */
public record PipelineApplication(String name, StreamsConfig config, Topology definition) {
    /** Ends the id of an application if a sink has its name, and therefore its usual group. */
    public static final String BESIDE_SINK = ".app";

    /** Returns the engine's side of the topology. */
    public ProcessorTopology topology() {
        return definition.unwrap(ProcessorTopology.class);
    }

    /** Returns the dead letter topic, or null if there is none. */
    public @Nullable String deadLetterTopic() {
        return config.getString("errors.dead.letter.queue.topic.name");
    }

    /** Returns the output topics and the dead letter topic, without those that are chosen for each record. */
    public Set<String> writtenTopics() {
        Set<String> topics = new TreeSet<>();
        sinks().filter(sink -> sink.topicExtractor() == null && !topology().isRepartition(sink.topic()))
                .forEach(sink -> topics.add(sink.topic()));
        Optional.ofNullable(deadLetterTopic()).ifPresent(topics::add);
        return topics;
    }

    /** Returns true if an operator has windows. */
    public boolean hasWindows() {
        return topology().subTopologies().stream()
                .flatMap(part -> part.nodes().stream())
                .anyMatch(new Upstream(topology())::hasWindows);
    }

    /** Returns true if windows or buffers can stay open at the end of a run. The period of a deduplication holds no results. */
    public boolean canLeaveWindowsOpen() {
        return topology().subTopologies().stream()
                .flatMap(part -> part.nodes().stream())
                .filter(node -> !OperatorKind.DEDUPLICATE.is(node))
                .anyMatch(new Upstream(topology())::hasWindows);
    }

    /** Returns true if a source selects this topic by a pattern. */
    public boolean matches(String topic) {
        return topology().subTopologies().stream()
                .flatMap(part -> part.sources().stream())
                .map(SourceNode::pattern)
                .anyMatch(pattern -> pattern != null && pattern.matcher(topic).matches());
    }

    /** Returns true if the application reads a topic, and only as a table without event times. */
    boolean readsOnlyRows(String topic) {
        boolean hasExtractor = config.originals().containsKey("default.timestamp.extractor");
        for (SubTopology part : topology().subTopologies()) {
            for (SourceNode source : part.sources()) {
                boolean isRows = part.isReadAsTable(source) && source.timestampExtractor() == null && !hasExtractor;
                if (source.topics().contains(topic) && !isRows) {
                    return false;
                }
            }
        }
        return topology().sourceTopics().contains(topic);
    }

    /** Returns true if the application chooses topics for each record, so that it may write any topic. */
    public boolean choosesTopics() {
        return sinks().anyMatch(sink -> sink.topicExtractor() != null);
    }

    /** Returns the calls of the DSL that exist for their effects on other systems: asynchronous calls and {@code foreach}. */
    public List<String> calls() {
        return topology().subTopologies().stream()
                .flatMap(part -> part.nodes().stream())
                .flatMap(node -> topology().nodeCallSite(node.name()).stream()
                        .filter(call -> CallStore.isCall(node) || call.method().equals("foreach")))
                .map(CallSite::toString)
                .distinct()
                .toList();
    }

    /** Returns the format of each node that writes the keys, or else the values, of an output topic. */
    List<SerdeFormat> writersOf(String topic, boolean isKey) {
        return sinks().filter(sink -> sink.topic().equals(topic) && !topology().isRepartition(topic))
                .map(sink -> {
                    Serde<?> own = isKey ? sink.keySerde() : sink.valueSerde();
                    Serde<?> byDefault = own == null || own instanceof InheritedSerde ? defaultSerde(isKey) : null;
                    return SerdeFormat.of(byDefault != null ? byDefault : own);
                })
                .toList();
    }

    /** Returns the format of each node that reads the values of a topic. */
    public List<SerdeFormat> valueReadersOf(String topic) {
        return Stream.concat(topology().subTopologies().stream(), topology().globals().stream())
                .flatMap(part -> part.sources().stream())
                .filter(source -> source.topics().contains(topic))
                .map(source -> SerdeFormat.of(source.valueSerde() != null ? source.valueSerde() : defaultSerde(false)))
                .toList();
    }

    /** Returns the format that reads the keys of a source. */
    SerdeFormat keyReader(SourceNode source) {
        return SerdeFormat.of(source.keySerde() != null ? source.keySerde() : defaultSerde(true));
    }

    private @Nullable Serde<?> defaultSerde(boolean isKey) {
        Serde<?> declared = definition.unwrap(Graph.class).declaredSerde(isKey, null);
        if (declared != null) {
            return declared;
        }
        DefaultSerdes defaults = new AppSettings(config).serdes();
        return isKey ? defaults.key() : defaults.value();
    }

    private Stream<SinkNode> sinks() {
        return topology().subTopologies().stream().flatMap(part -> part.sinks().stream());
    }

    /** Returns {@code app.NAME}. */
    @Override
    public String toString() {
        return "app." + name;
    }
}
