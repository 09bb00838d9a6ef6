package io.splashdam.streams.engine.input;

import io.splashdam.streams.engine.source.Snapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Holds the snapshots that must end before the records of one partition are processed. Owned by the stream thread. */
final class AwaitedSnapshots {
    private final Set<Snapshot> awaited = new HashSet<>();

    /** The greatest number of each source whose snapshot had ended before the end of a scan was read. */
    private final Map<Snapshot.Origin, Long> coveredNumbers = new HashMap<>();

    /** Adds a snapshot that a record names. Returns false if it is known. */
    boolean add(Snapshot snapshot) {
        boolean isCovered = snapshot.number() <= coveredNumbers.getOrDefault(snapshot.origin(), 0L);
        return !isCovered && awaited.size() < SnapshotProgress.MAX_SOURCES && awaited.add(snapshot);
    }

    Set<Snapshot> all() {
        return awaited;
    }

    /**
     * Removes the snapshots that have ended. Returns true if that has removed the last one. The caller must then scan the
     * partition up to its present end.
     */
    boolean removeEnded(ToLongFunction<Snapshot.Origin> endedNumbers) {
        if (coveredNumbers.size() > SnapshotProgress.MAX_SOURCES) {
            coveredNumbers.clear();
        }
        awaited.forEach(snapshot ->
                coveredNumbers.merge(snapshot.origin(), endedNumbers.applyAsLong(snapshot.origin()), Math::max));
        return awaited.removeIf(snapshot -> snapshot.number() <= endedNumbers.applyAsLong(snapshot.origin()))
                && awaited.isEmpty();
    }
}
