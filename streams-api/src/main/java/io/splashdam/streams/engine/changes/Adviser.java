package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.changes.StateChange.Outcome;
import io.splashdam.streams.engine.dsl.GeneratedNames;
import io.splashdam.streams.engine.plan.TaskCountChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the remedies for the conflicts of a topology. It proposes a pairing or a confirmation only if the next start
 * then succeeds. docs/guides/changes.md#keeping-the-state has the other ways.
 *
 * @param allowed the entries of {@code state.changes.allow}
 */
record Adviser(FillCheck fills, Optional<StateChange> exchange, List<String> allowed) {
    List<StateChange> changes(Comparison comparison) {
        return Stream.concat(fills.plan(comparison).changes().stream(), exchange.stream())
                .toList();
    }

    List<StateChange> conflicts(List<StateChange> changes) {
        return changes.stream().filter(change -> change.isConflict(allowed)).toList();
    }

    /** Returns the remedies other than a recalculation, each followed by its effects. */
    List<Advice> advice(Comparison present) {
        StateNames proposed = Pairing.propose(present.declared(), present.stored(), present.names());
        if (proposed.stored().equals(present.names().stored())) {
            return withoutPairing(present);
        }
        Comparison paired = new Comparison(present.declared(), present.stored(), proposed);
        List<StateChange> changes = changes(paired);
        if (!canBeConfirmed(changes) && paired.taskCountChanges().findAny().isEmpty()) {
            return withoutPairing(present);
        }
        List<Advice> advice = new ArrayList<>(pairing(present.names(), proposed));
        advice.addAll(placement(paired));
        advice.addAll(confirmation(paired, "Then, to go on"));
        // If the old names have conflicts too, the user may have chosen new ones to let these stores start empty.
        if (changes.stream().anyMatch(change -> !change.problem().isEmpty())
                && proposed.stored().keySet().stream().anyMatch(name -> !GeneratedNames.isGenerated(name))) {
            advice.addAll(confirmation(present, "If the new names are intended, and you want to go on"));
        }
        return advice;
    }

    private List<Advice> withoutPairing(Comparison comparison) {
        return Stream.concat(placement(comparison).stream(), confirmation(comparison, "To go on").stream())
                .toList();
    }

    /** Returns true if a changed store cannot continue with its data. */
    boolean needsNewName(List<StateChange> conflicts) {
        return conflicts.stream()
                .anyMatch(change -> change.outcome() == Outcome.CHANGED
                        && change.confirmation().isEmpty()
                        && !exchange.equals(Optional.of(change)));
    }

    private boolean canBeConfirmed(List<StateChange> changes) {
        return conflicts(changes).stream()
                .noneMatch(change -> change.confirmation().isEmpty());
    }

    private static List<Advice> pairing(StateNames present, StateNames proposed) {
        if (!proposed.stored().isEmpty()) {
            return List.of(
                    new Advice(
                            "To keep the state, check that these are the right pairs of new and old names, and",
                            StateNames.SETTING,
                            proposed.toString()),
                    new Advice("Later starts need this setting too."));
        }
        if (present.isGiven()) {
            return List.of(new Advice("To keep the state,", StateNames.SETTING, ""));
        }
        // Any value of the setting replaces the recorded names.
        String name = present.stored().keySet().iterator().next();
        return List.of(new Advice(
                "To let each store use the data under its own name,", StateNames.SETTING, name + "=" + name));
    }

    /** Returns the remedies for records that would miss their entries, or reach them in another order. */
    private static List<Advice> placement(Comparison comparison) {
        List<Advice> advice = new ArrayList<>();
        comparison
                .taskCountChanges()
                .map(TaskCountChange::remedy)
                .distinct()
                .map(Advice::new)
                .forEach(advice::add);
        if (comparison.declared().stores().stream()
                .anyMatch(store -> !comparison.movedKeys(store).isEmpty())) {
            advice.add(new Advice("With another partitioning, keys can reach tasks that do not have their entries."
                    + " Keep the repartitionings as they were: mapValues and processValues cause none."));
        }
        if (comparison.declared().stores().stream()
                .anyMatch(store -> store.keys() != null
                        && store.keys().forms().hasConstants()
                        && comparison.changedKey(store).isPresent())) {
            advice.add(new Advice(
                    "If you have renamed an enum constant, keep its stored name with @JsonProperty(\"OLD_NAME\")."));
        }
        if (comparison.losesOrder()) {
            advice.add(new Advice(
                    "A repartition topic would lose the order of time, so windows behind it could drop much of a"
                            + " backlog as late. To keep the order with one active instance,",
                    "exchange",
                    "local"));
        }
        return advice;
    }

