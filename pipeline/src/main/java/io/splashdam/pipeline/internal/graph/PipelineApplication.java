package io.splashdam.pipeline.internal.graph;

import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.pipeline.TopologyOutline;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Describes an application of a pipeline. */
public final class PipelineApplication implements Part {
    /** Ends the id of an application if a sink has its name, and therefore its usual group. */
    public static final String BESIDE_SINK = ".app";

    private final String name;
    private final StreamsConfig config;
    private final Topology definition;
    private final TopologyOutline outline;
    private final Set<String> inputs;
    private final Set<String> outputs;

    /** @param config its settings, with an {@code application.id} of its own */
    public PipelineApplication(String name, StreamsConfig config, Topology definition) {
        this(name, config, definition, Set.of());
    }

    private PipelineApplication(String name, StreamsConfig config, Topology definition, Set<String> candidates) {
        this.name = name;
        this.config = config;
        this.definition = definition;
        this.outline = new TopologyOutline(definition, config);
        Set<String> read = new TreeSet<>(outline.inputs());
        candidates.stream().filter(outline::matches).forEach(read::add);
        this.inputs = Collections.unmodifiableSet(read);
        this.outputs = Collections.unmodifiableSet(outline.outputs());
    }

    public StreamsConfig config() {
        return config;
    }

    public Topology definition() {
        return definition;
    }

    public TopologyOutline outline() {
        return outline;
    }

    /** Returns true if the last row of each key of an input is enough for a replay, as for a global table or a join of tables. */
    public boolean needsOnlyLastRows(String topic) {
        return outline.globalInputs().contains(topic) || inputs.stream().allMatch(outline::readsAsTable);
    }

    /**
     * Returns a copy for another log, which shares neither clients, a registry, a port nor local stores with this application.
     *
     * @param drafts the directory for the schemas that no registry has
     * @param added further settings of the copy
     */
    public PipelineApplication detached(Path stateDirectory, Path drafts, Map<String, ?> added) {
        Map<String, Object> all = new TreeMap<>(config.originals());
        all.keySet()
                .removeIf(key ->
                        PipelineSettings.isOfClients(key) || key.matches("bootstrap\\.servers|application\\.server"));
        all.put("state.dir", stateDirectory.toString());
        // A serde may name a registry itself, so these apply to each application.
        all.put(RegistryClient.DRAFTS, drafts.toString());
        all.put("auto.register.schemas", "false");
        // The serdes of Apicurio and of AWS Glue register only if they are told to.
        all.keySet().removeAll(List.of("apicurio.registry.auto-register", "schemaAutoRegistrationEnabled"));
        all.putAll(added);
        return new PipelineApplication(name, new StreamsConfig(all), definition);
    }

    @Override
    public Kind kind() {
        return Kind.APPLICATION;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String id() {
        return config.applicationId();
    }

    @Override
    public Set<String> inputs() {
        return inputs;
    }

    @Override
    public Set<String> inputsWithOffsets() {
        Set<String> topics = new TreeSet<>(inputs);
        topics.removeAll(outline.globalInputs());
        return topics;
    }

    @Override
    public boolean matches(String topic) {
        return outline.matches(topic);
    }

    @Override
    public PipelineApplication withMatches(Set<String> topics) {
        return outline.patterns().isEmpty() ? this : new PipelineApplication(name, config, definition, topics);
    }

    @Override
    public Set<String> outputs() {
        return outputs;
    }

    @Override
    public boolean hasUnknownOutputs() {
        return outline.choosesTopics();
    }

    @Override
    public @Nullable String deadLetterTopic() {
        return config.getString("errors.dead.letter.queue.topic.name");
    }

    /** Returns {@code app.NAME}. */
    @Override
    public String toString() {
        return "app." + name;
    }
}
