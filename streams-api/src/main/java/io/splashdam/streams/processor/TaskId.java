package io.splashdam.streams.processor;

/** Identifies a task. Its string form, for example {@code 0_1}, is also the name of the task's directory. */
public record TaskId(int subTopology, int partition) implements Comparable<TaskId> {
    /** Parses the string form of an id. */
    public static TaskId parse(String name) {
        String[] parts = name.split("_");
        try {
            return new TaskId(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
            throw new IllegalArgumentException("Expected a task as in 0_1, but found " + name, e);
        }
    }

    /** Returns {@link #subTopology}. This is the name of the method in Kafka Streams. */
    public int subtopology() {
        return subTopology;
    }

    @Override
    public int compareTo(TaskId other) {
        int order = Integer.compare(subTopology, other.subTopology);
        return order != 0 ? order : Integer.compare(partition, other.partition);
    }

    @Override
    public String toString() {
        return subTopology + "_" + partition;
    }
}
