package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.definition.PipelineParts;
import io.splashdam.pipeline.runtime.RecordPaths.Step;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Chooses the settings with which a new topic keeps the rows of the tables that read it (ADR 186). Immutable. */
public final class TableTopics {
    private static final String CLEANUP = "cleanup.policy";
    private static final String RETENTION_MS = "retention.ms";
    private static final String LAG_MS = "min.compaction.lag.ms";

    /** The default retention of other topics. Events of that age can be joined again with the rows of their time. */
    private static final Duration HISTORY = Duration.ofDays(7);

    private final PipelineParts parts;
    private final RecordPaths paths;

    public TableTopics(PipelineParts parts) {
        this.parts = parts;
        this.paths = new RecordPaths(parts.applications());
    }

    /** Returns the settings for a topic that is created again. The pipeline may have begun or ceased to read it as a table. */
    public Map<String, String> renewed(String topic, Map<String, String> present) {
        Map<String, String> settings = new TreeMap<>(present);
        boolean wasTable = "compact".equals(present.get(CLEANUP))
                && String.valueOf(HISTORY.toMillis()).equals(present.get(LAG_MS));
        if (wasTable) {
            settings.keySet().removeAll(Set.of(CLEANUP, LAG_MS));
        }
        defaults(topic, settings).forEach(settings::putIfAbsent);
        return settings;
    }

    /** Returns the settings that a topic gets unless they are declared. There are none if no table reads it. */
    Map<String, String> defaults(String topic, Map<String, String> declared) {
        List<Step> readers = paths.readers(topic).toList();
        boolean restoresStore = parts.applications().stream()
                .anyMatch(each -> each.topology().restoredTopics().contains(topic));
        boolean declaresRetention = declared.containsKey(RETENTION_MS) || declared.containsKey("retention.bytes");
        boolean needsRows =
                restoresStore || (!declaresRetention && readers.stream().anyMatch(Step::fillsTable));
        if (!needsRows || declared.containsKey(CLEANUP)) {
            return Map.of();
        }
        if (!readers.stream().allMatch(Step::needsOnlyLastRows) || hasOtherReader(topic)) {
            return Map.of(RETENTION_MS, "-1");
        }
        return declared.containsKey("max.compaction.lag.ms")
                ? Map.of(CLEANUP, "compact")
                : Map.of(CLEANUP, "compact", LAG_MS, String.valueOf(HISTORY.toMillis()));
    }

    /** Returns true if a sink or a pattern reads the topic. */
    private boolean hasOtherReader(String topic) {
        long applications =
                paths.readers(topic).map(step -> step.app).distinct().count();
        return parts.readers().getOrDefault(topic, List.of()).size() > applications
                || parts.applications().stream().anyMatch(each -> each.matches(topic));
    }
}
