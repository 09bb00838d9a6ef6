package io.splashdam.pipeline.recalculate;

import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.provenance.ProvenanceLog;
import io.splashdam.streams.engine.log.LogClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Records where a run has closed the last windows. Their results have been sent, so a replay to these offsets closes them too.
 * It is stored as JSON.
 *
 * @param offsets the greatest committed offset of the applications, by {@code TOPIC-PARTITION}
 */
record ClosedWindows(Map<String, Long> offsets) {
    private static final String KEY = "replay/closed-windows";

    static void record(PartGraph graph, LogClient log) {
        if (graph.applications().stream().anyMatch(each -> each.outline().canLeaveWindowsOpen())) {
            Map<String, Long> offsets = new HashMap<>();
            graph.applications()
                    .forEach(each -> log.latestCommittedOffsets(each.id())
                            .forEach((partition, offset) -> offsets.merge(partition.toString(), offset, Math::max)));
            new ProvenanceLog(log, graph.id()).put(KEY, new ClosedWindows(offsets));
        }
    }

    /** Returns true if no record has been processed since the windows were closed. */
    static boolean areClosedAt(Map<String, List<Long>> processed, Review review) {
        return review.provenanceLog
                .value(KEY, ClosedWindows.class)
                .filter(closed ->
                        processed.entrySet().stream().allMatch(each -> closed.isAt(each.getKey(), each.getValue())))
                .isPresent();
    }

    private boolean isAt(String topic, List<Long> processed) {
        return IntStream.range(0, processed.size())
                .allMatch(number -> processed.get(number).equals(offsets.getOrDefault(topic + "-" + number, 0L)));
    }
}
