package io.splashdam.streams.engine.stores;

import io.splashdam.state.ExternalStore;
import io.splashdam.state.InputPosition;
import io.splashdam.state.StateException;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.query.FailureReason;
import io.splashdam.streams.query.Position;
import io.splashdam.streams.query.PositionBound;
import io.splashdam.streams.query.Query;
import io.splashdam.streams.query.QueryConfig;
import io.splashdam.streams.query.QueryResult;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the queries of KIP-796 on a partition of a built-in store. The position is read first, so the result
 * reflects at least the records up to it.
 */
final class BuiltInQueries {
    private BuiltInQueries() {}

    static <R> QueryResult<R> run(TaskStore view, Query<R> query, PositionBound bound, QueryConfig config) {
        long startNs = System.nanoTime();
        StoreAccess access = view.access().readOnly(config.getIsolationLevel());
        Optional<Supplier<@Nullable Object>> plan =
                switch (access.spec().shape().kind()) {
                    case KEY_VALUE -> KeyValueQueries.plan(access, query);
                    case WINDOW -> WindowQueries.planWindows(access, query);
                    case SESSION -> WindowQueries.planSessions(access, query);
                    case VERSIONED -> VersionQueries.plan(access, query);
                };
        ExternalStore external = access.<@Nullable ExternalStore>read(RawStore::external);
        // A store of the application checks the bound and reports its position itself.
        QueryResult<R> result = plan.isEmpty() && external instanceof DirectStore own
                ? own.query(query, bound, config)
                : answer(view, access, query, plan, bound);
        if (config.isCollectExecutionInfo()) {
            result.addExecutionInfo(
                    view.getClass().getName() + " answered in " + (System.nanoTime() - startNs) + " ns");
        }
        return result;
    }

    /** The plan calls serdes, so it must not run within {@link StoreAccess#read}. */
    private static <R> QueryResult<R> answer(
            TaskStore view,
            StoreAccess access,
            Query<R> query,
            Optional<Supplier<@Nullable Object>> plan,
            PositionBound bound) {
        Position position = access.read(store -> position(store, access.isCommitted()));
        InputPosition input = access.<@Nullable InputPosition>read(RawStore::inputPosition);
        int partition = input == null ? 0 : input.partition();
        if (input != null && !satisfies(position, bound, input)) {
            input.refresh();
            position = access.read(store -> position(store, access.isCommitted()));
        }
        QueryResult<R> outcome;
        if (plan.isEmpty()) {
            outcome = QueryResult.forUnknownQueryType(query, view);
        } else if (!satisfies(position, bound, input)) {
            outcome = QueryResult.notUpToBound(position, bound, partition);
        } else {
            outcome = execute(plan.get(), view.name());
        }
        outcome.setPosition(position);
        return outcome;
    }

    // The class of the query determines both the plan and the type of its result.
    @SuppressWarnings("unchecked")
    private static <R> QueryResult<R> execute(Supplier<@Nullable Object> plan, String store) {
        try {
            return QueryResult.forResult((R) plan.get());
        } catch (StateException e) {
            return QueryResult.forFailure(
                    FailureReason.STORE_EXCEPTION, "Store " + store + " failed to handle the query: " + e.getMessage());
        }
    }

    static Position position(RawStore store, boolean isCommitted) {
        InputPosition input = store.inputPosition();
        return Position.fromMap(input == null ? Map.of() : input.offsets(isCommitted && store.allowsCommittedReads()));
    }

    private static boolean satisfies(Position position, PositionBound bound, @Nullable InputPosition input) {
        int own = input == null ? 0 : input.partition();
        return bound.position().getTopics().stream()
                .allMatch(topic -> bound.position().getPartitionPositions(topic).entrySet().stream()
                        .filter(required ->
                                required.getKey() == own || (input != null && input.readsAllPartitions(topic)))
                        .allMatch(required ->
                                position.getPartitionPositions(topic).getOrDefault(required.getKey(), Long.MIN_VALUE)
                                        >= required.getValue()));
    }

    /** Reads the first page of an iterator, and returns the iterator. */
    static <I extends Iterator<?>> I opened(I entries) {
        boolean unused = entries.hasNext();
        return entries;
    }
}
