package io.splashdam.streams.engine.operator.table;

import io.splashdam.streams.engine.operator.OperatorContext;

/**
 * Specifies what downstream operators require of a table. It is collected while the topology is built, and read when
 * the tasks are created.
 *
 * <p>Owned by the thread that builds the topology.
 */
public final class TableRequirements {
    private boolean isOldValueRequired;
    private boolean isStoreRequired;
    private boolean isEachChangeRequired;

    /** Requires that each change carries the value that it replaces. */
    public void requireOldValues() {
        isOldValueRequired = true;
    }

    /** Returns true if changes must carry the values that they replace. */
    public boolean isOldValueRequired() {
        return isOldValueRequired;
    }

    /** Requires that a lookup never finds a value that the table has not forwarded yet. */
    public void requireEachChange() {
        isEachChangeRequired = true;
    }

    /** Returns true if the table may forward only the last value of each key per commit. */
    public boolean allowsCache(OperatorContext context) {
        return hasCache(context) && !context.areResultsObserved() && !(isEachChangeRequired && context.isOrderOfTime());
    }

    /** Returns true if the table would have a cache in Kafka Streams. */
    public boolean hasCache(OperatorContext context) {
        return context.isCaching() && (!isEachChangeRequired || context.commitsEachRecord());
    }

    /** Requires that the table is kept in a store. */
    public void requireStore() {
        isStoreRequired = true;
    }

    /** Returns true if the table must be kept in a store. */
    public boolean isStoreRequired() {
        return isStoreRequired;
    }
}
