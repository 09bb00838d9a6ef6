package io.splashdam.streams.engine.stores;

import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;

/** Reads the settings of interactive queries from the settings of an application. */
public final class QuerySettings {
    private static final String LEVEL = "default.interactive.query.isolation.level";
    private static final String TRANSACTIONAL = "enable.transactional.statestores";

    private QuerySettings() {}

    /**
     * Returns the isolation level of queries that do not choose one.
     *
     * @throws IllegalArgumentException if the setting is invalid
     */
    public static IsolationLevel defaultLevel(Map<String, ?> settings) {
        Object chosen = settings.get(LEVEL);
        return switch (chosen == null
                ? "READ_UNCOMMITTED"
                : chosen.toString().trim().toUpperCase(Locale.ROOT)) {
            case "READ_UNCOMMITTED" -> IsolationLevel.READ_UNCOMMITTED;
            case "READ_COMMITTED" -> IsolationLevel.READ_COMMITTED;
            default ->
                throw new IllegalArgumentException(
                        LEVEL + " is '" + chosen + "': expected READ_UNCOMMITTED or READ_COMMITTED");
        };
    }

    /** Returns true if stores must keep the committed value of each changed entry for queries. */
    public static boolean allowsCommittedReads(Map<String, ?> settings) {
        return Boolean.parseBoolean(String.valueOf(settings.get(TRANSACTIONAL)).trim())
                || defaultLevel(settings) == IsolationLevel.READ_COMMITTED;
    }
}
