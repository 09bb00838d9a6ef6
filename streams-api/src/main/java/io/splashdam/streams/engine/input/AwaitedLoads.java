package io.splashdam.streams.engine.input;

import io.splashdam.streams.engine.operator.RecordBatch;
import io.splashdam.streams.engine.time.Load;
import io.splashdam.streams.engine.time.LoadHeader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Holds the loads that must end before the records of one partition are processed. Owned by the stream thread. */
final class AwaitedLoads {
    private final Set<Load> awaited = new HashSet<>();

    /** The greatest number of each source whose load had ended before the end of a scan was read. */
    private final Map<Load.Origin, Long> coveredNumbers = new HashMap<>();

    /** Adds the new loads that the records name. Returns true if there is one. */
    boolean add(RecordBatch records) {
        boolean isAdded = false;
        for (int row = 0; row < records.count() && awaited.size() < LoadProgress.MAX_SOURCES; row++) {
            Load load = LoadHeader.load(records.headers(row));
            if (load != null && load.number() > coveredNumbers.getOrDefault(load.origin(), 0L)) {
                isAdded |= awaited.add(load);
            }
        }
        return isAdded;
    }

    Set<Load> all() {
        return awaited;
    }

    /**
     * Removes the loads that have ended. Returns true if that has removed the last one. The caller must then scan the
     * partition up to its present end.
     */
    boolean removeEnded(ToLongFunction<Load.Origin> endedNumbers) {
        if (coveredNumbers.size() > LoadProgress.MAX_SOURCES) {
            coveredNumbers.clear();
        }
        awaited.forEach(load -> coveredNumbers.merge(load.origin(), endedNumbers.applyAsLong(load.origin()), Math::max));
        return awaited.removeIf(load -> load.number() <= endedNumbers.applyAsLong(load.origin())) && awaited.isEmpty();
    }
}
