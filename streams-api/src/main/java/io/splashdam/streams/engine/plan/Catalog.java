package io.splashdam.streams.engine.plan;

import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Holds what the planner knows about the log.
 *
 * @param partitionCount returns the number of partitions of a topic of the log, or -1 if it does not exist. Repeated
 *     calls return the same number
 * @param stores the stored names of the stores that earlier runs had
 * @param layout that of the last run
 * @param exchange that of the last run; null if the application has never repartitioned
 */
public record Catalog(
        ToIntFunction<String> partitionCount,
        Set<String> stores,
        Layout layout,
        @Nullable ExchangeMode exchange,
        KeyFacts keys) {
    /** Returns the catalog of an application that has never run. */
    public static Catalog ofNewApplication(ToIntFunction<String> partitionCount) {
        return new Catalog(partitionCount, Set.of(), Layout.NONE, null, KeyFacts.NONE);
    }
}
