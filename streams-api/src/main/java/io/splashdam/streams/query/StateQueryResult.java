package io.splashdam.streams.query;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Holds the results of a query by partition. Not thread-safe. */
public class StateQueryResult<R> {
    private final Map<Integer, QueryResult<R>> partitionResults = new HashMap<>();
    private @Nullable QueryResult<R> globalResult;

    /** Creates an object without results. */
    public StateQueryResult() {}

    /** Sets the result of a global store. */
    public void setGlobalResult(QueryResult<R> result) {
        globalResult = result;
    }

    /** Sets the result of a partition. */
    public void addResult(int partition, QueryResult<R> result) {
        partitionResults.put(partition, result);
    }

    /** Returns the results by partition. */
    public Map<Integer, QueryResult<R>> getPartitionResults() {
        return partitionResults;
    }

    /**
     * Returns the only result that is a failure or has a value, or null if there is none.
     *
     * @throws IllegalArgumentException if there are several
     */
    public @Nullable QueryResult<R> getOnlyPartitionResult() {
        QueryResult<R> only = null;
        for (QueryResult<R> result : partitionResults.values()) {
            if (result.isSuccess() && result.getResult() == null) {
                continue;
            }
            if (only != null) {
                throw new IllegalArgumentException(
                        "Several partitions have a result; use getPartitionResults(): " + partitionResults);
            }
            only = result;
        }
        return only;
    }

    /** Returns the result of a global store, or null for other stores. */
    public @Nullable QueryResult<R> getGlobalResult() {
        return globalResult;
    }

    /** Returns the combined position of all partitions, or that of the global result, which may be null. */
    public @Nullable Position getPosition() {
        if (globalResult != null) {
            return globalResult.getPosition();
        }
        Position all = Position.emptyPosition();
        partitionResults.values().forEach(result -> all.merge(result.getPosition()));
        return all;
    }

    @Override
    public String toString() {
        return "StateQueryResult{partitionResults=" + partitionResults + ", globalResult=" + globalResult + "}";
    }
}
