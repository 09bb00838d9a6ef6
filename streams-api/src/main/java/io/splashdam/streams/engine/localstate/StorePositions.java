package io.splashdam.streams.engine.localstate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.changelog.RestorePlan;
import io.splashdam.state.changelog.RestoreProgress;
import io.splashdam.streams.processor.TaskId;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;

/** Tracks the changelog offsets of open stores while they are restored or updated as standbys. Thread-safe. */
public final class StorePositions {
    private final Map<TaskStore, ChangelogPosition> positions = new ConcurrentHashMap<>();

    /** Identifies a store of a task. */
    public record TaskStore(TaskId task, String store) {}

    /** Holds a changelog partition, the next offset to read from it, and its last known end. */
    public record ChangelogPosition(TopicPartition changelog, long offset, long endOffset) {}

    /** Returns a listener that records the progress of a restoration and then calls the given listener. */
    RestoreProgress tracking(TaskStore taskStore, TopicPartition changelog, RestoreProgress by) {
        return new RestoreProgress() {
            private long endOffset;

            @Override
            public void onPlanned(RestorePlan plan) {
                endOffset = plan.to();
                positions.put(taskStore, new ChangelogPosition(changelog, from(plan), endOffset));
                by.onPlanned(plan);
            }

            @Override
            public void onRestored(long nextOffset, long recordsSoFar) {
                positions.put(taskStore, new ChangelogPosition(changelog, nextOffset, endOffset));
                by.onRestored(nextOffset, recordsSoFar);
            }
        };
    }

    /** Records that a store has been restored to the end offset of the plan. */
    void reached(TaskStore taskStore, TopicPartition changelog, RestorePlan plan) {
        positions.put(taskStore, new ChangelogPosition(changelog, plan.to(), plan.to()));
    }

    void released(TaskId task) {
        positions.keySet().removeIf(taskStore -> taskStore.task().equals(task));
    }

    public Map<TaskStore, ChangelogPosition> all() {
        return Map.copyOf(positions);
    }

    /** Returns for each task the sum of an offset of its stores. */
    public Map<TaskId, Long> sums(ToLongFunction<ChangelogPosition> offset) {
        Map<TaskId, Long> sums = new HashMap<>();
        positions.forEach(
                (taskStore, position) -> sums.merge(taskStore.task(), offset.applyAsLong(position), Long::sum));
        return sums;
    }

    static long from(RestorePlan plan) {
        return switch (plan) {
            case RestorePlan.Full full -> full.from();
            case RestorePlan.Tail tail -> tail.from();
            case RestorePlan.Complete complete -> complete.to();
        };
    }
}
