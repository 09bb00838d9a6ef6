package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.dsl.GeneratedNames;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Describes what earlier runs of an application have left in the log. The predicates may read the log, and are not
 * called for an unchanged topology.
 *
 * @param definitions the recorded definitions by stored name
 * @param schemas the entries with the schemas of stores, by their ids
 * @param changelogs the stored names of the changelogs that exist, and that are known to belong to the application
 * @param repartitions the same for repartition topics
 * @param isWritten tests whether the changelog of a store has ever had a record
 * @param hasUnread tests whether a repartition topic has records that the application has not processed
 * @param isProcessed tests whether the application has processed records of a topic, given by its name in the log
 * @param changelogTasks returns the number of tasks that have written the changelog of a store
 * @param keyFields returns {@link StoreDefinition#keyFields} for the tags in the keys of a store
 * @param holdsClass tests whether the changelog of a store contains one of some declared classes
 * @param changedKey returns {@link ChangedKeys#find}
 * @param keyMoves compares two {@linkplain Placement placements} of a store
 */
record StoredState(
        Map<String, StoreDefinition> definitions,
        Map<String, StoreDefinition> schemas,
        Set<String> changelogs,
        Set<String> repartitions,
        Predicate<String> isWritten,
        Predicate<String> hasUnread,
        Predicate<String> isProcessed,
        ToIntFunction<String> changelogTasks,
        Function<String, Set<String>> keyFields,
        BiPredicate<String, Set<String>> holdsClass,
        BiFunction<String, StoreKeys, Optional<String>> changedKey,
        KeyMoves keyMoves) {
    interface KeyMoves {
        boolean movesKeys(String store, String before, String now);
    }

    StoreDefinition definition(String store) {
        return definitions.getOrDefault(store, StoreDefinition.UNKNOWN);
    }

    /** Returns the stores of the last run in the order of its topology, or else by their numbers. */
    List<String> stores() {
        return Stream.concat(definitions.keySet().stream(), changelogs.stream())
                .distinct()
                .filter(store -> !definition(store).isGivenUp())
                .sorted(Comparator.comparing((String store) ->
                                "%10s".formatted(definition(store).get(StoreDefinition.POSITION)))
                        .thenComparing(GeneratedNames::number)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** Returns the repartition topics of the last run. */
    List<String> usedRepartitions() {
        return repartitions.stream()
                .filter(topic -> !definition(topic).isGivenUp())
                .sorted()
                .toList();
    }

    /** Returns the number of tasks that have the entries of a store, or 0 if it is unknown or there are no entries. */
    int tasks(String store) {
        StoreDefinition definition = definition(store);
        if (definition.isKnown() && !definition.get(StoreDefinition.CHANGELOG).equals(StoreDefinition.OWN)) {
            return definition.inputs().stream().anyMatch(isProcessed) ? definition.tasks() : 0;
        }
        return changelogs.contains(store) ? changelogTasks.applyAsInt(store) : 0;
    }

    /** Returns true if a store may have entries, in its changelog or else in the files of an instance. */
    boolean hasData(String store) {
        if (changelogs.contains(store) && isWritten.test(store)) {
            return true;
        }
        StoreDefinition definition = definition(store);
        return definition.get(StoreDefinition.CHANGELOG).equals(StoreDefinition.NONE)
                && definition.inputs().stream().anyMatch(isProcessed);
    }
}
