package io.splashdam.streams.query;

/**
 * Marks a query on a state store. Stores of the application's own may support types of their own.
 *
 * @param <R> the type of the result
 */
public interface Query<R> {}
