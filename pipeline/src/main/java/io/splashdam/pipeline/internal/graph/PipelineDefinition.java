package io.splashdam.pipeline.internal.graph;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.streams.Application;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.pipeline.TopologyOutline;
import io.splashdam.streams.errors.TopologyException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigException;

/**
 * Describes a pipeline as its builder, its file and the command line define it, with the topologies of its applications. Reading it
 * opens neither a broker nor a connector.
 */
public record PipelineDefinition(PipelineSettings settings, PartGraph graph) {

    /** Loads the applications, and adds their class path to that of the calling thread. */
    public static PipelineDefinition of(PipelineSettings settings) {
        return of(settings, Map.of(), List.of());
    }

    /** @param objects replace the texts of their keys. The object of {@code app.NAME.class} is an application */
    public static PipelineDefinition of(
            PipelineSettings settings, Map<String, Object> objects, List<ConnectorDefinition> added) {
        try {
            // The settings of sinks can name classes too.
            ClassLoader loader = ApplicationClass.use(settings.classpath());
            List<ConnectorDefinition> connectors = PipelineConnectors.combine(settings.connectors(), added);
            List<PipelineApplication> applications = applications(settings, objects, connectors, loader);

            // A single application may change its id.
            StreamsConfig shared = settings.app() == null
                    ? new StreamsConfig(resolved("", settings.shared(), objects))
                    : applications.get(0).config();
            if (applications.isEmpty()) {
                TopologyOutline.checkSettings(shared);
            }
            List<Part> parts = new ArrayList<>(applications);
            parts.addAll(connectors);
            parts.addAll(PipelineConnectors.plugins(shared.applicationId(), settings.connectors()));
            var graph = new PartGraph(shared.applicationId(), parts, List.of());
            JoinedKeys.unquote(graph);
            return new PipelineDefinition(settings, graph.withTopics(TopicKeys.parse(settings.topics(), graph)));
        } catch (IllegalArgumentException | ConfigException e) {
            throw new PipelineException(Reason.INVALID, String.valueOf(e.getMessage()), e);
        }
    }

    private static List<PipelineApplication> applications(
            PipelineSettings settings,
            Map<String, Object> objects,
            List<ConnectorDefinition> connectors,
            ClassLoader loader) {
        String id = settings.shared().get("application.id");
        String only = settings.app();
        if (only != null) {
            return List.of(load(String.valueOf(id), only, resolved("", settings.shared(), objects), settings, loader));
        }
        List<PipelineApplication> applications = new ArrayList<>();
        settings.apps().forEach((name, own) -> {
            Map<String, Object> all = resolved("", settings.shared(), objects);
            boolean isTaken = connectors.stream()
                    .anyMatch(each -> each.isSink() && each.name().equals(name));
            String suffix = name + (isTaken ? PipelineApplication.BESIDE_SINK : "");
            all.computeIfPresent("application.id", (key, shared) -> shared + "-" + suffix);
            all.putAll(resolved("app." + name + ".", own, objects));
            Object type = Objects.requireNonNull(all.remove("class"));
            try {
                applications.add(load(name, type, all, settings, loader));
            } catch (IllegalArgumentException | ConfigException e) {
                throw new IllegalArgumentException("app." + name + ": " + e.getMessage(), e);
            }
        });
        List<String> order = List.copyOf(objects.keySet());
        applications.sort(Comparator.comparingInt(each -> order.indexOf(each + ".class")));
        return applications;
    }

    private static Map<String, Object> resolved(String prefix, Map<String, String> texts, Map<String, Object> objects) {
        Map<String, Object> all = new TreeMap<>(texts);
        all.replaceAll((key, text) -> objects.getOrDefault(prefix + key, text));
        return all;
    }

    private static PipelineApplication load(
            String name, Object type, Map<String, Object> given, PipelineSettings settings, ClassLoader loader) {
        Application application = type instanceof Application own
                ? own
                : ApplicationClass.load(type.toString(), loader, settings.classpath());
        Map<String, Object> all = new TreeMap<>(settings.clientSettings());
        all.put("tasks.follow.threads", "true");
        Duration kept = settings.keepInput();
        all.put("windows.open.ms", Long.toString(kept == null ? Long.MAX_VALUE : kept.toMillis()));
        all.putAll(application.configure(new StreamsConfig(given)).originals());
        StreamsConfig config = new StreamsConfig(all);
        // Invalid settings are reported before anything is opened.
        TopologyOutline.checkSettings(config);
        try {
            return new PipelineApplication(name, config, application.topology(config));
        } catch (TopologyException e) {
            throw new PipelineException(
                    Reason.FAILED,
                    "the topology of " + (type instanceof String ? type : name) + ": " + e.getMessage(),
                    e);
        }
    }

    /** Returns the id of the pipeline, under which the progress of its connectors is stored. */
    public String id() {
        return graph.id();
    }

    /** Returns the settings of Kafka's clients that all applications and connectors share. */
    public Map<String, String> clientSettings() {
        return settings.clientSettings();
    }
}
