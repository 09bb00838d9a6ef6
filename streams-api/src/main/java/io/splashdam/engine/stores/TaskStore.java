package io.splashdam.engine.stores;

import io.splashdam.state.StoreType;
import io.splashdam.streams.processor.StateStore;
import io.splashdam.streams.processor.StateStoreContext;

/**
 * Implements the life cycle for a view of a store that its task opens, commits and closes. Calls of {@code commit} and
 * {@code close} have no effect, because tests call them on the stores of the test driver.
 */
public interface TaskStore extends StateStore {
    /**
     * Returns the store that this view shows. Only properties that never change may be read by other threads than its
     * owner.
     */
    io.splashdam.state.KeyValueStore viewed();

    @Override
    default String name() {
        return viewed().name();
    }

    @Override
    default void init(StateStoreContext stateStoreContext, StateStore root) {
        throw new UnsupportedOperationException("This method may only be called by Kafka Streams");
    }

    @Override
    default void close() {}

    @Override
    default boolean persistent() {
        return viewed().spec().type() != StoreType.BuiltIn.IN_MEMORY;
    }

    @Override
    default boolean isOpen() {
        return viewed().isOpen();
    }
}
