package io.splashdam.pipeline.reset;

import io.splashdam.pipeline.connector.KeyedSinkConnector;
import io.splashdam.pipeline.definition.ConnectorDefinition;
import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.pipeline.definition.PluginDefinition;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.app.FoundSources;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.ExchangeMode;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the applications and connectors of a pipeline, and their topics. */
public final class ResetStages {
    private ResetStages() {}

    /** Returns the sources, applications and sinks of a pipeline, in this order. */
    public static List<ResetStage> of(PartGraph parts, LogClient logClient) {
        Set<String> topics = logClient.topics();
        List<ResetStage> stages = new ArrayList<>();
        parts.connectors().forEach(connector -> stages.add(of(connector)));
        parts.plugins().forEach(plugin -> stages.add(of(plugin, topics)));
        parts.applications().forEach(application -> stages.add(of(application, topics, logClient)));
        stages.sort(Comparator.comparing(ResetStage::kind));
        return stages;
    }

    /**
     * Returns the topics whose sinks replace rows by the same {@link KeyedSinkConnector#keyFields}, and these fields. Sinks that
     * append do not count, because they skip the corrections.
     */
    static Map<String, List<String>> tables(PartGraph parts) {
        Map<String, Optional<List<String>>> found = new HashMap<>();
        for (ConnectorDefinition each : parts.connectors()) {
            Optional<List<String>> fields = keyFields(each);
            if (fields.isPresent() || !appends(each)) {
                each.topics()
                        .forEach(topic -> found.merge(topic, fields, (a, b) -> a.equals(b) ? a : Optional.empty()));
            }
        }
        Map<String, List<String>> tables = new HashMap<>();
        found.forEach((topic, fields) -> fields.ifPresent(same -> tables.put(topic, same)));
        parts.plugins().forEach(plugin -> plugin.topicsAmong(found.keySet()).forEach(tables::remove));
        return tables;
    }

    private static Optional<List<String>> keyFields(ConnectorDefinition connector) {
        try {
            return connector.sink() instanceof KeyedSinkConnector keyed ? keyed.keyFields() : Optional.empty();
        } catch (IOException e) {
            // A savepoint must not need the database. A return reports that it cannot correct this sink.
            return Optional.empty();
        }
    }

    /** Returns false for a source, and for a sink whose target cannot be asked. */
    private static boolean appends(ConnectorDefinition connector) {
        try {
            return connector.sink() instanceof KeyedSinkConnector keyed
                    ? keyed.keyFields().isEmpty()
                    : !connector.isSource();
        } catch (IOException e) {
            return false;
        }
    }

    private static ResetStage of(ConnectorDefinition connector) {
        Set<String> topics = Set.copyOf(connector.topics());
        String letters = connector.settings().deadLetterTopic();
        return connector.source() != null
                ? new ResetStage(StageKind.SOURCE, connector.name(), Set.of(), topics, letters, null)
                : new ResetStage(StageKind.SINK, connector.name(), topics, Set.of(), letters, null);
    }

    private static ResetStage of(PluginDefinition plugin, Set<String> existing) {
        Set<String> topics = Set.copyOf(plugin.topicsAmong(existing));
        return plugin.isSource()
                ? new ResetStage(StageKind.SOURCE, plugin.name(), Set.of(), topics, null, null, plugin)
                : new ResetStage(
                        StageKind.SINK, plugin.name(), topics, Set.of(), plugin.deadLetterTopic(), null, plugin);
    }

    private static ResetStage of(PipelineApplication application, Set<String> topics, LogClient logClient) {
        String id = application.config().applicationId();
        ProcessorTopology topology = application.topology();
        Set<String> internal = new TreeSet<>();
        topology.repartitions().forEach(each -> internal.add(ExchangeMode.physical(id, each.topic())));
        Set<String> reads = new TreeSet<>();
        Set<String> tables = new TreeSet<>();
        Set<String> writes = new TreeSet<>();
        boolean choosesTopics = false;
        for (SubTopology part : topology.subTopologies()) {
            part.stores().stream()
                    .filter(StoreSpec::hasOwnChangelog)
                    .forEach(store -> internal.add(topology.changelogTopic(id, store.name())));
            for (SourceNode source : part.sources()) {
                List<String> inputs = inputs(source, id, topics)
                        .filter(topic -> !topology.isRepartition(topic))
                        .toList();
                reads.addAll(inputs);
                if (part.isReadAsTable(source)) {
                    tables.addAll(inputs);
                }
            }
            for (SinkNode sink : part.sinks()) {
                if (sink.topicExtractor() != null) {
                    choosesTopics = true;
                } else if (!topology.isRepartition(sink.topic())) {
                    writes.add(sink.topic());
                }
            }
        }
        Set<String> globals = new TreeSet<>();
        topology.globals().forEach(part -> globals.addAll(part.sources().get(0).topics()));
        reads.addAll(globals);
        Path state = new AppSettings(application.config()).stateDirectory(logClient);
        return new ResetStage(
                StageKind.APPLICATION,
                id,
                reads,
                writes,
                application.deadLetterTopic(),
                new StageApplication(tables, globals, internal, state, choosesTopics));
    }

    private static Stream<String> inputs(SourceNode source, String id, Set<String> topics) {
        Pattern pattern = source.pattern();
        return pattern == null
                ? source.topics().stream()
                : topics.stream()
                        .filter(pattern.asMatchPredicate())
                        .filter(topic ->
                                !InternalTopics.hasInternalName(id, topic) && !FoundSources.isInternal(id, topic));
    }
}
