package io.splashdam.pipeline.recalculate;

import io.splashdam.pipeline.reread.Bookmarks;
import io.splashdam.pipeline.runtime.RunBoundaries;
import io.splashdam.streams.engine.log.InputHistory;
import io.splashdam.streams.engine.log.LogClient;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Collects the offsets of an input topic that a replay needs: how far each application had processed it, the {@link Boundary} of
 * effects, and the boundaries between the runs.
 */
record TopicBookmarks(Review review, String topic) implements Bookmarks {

    private static final String BOUNDARY = "boundary";

    @Override
    public Map<String, List<Long>> read() {
        Map<String, List<Long>> all = new TreeMap<>(RunBoundaries.entriesOf(topic, log(), review.request.pipelineId()));
        Boundary.read(review.provenanceLog)
                .flatMap(boundary -> boundary.of(topic))
                .ifPresent(offsets -> all.put(BOUNDARY, offsets));
        for (Part reader : readers()) {
            InputHistory history = InputHistory.read(log(), reader.stage().id());
            all.put(
                    reader.key(),
                    Chain.partitions(log(), topic).map(history::processed).toList());
        }
        return all;
    }

    @Override
    public void write(Map<String, List<Long>> moved) {
        RunBoundaries.move(moved, log(), review.request.pipelineId());
        Boundary.read(review.provenanceLog)
                .filter(any -> moved.containsKey(BOUNDARY))
                .ifPresent(boundary -> boundary.with(topic, Objects.requireNonNull(moved.get(BOUNDARY)))
                        .write(review.provenanceLog));
        for (Part reader : readers()) {
            List<Long> offsets = moved.get(reader.key());
            if (offsets != null) {
                review.request.cluster().setProcessed(reader.stage().id(), topic, offsets);
            }
        }
    }

    private List<Part> readers() {
        return review.parts.stream()
                .filter(part ->
                        part.application() != null && part.stage().reads().contains(topic))
                .toList();
    }

    private LogClient log() {
        return review.request.cluster().logClient();
    }
}
