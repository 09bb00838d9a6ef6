package io.splashdam.streams.query;

import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * Specifies a query, its store and its options. Immutable.
 *
 * <pre>{@code
 * StateQueryResult<Long> result = streams.query(StateQueryRequest.inStore("counts").withQuery(KeyQuery.withKey("a")));
 * }</pre>
 */
public class StateQueryRequest<R> {
    private final String storeName;
    private final Query<R> query;
    private final PositionBound bound;
    private final @Nullable Set<Integer> partitions;
    private final boolean hasExecutionInfo;
    private final boolean isActiveRequired;
    private final @Nullable IsolationLevel isolationLevel;

    /** Holds the name of a store until the query is chosen. */
    public static class InStore {
        private final String name;

        private InStore(String name) {
            this.name = name;
        }

        /** Returns a request for all partitions of this instance, including standbys, without a bound. */
        public <R> StateQueryRequest<R> withQuery(Query<R> query) {
            return new StateQueryRequest<>(name, query, PositionBound.unbounded(), null, false, false, null);
        }
    }

    private StateQueryRequest(
            String storeName,
            Query<R> query,
            PositionBound bound,
            @Nullable Set<Integer> partitions,
            boolean hasExecutionInfo,
            boolean isActiveRequired,
            @Nullable IsolationLevel isolationLevel) {
        this.storeName = storeName;
        this.query = query;
        this.bound = bound;
        this.partitions = partitions;
        this.hasExecutionInfo = hasExecutionInfo;
        this.isActiveRequired = isActiveRequired;
        this.isolationLevel = isolationLevel;
    }

    /** Begins a request for a store. */
    public static InStore inStore(String name) {
        return new InStore(name);
    }

    /** Returns a request that fails on partitions that have not reached a position. */
    public StateQueryRequest<R> withPositionBound(PositionBound positionBound) {
        return new StateQueryRequest<>(
                storeName, query, positionBound, partitions, hasExecutionInfo, isActiveRequired, isolationLevel);
    }

    /** Returns a request for all partitions that the instance has. */
    public StateQueryRequest<R> withAllPartitions() {
        return new StateQueryRequest<>(
                storeName, query, bound, null, hasExecutionInfo, isActiveRequired, isolationLevel);
    }

    /** Returns a request for these partitions. It fails on those that the instance does not have. */
    public StateQueryRequest<R> withPartitions(Set<Integer> chosen) {
        return new StateQueryRequest<>(
                storeName, query, bound, Set.copyOf(chosen), hasExecutionInfo, isActiveRequired, isolationLevel);
    }

    /** Returns a request whose results describe how the query has run. */
    public StateQueryRequest<R> enableExecutionInfo() {
        return new StateQueryRequest<>(storeName, query, bound, partitions, true, isActiveRequired, isolationLevel);
    }

    /** Returns a request that fails on standbys and on tasks that are being restored. Its bound is ignored. */
    public StateQueryRequest<R> requireActive() {
        return new StateQueryRequest<>(storeName, query, bound, partitions, hasExecutionInfo, true, isolationLevel);
    }

    /** Returns a request that overrides {@code default.interactive.query.isolation.level}. */
    public StateQueryRequest<R> withIsolationLevel(IsolationLevel level) {
        return new StateQueryRequest<>(
                storeName,
                query,
                bound,
                partitions,
                hasExecutionInfo,
                isActiveRequired,
                Objects.requireNonNull(level, "isolationLevel cannot be null"));
    }

    /** Returns the name of the store. */
    public String getStoreName() {
        return storeName;
    }

    /** Returns the bound. */
    public PositionBound getPositionBound() {
        return bound;
    }

    /** Returns the query. */
    public Query<R> getQuery() {
        return query;
    }

    /** Returns true unless partitions have been chosen. */
    public boolean isAllPartitions() {
        return partitions == null;
    }

    /**
     * Returns the chosen partitions.
     *
     * @throws IllegalStateException if the request is for all partitions
     */
    public Set<Integer> getPartitions() {
        if (partitions == null) {
            throw new IllegalStateException("The request names no partitions; check isAllPartitions() first");
        }
        return partitions;
    }

    /** Returns true if the results describe how the query has run. */
    public boolean executionInfoEnabled() {
        return hasExecutionInfo;
    }

    /** Returns true if only running active tasks may answer. */
    public boolean isRequireActive() {
        return isActiveRequired;
    }

    /** Returns the isolation level, if one has been chosen. */
    public Optional<IsolationLevel> isolationLevel() {
        return Optional.ofNullable(isolationLevel);
    }
}
