package io.splashdam.pipeline.perf;

import io.splashdam.pipeline.SinkConnector;
import io.splashdam.pipeline.definition.ConnectorDefinition;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.pipeline.definition.PipelineDefinition;
import io.splashdam.pipeline.definition.PipelineParts;
import io.splashdam.pipeline.definition.PipelineSettings;
import io.splashdam.pipeline.definition.TopicDefinition;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.streams.StreamsConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Derives a pipeline that shares nothing with the real one. Its log, state and schemas are in a temporary directory, it has no
 * plugins, and only the included sinks are opened. Immutable.
 */
public final class Sandbox {
    /** An included sink has its own name, so that it does not replace the positions of the real sink in the target. */
    private static final String INCLUDED = "-perf";

    /** These settings of the broker affect the speed or the topics, and name no path, address or other node. */
    private static final Pattern KEPT_BROKER_SETTING =
            Pattern.compile("durability|num\\.partitions|message\\.max\\.bytes"
                    + "|compression\\.type|log\\.(retention|segment|roll|cleaner|cleanup|message)\\..*");

    private static final String REGISTRY = "schemas.listener";

    private final PipelineDefinition real;
    private final LoadRequest request;
    private final Inputs inputs;

    /** Reads the samples, or throws an {@link IllegalArgumentException} if the request does not fit the pipeline. */
    public Sandbox(PipelineDefinition real, LoadRequest request) {
        this.real = real;
        this.request = request;
        List<String> names = realSinks().map(ConnectorDefinition::name).toList();
        if (!names.containsAll(request.includedSinks())) {
            throw new IllegalArgumentException("expected --include-sink NAME, where NAME is one of " + names);
        }
        realSinks().filter(this::isIncluded).forEach(this::expectOtherFiles);
        this.inputs = new Inputs(real.parts(), request);
    }

    /** A sink of files treats all files of its topics as its own, and would delete the open ones of the real sink. */
    private void expectOtherFiles(ConnectorDefinition sink) {
        SinkConnector target = Objects.requireNonNull(sink.sink());
        if (target.isRewindable() && !target.isTargetRemoved(real.id() + "-" + sink.name())) {
            throw new IllegalArgumentException("--include-sink " + sink.name() + ": the real pipeline writes to "
                    + sink.system() + "; give the sink another directory for the load");
        }
    }

    private Stream<ConnectorDefinition> realSinks() {
        return real.parts().connectors().stream().filter(each -> !each.isSource());
    }

    /** Returns sentences about what takes the place of each connector. */
    public List<String> notes() {
        List<String> notes = new ArrayList<>(inputs.notes());
        realSinks()
                .forEach(sink -> notes.add(sink
                        + (isIncluded(sink)
                                ? " writes the generated results to " + sink.system() + "."
                                : " discards its records.")));
        real.parts().plugins().forEach(plugin -> notes.add(plugin + " is a plugin, and does not run."));
        return notes;
    }

    private boolean isIncluded(ConnectorDefinition sink) {
        return request.includedSinks().contains(sink.name());
    }

    /** Returns the pipeline that runs in an empty directory. */
    public PipelineDefinition definition(Path directory) {
        List<PipelineApplication> applications = real.parts().applications().stream()
                .map(each -> new PipelineApplication(each.name(), config(each.config(), directory), each.definition()))
                .toList();
        List<ConnectorDefinition> connectors = Stream.concat(
                        inputs.sources().stream(), realSinks().map(this::sink))
                .toList();
        var parts = new PipelineParts(real.id(), applications, connectors, List.of());
        return new PipelineDefinition(settings(directory), parts.withTopics(topics(parts)));
    }

    /** Declares the inputs that nothing writes, which the real pipeline expects to exist. */
    private List<TopicDefinition> topics(PipelineParts parts) {
        Map<String, TopicDefinition> topics = new TreeMap<>();
        Inputs.unwrittenTopics(parts).forEach(topic -> topics.put(topic, new TopicDefinition(topic, -1, Map.of())));
        real.parts().topics().forEach(topic -> topics.put(topic.name(), topic));
        return List.copyOf(topics.values());
    }

    private ConnectorDefinition sink(ConnectorDefinition sink) {
        SinkConnector target = Objects.requireNonNull(sink.sink());
        return new ConnectorDefinition(
                isIncluded(sink) ? sink.name() + INCLUDED : sink.name(),
                sink.topics(),
                null,
                isIncluded(sink) ? target : new DiscardingSink(target.decoding(), target.hasColumns()),
                sink.settings());
    }

    /** The application itself may have set these keys, so it is not enough to remove them from those of the pipeline. */
    private static StreamsConfig config(StreamsConfig given, Path directory) {
        Map<String, Object> all = new TreeMap<>(given.originals());
        all.keySet()
                .removeIf(key ->
                        PipelineSettings.isOfClients(key) || key.matches("bootstrap\\.servers|application\\.server"));
        all.put("state.dir", directory.resolve("streams").toString());
        return new StreamsConfig(all);
    }

    private PipelineSettings settings(Path directory) {
        Map<String, String> keys =
                new TreeMap<>(Map.of("application.id", real.id(), "embedded", directory.toString(), "console", "off"));
        real.settings().broker().forEach((key, value) -> {
            if (KEPT_BROKER_SETTING.matcher(key).matches()) {
                keys.put("broker." + key, value);
            }
        });
        if (hasRegistry()) {
            keys.put("broker." + REGISTRY, "127.0.0.1:0");
        }
        return PipelineSettings.of(keys, false);
    }

    private boolean hasRegistry() {
        return real.settings().broker().containsKey(REGISTRY)
                || real.clientSettings().containsKey(RegistryClient.URL)
                || real.parts().applications().stream()
                        .anyMatch(app -> app.config().originals().containsKey(RegistryClient.URL));
    }

    LoadRequest request() {
        return request;
    }

    List<Generator> generators() {
        return inputs.generators();
    }
}
