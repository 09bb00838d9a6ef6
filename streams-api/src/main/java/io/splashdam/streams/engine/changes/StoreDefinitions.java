package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.KnownPartitions;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.EngineConfig;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads and writes the definitions of an application's stores. They are in a compacted topic with one partition, by the
 * names under which the stores keep their data.
 */
public final class StoreDefinitions {
    /** The key of the entry that describes the exchange. No store can have this name. */
    public static final String EXCHANGE = "@exchange";

    /** The key of the entry with the {@link StateNames} that the application has found by itself. */
    static final String NAMES = "@names";

    /** Begins the keys of the entries with the decisions of the planner. */
    public static final String LAYOUT = "@layout/";

    /** The key of the {@link TopologySummary} of an application with {@code ordered.topics}. */
    public static final String SUMMARY = "@outline";

    /** Begins the keys of the entries that contain the schemas of stores, or the shapes of their classes. */
    public static final String SCHEMA = "@schema-";

    /** Begins the keys of the entries for the steps that fill new stores, and for their progress. */
    public static final String FILL = "@fill/";

    /** Begins the keys under which instances say what delays their tasks (docs/internals/order.md#the-order). */
    public static final String DELAYS = "@delays ";

    private StoreDefinitions() {}

    /** Returns the name of the topic. */
    public static String topic(String applicationId) {
        return EngineConfig.definitionsTopic(applicationId);
    }

    /** Returns the definitions. The topic must exist. */
    public static Map<String, StoreDefinition> read(LogClient logClient, String applicationId) {
        Map<String, StoreDefinition> definitions = new TreeMap<>();
        CompactedTopic.read(logClient, topic(applicationId))
                .forEach((store, text) -> definitions.put(store, StoreDefinition.parse(text)));
        definitions.keySet().removeIf(key -> key.startsWith(KnownPartitions.PREFIX) || key.startsWith(DELAYS));
        return definitions;
    }

    /** Writes some definitions. An empty one is deleted. */
    static void write(LogClient logClient, String applicationId, Map<String, StoreDefinition> changed, long nowMs) {
        CompactedTopic.write(logClient, applicationId, topic(applicationId), changed, nowMs);
    }
}
