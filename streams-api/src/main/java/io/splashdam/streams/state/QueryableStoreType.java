package io.splashdam.streams.state;

/**
 * Specifies the interface through which a store is queried. Only the types of {@link QueryableStoreTypes} are
 * supported.
 */
public interface QueryableStoreType<T> {}