    /** Returns nothing if there is no conflict, or if a conflict would remain. */
    private List<Advice> confirmation(Comparison comparison, String beginning) {
        List<StateChange> changes = changes(comparison);
        List<StateChange> conflicts = conflicts(changes);
        if (conflicts.isEmpty() || !canBeConfirmed(changes)) {
            return List.of();
        }
        // The value replaces the present one, so it repeats the entries that are still needed.
        String value = changes.stream()
                .filter(change -> !change.problem().isEmpty())
                .map(StateChange::confirmation)
                .distinct()
                .collect(Collectors.joining(","));
        String how = conflicts.stream().anyMatch(change -> change.outcome() == Outcome.NEW)
                ? " with results that lack the earlier records and can overwrite complete ones,"
                : " as described,";
        Stream<String> effects = Stream.concat(
                conflicts.stream().flatMap(change -> effects(comparison, change)),
                changes.stream().flatMap(change -> effectOnDerivedTables(comparison, change, changes).stream()));
        return Stream.concat(
                        Stream.of(new Advice(beginning + how, StatePlan.ALLOW, value)),
                        effects.distinct().map(Advice::new))
                .toList();
    }

    /** Returns what the user has to know before a changed store keeps its data. */
    private static Stream<String> effects(Comparison comparison, StateChange change) {
        return comparison.declared().stores().stream()
                .filter(store -> store.name().equals(change.name())
                        && change.confirmation().contains("@"))
                .flatMap(store -> Stream.of(
                        store.definition().effectsSince(before(comparison, change)),
                        comparison
                                .changedKeyFields(store)
                                .map(field -> "Keys with other fields do not find the existing entries."),
                        comparison.changedKey(store).stream()
                                .map(key -> "Entries whose keys have another form are no longer found.")))
                .flatMap(each -> each);
    }

    /** Warns if a store loses its data, while a store that may be derived from it keeps its own. */
    private static Optional<String> effectOnDerivedTables(
            Comparison comparison, StateChange change, List<StateChange> changes) {
        StoreDefinition lost = before(comparison, change);
        boolean losesData = change.outcome() == Outcome.NEW
                || change.outcome() == Outcome.GIVEN_UP
                || comparison.declared().stores().stream()
                        .anyMatch(store -> store.name().equals(change.name())
                                && store.definition().losesFilesOf(lost));
        if (!losesData
                || lost.isGivenUp()
                || changes.stream()
                        .filter(other -> other.outcome() == Outcome.KEPT || other.outcome() == Outcome.CHANGED)
                        .noneMatch(other -> mayFollow(before(comparison, other), lost))) {
            return Optional.empty();
        }
        String subject = lost.get(StoreDefinition.KIND).equals(StoreDefinition.BUFFER)
                ? "A suppress is removed."
                : "A store loses its data.";
        return Optional.of(subject + " If tables are derived from it, give them new names, or they keep its old rows.");
    }

    /** The definitions have no edges, but a derived store is added later and has at least the same inputs. */
    private static boolean mayFollow(StoreDefinition later, StoreDefinition earlier) {
        String first = earlier.get(StoreDefinition.POSITION);
        String second = later.get(StoreDefinition.POSITION);
        return !first.isEmpty()
                && !second.isEmpty()
                && Integer.parseInt(second) > Integer.parseInt(first)
                && inputs(later).containsAll(inputs(earlier));
    }

    private static List<String> inputs(StoreDefinition definition) {
        return List.of(definition.get(StoreDefinition.INPUTS).split(",", -1));
    }

    private static StoreDefinition before(Comparison comparison, StateChange change) {
        return comparison.stored().definition(comparison.names().storedName(change.name()));
    }
}
