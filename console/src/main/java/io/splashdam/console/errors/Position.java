package io.splashdam.console.errors;

/** Identifies a record within a topic. */
record Position(int partition, long offset) implements Comparable<Position> {
    @Override
    public int compareTo(Position other) {
        return partition != other.partition
                ? Integer.compare(partition, other.partition)
                : Long.compare(offset, other.offset);
    }
}
