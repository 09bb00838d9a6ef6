package io.splashdam.streams.query;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds, for partitions of input topics, the offset of the last record that a store reflects. Offsets never decrease.
 *
 * <p>Mutable and thread-safe.
 */
public class Position {
    private final Map<String, Map<Integer, Long>> offsets = new ConcurrentHashMap<>();

    private Position() {}

    /** Returns a new position without offsets. */
    public static Position emptyPosition() {
        return new Position();
    }

    /** Returns a new position with a copy of offsets by topic and partition. Null gives an empty position. */
    public static Position fromMap(@Nullable Map<String, ? extends Map<Integer, Long>> map) {
        Position position = new Position();
        if (map != null) {
            map.forEach((topic, partitions) -> position.offsets.put(topic, new ConcurrentHashMap<>(partitions)));
        }
        return position;
    }

    /** Advances the offset of a partition, unless it is already higher, and returns this object. */
    public Position withComponent(String topic, int partition, long offset) {
        offsets.computeIfAbsent(topic, any -> new ConcurrentHashMap<>()).merge(partition, offset, Math::max);
        return this;
    }

    /** Returns an independent copy. */
    public Position copy() {
        return fromMap(offsets);
    }

    /** Advances this position to all offsets of another one, and returns this object. Null changes nothing. */
    public Position merge(@Nullable Position other) {
        if (other != null) {
            other.offsets.forEach((topic, partitions) ->
                    partitions.forEach((partition, offset) -> withComponent(topic, partition, offset)));
        }
        return this;
    }

    /** Returns a read-only view of the topics. */
    public Set<String> getTopics() {
        return Collections.unmodifiableSet(offsets.keySet());
    }

    /** Returns a read-only view of the offsets of a topic by partition. It is empty for an unknown topic. */
    public Map<Integer, Long> getPartitionPositions(String topic) {
        return Collections.unmodifiableMap(offsets.getOrDefault(topic, Map.of()));
    }

    /** Returns true if there are no topics. */
    public boolean isEmpty() {
        return offsets.isEmpty();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Position that && offsets.equals(that.offsets);
    }

    /** Throws an {@link UnsupportedOperationException}, because a position is mutable. */
    @Override
    public int hashCode() {
        throw new UnsupportedOperationException("A position is mutable and cannot be the key of a hash table");
    }

    @Override
    public String toString() {
        return "Position{position=" + offsets + "}";
    }
}
