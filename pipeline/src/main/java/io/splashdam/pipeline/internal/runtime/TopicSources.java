package io.splashdam.pipeline.internal.runtime;

import io.splashdam.pipeline.connector.SourceConnector.Trait;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.task.ConnectorHold;
import io.splashdam.streams.engine.pipeline.RecordPaths;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Tells timers from which sources the records of a topic come, also through other applications. Thread-safe. */
final class TopicSources {
    private final ConnectorHold tasks;
    private final Set<String> exported = new HashSet<>();

    /** The names of the live sources, by topic. */
    private final Map<String, Set<String>> live = new HashMap<>();

    TopicSources(PartGraph parts, ConnectorHold tasks) {
        this.tasks = tasks;
        RecordPaths paths = parts.paths();
        parts.connectors().stream().filter(ConnectorDefinition::isSource).forEach(source -> {
            for (String topic : paths.passedTopics(source.topic())) {
                if (source.has(Trait.EXPORTS)) {
                    exported.add(topic);
                } else {
                    live.computeIfAbsent(topic, any -> new HashSet<>()).add(source.name());
                }
            }
        });
    }

    /** Returns true if a topic has sources, and all of them deliver exports. */
    boolean hasExports(String topic) {
        return exported.contains(topic) && !live.containsKey(topic);
    }

    /** Returns the wall-clock time up to which the live sources of a topic have copied their origins. */
    long copiedMs(String topic) {
        return tasks.copiedMs(live.getOrDefault(topic, Set.of()));
    }
}
