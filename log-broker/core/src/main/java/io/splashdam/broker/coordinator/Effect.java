package io.splashdam.broker.coordinator;

/**
 * Represents an action outside the shard that must be done after a decision is committed. It is a plain value; the
 * handler that was passed to {@link CoordinatorRuntime} executes it.
 */
public interface Effect {}
