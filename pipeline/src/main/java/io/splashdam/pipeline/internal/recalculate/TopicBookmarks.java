package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.reread.Bookmarks;
import io.splashdam.pipeline.internal.runtime.RunBoundaries;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Collects the offsets of an input topic that a replay needs: how far each application had processed it, the {@link Boundary} of
 * effects, and the boundaries between the runs.
 */
record TopicBookmarks(StoredPipeline pipeline, List<RemovedPart> formerApplications, String topic)
        implements Bookmarks {

    private static final String BOUNDARY = "boundary";

    @Override
    public Map<String, List<Long>> read() {
        Map<String, List<Long>> all = new TreeMap<>(
                RunBoundaries.entriesOf(topic, pipeline.logClient().topicId(topic), pipeline.records()));
        Boundary.read(pipeline.records())
                .flatMap(boundary -> boundary.of(topic))
                .ifPresent(offsets -> all.put(BOUNDARY, offsets));
        for (String id : applicationIds()) {
            List<Long> processed = pipeline.cluster().application(id).processed(topic);
            if (processed.stream().anyMatch(offset -> offset > 0)) {
                all.put(keyOf(id), processed);
            }
        }
        return all;
    }

    @Override
    public void write(Map<String, List<Long>> moved) {
        RunBoundaries.move(moved, pipeline.records());
        Boundary.read(pipeline.records())
                .filter(any -> moved.containsKey(BOUNDARY))
                .ifPresent(boundary -> boundary.with(topic, Objects.requireNonNull(moved.get(BOUNDARY)))
                        .write(pipeline.records()));
        for (String id : applicationIds()) {
            List<Long> offsets = moved.get(keyOf(id));
            if (offsets != null) {
                pipeline.cluster().application(id).setProcessed(topic, offsets);
            }
        }
    }

    /** Returns the ids of all applications. One that has been removed, or reads another topic now, may have processed this one. */
    private List<String> applicationIds() {
        return Stream.concat(
                        pipeline.request().graph().applications().stream().map(Part::id),
                        formerApplications.stream().map(RemovedPart::id))
                .toList();
    }

    private static String keyOf(String applicationId) {
        return Part.Kind.APPLICATION.keyPrefix() + applicationId;
    }
}
