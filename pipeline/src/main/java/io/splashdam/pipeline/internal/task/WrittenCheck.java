package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.BufferingSink;
import io.splashdam.streams.engine.commit.EndOffsetCheck;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tests whether the records that the topics of a {@link SinkTask} have at its first call have been written, so that live input does not prolong a wait.
 * If only {@link BufferingSink#complete} is missing, it is requested. Owned by the thread that waits.
 */
final class WrittenCheck implements BooleanSupplier {
    private final SinkCompletion completion;
    private final Supplier<@Nullable PendingReplacement> dueReplacement;
    private final Supplier<EndOffsetCheck> newEnds;
    private @Nullable EndOffsetCheck ends;

    /** The number of completions when the records had been committed. */
    private long earlierCompletions = Long.MAX_VALUE;

    WrittenCheck(
            SinkCompletion completion,
            Supplier<@Nullable PendingReplacement> dueReplacement,
            Supplier<EndOffsetCheck> newEnds) {
        this.completion = completion;
        this.dueReplacement = dueReplacement;
        this.newEnds = newEnds;
    }

    @Override
    public boolean getAsBoolean() {
        PendingReplacement due = dueReplacement.get();
        if (due != null) {
            // The pipeline releases the replacement when it has nothing else to wait for.
            return !due.isReleased();
        }
        ends = ends != null ? ends : newEnds.get();
        if (!ends.isCommitted()) {
            if (isBuffered(ends)) {
                completion.request();
            }
            return false;
        }
        earlierCompletions = Math.min(earlierCompletions, completion.count());
        if (completion.isComplete() || completion.count() > earlierCompletions) {
            return true;
        }
        completion.request();
        return false;
    }

    private boolean isBuffered(EndOffsetCheck check) {
        Map<TopicPartition, Long> offsets = completion.buffered();
        return !offsets.isEmpty() && check.partitions().stream().allMatch(each -> check.isReached(each, offsets));
    }
}
