package io.splashdam.streams.query;

import io.splashdam.streams.processor.StateStore;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Holds the result of a query on one partition of a store, or the reason for its failure. Not thread-safe. */
public interface QueryResult<R> {
    /** Returns a successful result, which may be null. */
    static <R> QueryResult<R> forResult(@Nullable R result) {
        return new PartitionResult<>(result, null, "");
    }

    /** Returns a failure. */
    static <R> QueryResult<R> forFailure(FailureReason failureReason, String failureMessage) {
        return new PartitionResult<>(
                null, Objects.requireNonNull(failureReason, "failureReason cannot be null"), failureMessage);
    }

    /** Returns the failure of a store that does not support a query. */
    static <R> QueryResult<R> forUnknownQueryType(Query<R> query, StateStore store) {
        return forFailure(
                FailureReason.UNKNOWN_QUERY_TYPE,
                store.getClass().getName() + " does not support the query " + query + "; use another type of query");
    }

    /**
     * Returns the failure of a store that has not reached a bound.
     *
     * @param partition null if the store has not been initialized
     */
    static <R> QueryResult<R> notUpToBound(
            Position currentPosition, PositionBound positionBound, @Nullable Integer partition) {
        String subject = partition == null
                ? "The store is not open and"
                : "Partition " + partition + " is at " + currentPosition + " and";
        return forFailure(
                FailureReason.NOT_UP_TO_BOUND,
                subject + " has not reached " + positionBound + "; repeat the query later");
    }

    /** Adds a line that describes how the query has run. */
    void addExecutionInfo(String message);

    /** Sets the position of the store at the time of the query. */
    void setPosition(Position position);

    /** Returns true if there is a result. */
    boolean isSuccess();

    /** Returns true if the query has failed. */
    boolean isFailure();

    /** Returns the lines that describe how the query has run. There are none unless the request has enabled them. */
    List<String> getExecutionInfo();

    /** Returns the position of the store, or null if the query has not reached a store. */
    @Nullable
    Position getPosition();

    /**
     * Returns the reason for the failure.
     *
     * @throws IllegalArgumentException if the query has succeeded
     */
    FailureReason getFailureReason();

    /**
     * Returns the description of the failure.
     *
     * @throws IllegalArgumentException if the query has succeeded
     */
    String getFailureMessage();

    /**
     * Returns the result, which is null if a key was not found.
     *
     * @throws IllegalArgumentException if the query has failed
     */
    @Nullable
    R getResult();
}
