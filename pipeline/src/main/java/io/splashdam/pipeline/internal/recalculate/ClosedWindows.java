package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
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
public record ClosedWindows(Map<String, Long> offsets) {
    private static final RecordType<ClosedWindows> TYPE = RecordType.of("closed-windows", ClosedWindows.class);

    static void record(PartGraph graph, LogClient log) {
        if (graph.applications().stream().anyMatch(each -> each.outline().canLeaveWindowsOpen())) {
            Map<String, Long> offsets = new HashMap<>();
            graph.applications()
                    .forEach(each -> log.latestCommittedOffsets(each.id())
                            .forEach((partition, offset) -> offsets.merge(partition.toString(), offset, Math::max)));
            new PipelineRecords(log, graph.id()).put(TYPE, RecordType.SINGLE, new ClosedWindows(offsets));
        }
    }

    /** Returns true if no record has been processed since the windows were closed. */
    public static boolean areClosedAt(Map<String, List<Long>> processed, PipelineRecords records) {
        return records.get(TYPE, RecordType.SINGLE)
                .filter(closed ->
                        processed.entrySet().stream().allMatch(each -> closed.isAt(each.getKey(), each.getValue())))
                .isPresent();
    }

    private boolean isAt(String topic, List<Long> processed) {
        return IntStream.range(0, processed.size())
                .allMatch(number -> processed.get(number).equals(offsets.getOrDefault(topic + "-" + number, 0L)));
    }
}
