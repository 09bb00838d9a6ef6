package io.splashdam.streams.processor;

/**
 * Represents the state store of one task. Must be used by the task's thread only. The application opens, flushes and
 * closes its stores; stores of other implementations cannot be added to a topology.
 */
public interface StateStore {

    /** Returns the name of the store. */
    String name();
}
