package io.splashdam.pipeline.internal.migration;

import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.TopicDefinition;
import io.splashdam.pipeline.internal.reset.Request;
import io.splashdam.streams.engine.log.LogClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Records the input topics that a pipeline of format 2 has created. Their events have expired as the brokers say. With this record,
 * the next start lets them keep their history, as the topics of a new pipeline do.
 */
final class FormerInputs {
    /** The settings that format 2 has given to topics, besides the limit for timestamps that each of them has got. */
    private static final Map<String, String> DEFAULTS = Map.of(
            "cleanup.policy", "compact",
            "retention.ms", "-1",
            "min.compaction.lag.ms", String.valueOf(Duration.ofDays(7).toMillis()));

    private FormerInputs() {}

    static Map<String, String> records(Request request) {
        Set<String> topics = new TreeSet<>();
        request.graph().parts(Part::isSource).forEach(source -> topics.addAll(source.outputs()));
        request.graph().topics().stream().map(TopicDefinition::name).forEach(topics::add);
        topics.retainAll(request.cluster().topics());

        Set<Map.Entry<String, String>> given = LogClient.forEventTimes(DEFAULTS).entrySet();
        Set<Map.Entry<String, String>> ofEach =
                LogClient.forEventTimes(Map.of()).entrySet();
        Map<String, Object> created = new TreeMap<>();
        for (String topic : topics) {
            Map<String, String> settings =
                    new HashMap<>(request.cluster().admin().ownSettings(topic));
            settings.entrySet().retainAll(given);
            if (settings.entrySet().containsAll(ofEach)) {
                created.put(
                        topic, Map.of("settings", settings, "sinceMs", System.currentTimeMillis(), "sinceBytes", 0));
            }
        }
        return Map.of("kept-input/", Json.of(Map.of("topics", created)));
    }
}
