package io.splashdam.pipeline.internal.reset;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.ResetReport;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Describes a reset.
 *
 * @param offsets the new offsets of each application
 * @param rescaled the applications that keep the tasks that a rescale has added
 * @param steps the same for the user
 * @param notes what the user has to do or know
 */
record Plan(
        Journal journal,
        Map<String, Map<TopicPartition, Long>> offsets,
        Set<String> rescaled,
        List<ResetReport.Step> steps,
        List<String> notes) {
    boolean changesAnything() {
        return !offsets.isEmpty() || !journal.emptied().isEmpty();
    }
}
