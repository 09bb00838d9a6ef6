package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.definition.PipelineParts;
import io.splashdam.pipeline.runtime.RecordPaths.Step;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Chooses the settings with which a new topic keeps the rows of the tables that read it (ADR 186). Immutable. */
final class TableTopics {
    private static final String CLEANUP = "cleanup.policy";
    private static final String RETENTION_MS = "retention.ms";

    /** The default retention of other topics. Events of that age can be joined again with the rows of their time. */
    private static final Duration HISTORY = Duration.ofDays(7);

    private final PipelineParts parts;
    private final RecordPaths paths;

    TableTopics(PipelineParts parts) {
        this.parts = parts;
        this.paths = new RecordPaths(parts.applications());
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
                : Map.of(CLEANUP, "compact", "min.compaction.lag.ms", String.valueOf(HISTORY.toMillis()));
    }

    /** Returns true if a sink or a pattern reads the topic. */
    private boolean hasOtherReader(String topic) {
        long applications =
                paths.readers(topic).map(step -> step.app).distinct().count();
        return parts.readers().getOrDefault(topic, List.of()).size() > applications
                || parts.applications().stream().anyMatch(each -> each.matches(topic));
    }
}
