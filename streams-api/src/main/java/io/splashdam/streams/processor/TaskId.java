package io.splashdam.streams.processor;

import io.splashdam.streams.errors.TaskIdFormatException;
import org.jspecify.annotations.Nullable;

/** Identifies a task. Its text, for example {@code 0_1}, is also the name of its directory. Immutable. */
public class TaskId implements Comparable<TaskId> {
    private final int subtopology;
    private final int partition;

    /** Creates an id. */
    public TaskId(int subtopology, int partition) {
        this.subtopology = subtopology;
        this.partition = partition;
    }

    /**
     * Parses the text of an id.
     *
     * @throws TaskIdFormatException if it is not valid
     */
    public static TaskId parse(String text) {
        int separator = text.indexOf('_');
        try {
            return new TaskId(
                    Integer.parseInt(text.substring(0, Math.max(0, separator))),
                    Integer.parseInt(text.substring(separator + 1)));
        } catch (NumberFormatException e) {
            throw new TaskIdFormatException(text, e);
        }
    }

    /** Returns null, because named topologies are not supported. */
    public @Nullable String topologyName() {
        return null;
    }

    @Override
    public int compareTo(TaskId other) {
        int order = Integer.compare(subtopology, other.subtopology);
        return order != 0 ? order : Integer.compare(partition, other.partition);
    }

    /** Returns the number of the sub-topology. */
    public int subtopology() {
        return subtopology;
    }

    /** Returns the partition that the task processes. */
    public int partition() {
        return partition;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TaskId that && subtopology == that.subtopology && partition == that.partition;
    }

    @Override
    public int hashCode() {
        return 31 * subtopology + partition;
    }

    @Override
    public String toString() {
        return subtopology + "_" + partition;
    }
}
