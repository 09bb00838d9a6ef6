package io.splashdam.streams.processor;

import io.splashdam.streams.errors.TaskIdFormatException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Identifies a task. Its text, for example {@code 0_1}, is also the name of its directory. Immutable. */
public class TaskId implements Comparable<TaskId> {
    /** Separates the name of a topology from the rest of an id's text. */
    public static final String NAMED_TOPOLOGY_DELIMITER = "__";

    private final int subtopology;
    private final int partition;
    private final @Nullable String topologyName;

    /** Creates an id. */
    public TaskId(int subtopology, int partition) {
        this(subtopology, partition, null);
    }

    /** Creates an id with the name of a topology. An empty name means none. */
    public TaskId(int subtopology, int partition, @Nullable String topologyName) {
        this.subtopology = subtopology;
        this.partition = partition;
        this.topologyName = topologyName == null || topologyName.isEmpty() ? null : topologyName;
    }

    /**
     * Parses the text of an id.
     *
     * @throws TaskIdFormatException if it is not valid
     */
    public static TaskId parse(String text) {
        int nameEnd = text.indexOf(NAMED_TOPOLOGY_DELIMITER);
        String numbers = nameEnd < 0 ? text : text.substring(nameEnd + NAMED_TOPOLOGY_DELIMITER.length());
        int separator = numbers.indexOf('_');
        try {
            return new TaskId(
                    Integer.parseInt(numbers.substring(0, Math.max(0, separator))),
                    Integer.parseInt(numbers.substring(separator + 1)),
                    text.substring(0, Math.max(0, nameEnd)));
        } catch (NumberFormatException e) {
            throw new TaskIdFormatException(text, e);
        }
    }

    /** Returns the name of the topology, or null. The tasks of a running application have none. */
    public @Nullable String topologyName() {
        return topologyName;
    }

    @Override
    public int compareTo(TaskId other) {
        if (!Objects.equals(topologyName, other.topologyName)) {
            if (topologyName == null || other.topologyName == null) {
                throw new IllegalStateException(
                        "Cannot compare " + this + " with " + other + ", because only one has the name of a topology");
            }
            return topologyName.compareTo(other.topologyName);
        }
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
        return other instanceof TaskId that
                && subtopology == that.subtopology
                && partition == that.partition
                && Objects.equals(topologyName, that.topologyName);
    }

    @Override
    public int hashCode() {
        return 31 * subtopology + partition;
    }

    @Override
    public String toString() {
        return (topologyName == null ? "" : topologyName + NAMED_TOPOLOGY_DELIMITER) + subtopology + "_" + partition;
    }
}
