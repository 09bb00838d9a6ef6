package io.splashdam.streams.engine.log;

import io.splashdam.streams.engine.plan.EngineConfig;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the topics with dead letters that can return to an application. A handler may choose any topic, and a savepoint may lack
 * the topology, but it has to find these letters.
 *
 * <pre>
 *   key: &#64;offset APPLICATION letters/TOPIC      value: true
 * </pre>
 *
 * <p>Owned by one thread.
 */
public final class LetterTopicNames {
    private static final Logger log = LoggerFactory.getLogger(LetterTopicNames.class);

    private final LogClient logClient;
    private final String applicationId;
    private final Set<String> seen = new HashSet<>();

    public LetterTopicNames(LogClient logClient, String applicationId) {
        this.logClient = logClient;
        this.applicationId = applicationId;
    }

    /** Returns the topics that the definitions of an application name. */
    public static List<String> in(Map<String, String> definitions, String applicationId) {
        String prefix = prefix(applicationId);
        return definitions.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    /** Records a topic at the first call. An application without the permission for its definitions must still run. */
    public void add(String topic) {
        if (!seen.add(topic)) {
            return;
        }
        try {
            CompactedTopic.write(
                    logClient,
                    applicationId,
                    EngineConfig.definitionsTopic(applicationId),
                    Map.of(prefix(applicationId) + topic, "true"),
                    System.currentTimeMillis());
        } catch (LogAccessFailure | CommitFailure e) {
            log.warn("A savepoint of {} may lack the dead letters in {}: {}", applicationId, topic, e.getMessage());
        }
    }

    private static String prefix(String applicationId) {
        return KnownPartitions.PREFIX + applicationId + " letters/";
    }
}
