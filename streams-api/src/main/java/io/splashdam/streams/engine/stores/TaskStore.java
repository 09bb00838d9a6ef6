package io.splashdam.streams.engine.stores;

import io.splashdam.state.StoreType;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.StateStoreContext;
import io.splashdam.streams.query.Position;
import io.splashdam.streams.query.PositionBound;
import io.splashdam.streams.query.Query;
import io.splashdam.streams.query.QueryConfig;
import io.splashdam.streams.query.QueryResult;

/**
 * Implements the life cycle for a view of a store that its task opens, commits and closes. Calls of {@code commit} and
 * {@code close} have no effect, because tests call them on the stores of the test driver.
 */
public interface TaskStore extends StateStore {
    /** Returns the partition that this view shows. */
    StoreAccess access();

    @Override
    default <R> QueryResult<R> query(Query<R> query, PositionBound positionBound, QueryConfig config) {
        return BuiltInQueries.run(this, query, positionBound, config);
    }

    @Override
    default Position getPosition() {
        return access().read(store -> BuiltInQueries.position(store, access().isCommitted()));
    }

    @Override
    default String name() {
        return access().spec().name();
    }

    @Override
    default void init(StateStoreContext stateStoreContext, StateStore root) {
        throw new UnsupportedOperationException(
                "The task opens and closes store " + name() + "; remove this call from the processor");
    }

    @Override
    default void close() {}

    @Override
    default boolean persistent() {
        return access().spec().type() != StoreType.BuiltIn.IN_MEMORY;
    }

    @Override
    default boolean isOpen() {
        return access().read(RawStore::isOpen);
    }
}
