package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.dsl.GeneratedNames;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether the proposal of {@link Pairing} is the only possible one, so that it needs no confirmation
 * (docs/internals/design/topology-changes.md).
 *
 * <p>The user has to confirm the pairs in these cases:
 *
 * <ul>
 *   <li>Two unnamed stores have the same method, inputs, windows and serdes.
 *   <li>The old name was in the code.
 *   <li>There are several unnamed repartition topics, and one of them has unread records.
 *   <li>{@code state.names} is set, or {@code state.changes.allow} names the store.
 *   <li>The application uses the jar that replaces Kafka Streams.
 * </ul>
 *
 * @param lastRun the names with which the last run has used the stored state
 * @param allowed the entries of {@code state.changes.allow}
 */
record OnlyPairing(DeclaredState declared, StoredState stored, StateNames lastRun, List<String> allowed) {
    /** Returns the proposal if it differs from the present names, and if each of its pairs is certain. */
    Optional<StateNames> replacing(StateNames present) {
        StateNames proposed = Pairing.propose(declared, stored, present);
        boolean isCertain = !proposed.stored().equals(present.stored())
                && declared.stores().stream().allMatch(store -> isCertain(store, proposed.storedName(store.name())))
                && areRepartitionsCertain();
        return isCertain ? Optional.of(new StateNames(proposed.stored(), false)) : Optional.empty();
    }

    private boolean isCertain(DeclaredState.Store store, String storedName) {
        boolean isNew = !stored.stores().contains(storedName);
        String earlierName = lastRun.declaredName(storedName);
        // The stores of the planner follow those after which they are named.
        if (isNew || earlierName.equals(store.name()) || store.name().contains(SubTopology.PLANNED)) {
            return true;
        }
        // Another name in the code can stand for another store, and is the usual way to let a store start empty.
        if (!GeneratedNames.isGenerated(earlierName)) {
            return false;
        }
        if (allowed.contains(store.name()) || allowed.contains(storedName)) {
            return false;
        }
        List<String> signature = store.definition().signature();
        return stored.definition(storedName).signature().equals(signature)
                && predecessors(store.name(), signature) == 1
                && successors(earlierName, signature) == 1;
    }

    /** Counts the stores of the last run that may have become a store of the topology. */
    private long predecessors(String name, List<String> signature) {
        return stored.stores().stream()
                .filter(each -> stored.definition(each).signature().equals(signature))
                .map(lastRun::declaredName)
                .filter(earlier -> !isKeptByName(earlier) && mayBeOneStore(earlier, name))
                .count();
    }

    /** Counts the stores of the topology that a store of the last run may have become. */
    private long successors(String earlierName, List<String> signature) {
        return declared.stores().stream()
                .filter(each -> each.definition().signature().equals(signature))
                .map(DeclaredState.Store::name)
                .filter(name -> !isKeptByName(name) && mayBeOneStore(earlierName, name))
                .count();
    }

    /** Returns true for a name in the code that both the last run and the topology have. */
    private boolean isKeptByName(String name) {
        return !GeneratedNames.isGenerated(name)
                && stored.stores().contains(lastRun.storedName(name))
                && declared.stores().stream().anyMatch(store -> store.name().equals(name));
    }

    /** A generated name says what its store is for, such as the left or the right side of a join. */
    private static boolean mayBeOneStore(String earlierName, String name) {
        if (earlierName.contains(SubTopology.PLANNED) || name.contains(SubTopology.PLANNED)) {
            return false;
        }
        if (!GeneratedNames.isGenerated(earlierName) || !GeneratedNames.isGenerated(name)) {
            return true;
        }
        return GeneratedNames.withoutNumber(earlierName).equals(GeneratedNames.withoutNumber(name));
    }

    /** Repartition topics have no definitions, and are paired by their order. That matters only for unread records. */
    private boolean areRepartitionsCertain() {
        List<String> numbered = stored.usedRepartitions().stream()
                .filter(Pairing::isNumberedByItself)
                .toList();
        return numbered.size() <= 1 || numbered.stream().noneMatch(stored.hasUnread());
    }
}
