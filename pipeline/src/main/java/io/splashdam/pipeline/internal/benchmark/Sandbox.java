package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.pipeline.internal.graph.TopicDefinition;
import io.splashdam.pipeline.internal.runtime.PipelineInstance;
import io.splashdam.schemas.client.RegistryClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Derives a pipeline that shares nothing with the real one. Its log, state and schemas are in a temporary directory, it has no
 * plugins, and only the included sinks are opened. Owned by the thread of the command.
 */
public final class Sandbox {
    /** These settings of the broker affect the speed or the topics, and name no path, address or other node. */
    private static final Pattern KEPT_BROKER_SETTING =
            Pattern.compile("durability|num\\.partitions|message\\.max\\.bytes"
                    + "|compression\\.type|log\\.(retention|segment|roll|cleaner|cleanup|message)\\..*");

    private static final String REGISTRY = "schemas.listener";

    private final PipelineDefinition real;
    private final BenchmarkRequest request;
    private final Path directory;
    private final BenchmarkSinks sinks;
    private final Inputs inputs;

    /**
     * Reads the samples, or throws an {@link IllegalArgumentException} if the request does not fit the pipeline.
     *
     * @param directory the temporary directory of the benchmark
     */
    public Sandbox(PipelineDefinition real, BenchmarkRequest request, Path directory) {
        this.real = real;
        this.request = request;
        this.directory = directory;
        this.sinks = new BenchmarkSinks(real, request.includedSinks(), directory.resolve("targets"));
        this.inputs = new Inputs(real.graph(), request);
    }

    /** Returns sentences about what takes the place of each connector. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>(inputs.notes());
        notes.addAll(sinks.notes());
        real.graph().plugins().forEach(plugin -> notes.add(plugin + " is a plugin, and does not run."));
        real.graph().applications().stream()
                .flatMap(each -> each.outline().serializersWithOwnRegistry().stream())
                .distinct()
                .forEach(type -> notes.add("The program configures " + type + " itself, so it may register schemas."));
        return notes;
    }

    public BenchmarkSinks sinks() {
        return sinks;
    }

    /** Returns the pipeline that runs in the temporary directory. */
    public PipelineDefinition definition() {
        List<Part> parts = new ArrayList<>(inputs.sources());
        real.graph()
                .applications()
                .forEach(each -> parts.add(each.detached(directory.resolve("streams"), drafts(), Map.of())));
        parts.addAll(sinks.definitions());
        var graph = new PartGraph(real.id(), parts, List.of());
        return new PipelineDefinition(settings(), graph.withTopics(topics(graph)));
    }

    /** Declares the inputs that nothing writes, which the real pipeline expects to exist. */
    private List<TopicDefinition> topics(PartGraph graph) {
        Map<String, TopicDefinition> topics = new TreeMap<>();
        Inputs.unwrittenTopics(graph).forEach(topic -> topics.put(topic, new TopicDefinition(topic, -1, Map.of())));
        real.graph().topics().forEach(topic -> topics.put(topic.name(), topic));
        return List.copyOf(topics.values());
    }

    private PipelineSettings settings() {
        Map<String, String> keys = new TreeMap<>(Map.of(
                "application.id",
                real.id(),
                "embedded",
                directory.resolve("log").toString(),
                "console",
                "off"));
        real.settings().broker().forEach((key, value) -> {
            if (KEPT_BROKER_SETTING.matcher(key).matches()) {
                keys.put("broker." + key, value);
            }
        });
        if (hasRegistry()) {
            keys.put(RegistryClient.DRAFTS, drafts().toString());
            keys.put("broker." + REGISTRY, "127.0.0.1:0");
        }
        return PipelineSettings.of(keys, false);
    }

    /** A serde may name the real registry itself, so no serde registers its schemas. */
    private Path drafts() {
        return directory.resolve("drafts");
    }

    private boolean hasRegistry() {
        return real.settings().broker().containsKey(REGISTRY)
                || real.clientSettings().containsKey(RegistryClient.URL)
                || real.graph().applications().stream()
                        .anyMatch(app -> app.config().originals().containsKey(RegistryClient.URL));
    }

    BenchmarkRequest request() {
        return request;
    }

    void useSerdesOf(PipelineInstance instance) {
        inputs.useSerdesOf(instance);
    }

    List<Generator> generators() {
        return inputs.generators();
    }
}
