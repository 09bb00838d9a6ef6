package io.splashdam.streams.engine.input;

import io.splashdam.streams.engine.source.Snapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Holds the loads that must end before the records of one partition are processed. Owned by the stream thread. */
final class AwaitedLoads {
    private final Set<Snapshot> awaited = new HashSet<>();

    /** The greatest number of each source whose load had ended before the end of a scan was read. */
    private final Map<Snapshot.Origin, Long> coveredNumbers = new HashMap<>();

    /** Adds a load that a record names. Returns false if it is known. */
    boolean add(Snapshot load) {
        boolean isCovered = load.number() <= coveredNumbers.getOrDefault(load.origin(), 0L);
        return !isCovered && awaited.size() < LoadProgress.MAX_SOURCES && awaited.add(load);
    }

    Set<Snapshot> all() {
        return awaited;
    }

    /**
     * Removes the loads that have ended. Returns true if that has removed the last one. The caller must then scan the
     * partition up to its present end.
     */
    boolean removeEnded(ToLongFunction<Snapshot.Origin> endedNumbers) {
        if (coveredNumbers.size() > LoadProgress.MAX_SOURCES) {
            coveredNumbers.clear();
        }
        awaited.forEach(
                load -> coveredNumbers.merge(load.origin(), endedNumbers.applyAsLong(load.origin()), Math::max));
        return awaited.removeIf(load -> load.number() <= endedNumbers.applyAsLong(load.origin())) && awaited.isEmpty();
    }
}
