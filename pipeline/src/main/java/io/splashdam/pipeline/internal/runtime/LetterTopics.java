package io.splashdam.pipeline.internal.runtime;

import io.splashdam.broker.console.RemoteCluster;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.pause.PausedParts;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Tells a console which topics belong to a pipeline. */
public final class LetterTopics {
    private LetterTopics() {}

    /** Returns the dead letter topics that a pipeline names. They need not exist. */
    public static Set<String> deadLetterTopics(PartGraph graph) {
        Set<String> letters = new HashSet<>(Set.of(PausedParts.defaultDeadLetterTopic(graph.id())));
        graph.parts().stream()
                .flatMap(part -> Stream.ofNullable(part.deadLetterTopic()))
                .forEach(letters::add);
        graph.applications().forEach(app -> letters.addAll(app.outline().deadLetterTopicsOfRetries()));
        return letters;
    }

    /** @param clientSettings the settings with which the console connects */
    public static RemoteCluster of(PartGraph graph, Map<String, Object> clientSettings) {
        Set<String> letters = deadLetterTopics(graph);
        return new RemoteCluster(
                graph.id(),
                clientSettings,
                letters,
                topic -> letters.contains(topic)
                        || graph.parts().stream().anyMatch(part -> part.inputs().contains(topic) || part.matches(topic))
                        || isOfApplication(topic, graph));
    }

    /** An application that has been renamed keeps its former id, which begins with that of the pipeline. */
    private static boolean isOfApplication(String topic, PartGraph graph) {
        return topic.startsWith(graph.id() + "-")
                || graph.applications().stream().anyMatch(app -> topic.startsWith(app.id() + "-"));
    }
}
