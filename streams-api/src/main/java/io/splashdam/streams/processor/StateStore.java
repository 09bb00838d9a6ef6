package io.splashdam.streams.processor;

import io.splashdam.streams.query.Position;
import io.splashdam.streams.query.PositionBound;
import io.splashdam.streams.query.Query;
import io.splashdam.streams.query.QueryConfig;
import io.splashdam.streams.query.QueryResult;

/**
 * Represents the state store of one task. Must be used by the task's thread only. The application opens, flushes and
 * closes its stores; stores of other implementations cannot be added to a topology.
 */
public interface StateStore {

    /** Returns the name of the store. */
    String name();

    /**
     * Runs a query on this partition of the store (KIP-796). By default, no type of query is supported.
     *
     * @param positionBound the position that the store must have reached
     */
    default <R> QueryResult<R> query(Query<R> query, PositionBound positionBound, QueryConfig config) {
        return QueryResult.forUnknownQueryType(query, this);
    }

    /**
     * Returns the offsets of the last input records that the store reflects.
     *
     * @throws UnsupportedOperationException if the store does not track them, which is the default
     */
    default Position getPosition() {
        throw new UnsupportedOperationException(
                "getPosition is not implemented by this StateStore (" + getClass() + ")");
    }
}
