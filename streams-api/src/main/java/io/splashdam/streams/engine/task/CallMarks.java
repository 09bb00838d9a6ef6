package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.WaitingRecords.Summary;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes a {@link Summary} into the metadata of an offset. It shows that records before the offset are not finished. */
public final class CallMarks {
    private static final String GENERATION = CommitMetadata.OF_INPUT + "calls";
    private static final String LAYOUT = GENERATION + ".of";

    private CallMarks() {}

    static void add(@Nullable Summary summary, Map<String, Long> entries) {
        if (summary != null) {
            entries.put(GENERATION, summary.generation());
            entries.put(LAYOUT, (long) summary.layout() << 1 | (summary.isOrdered() ? 1 : 0));
        }
    }

    /** Returns null if no record waits for a call. */
    public static @Nullable Summary of(CommitMetadata metadata) {
        Long generation = metadata.emittedMs().get(GENERATION);
        long layout = metadata.emittedMs().getOrDefault(LAYOUT, 0L);
        return generation == null ? null : new Summary(generation, (int) (layout >> 1), (layout & 1) != 0);
    }
}
