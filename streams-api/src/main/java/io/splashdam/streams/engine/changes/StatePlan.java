package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.dsl.GeneratedNames;
import io.splashdam.streams.engine.plan.TaskCountChange;
import io.splashdam.streams.engine.remedy.Remedy;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes what a start of an application does with its state. Immutable.
 *
 * @param changes an entry for each store, and for each repartition topic that exists
 * @param conflicts those of the changes that can make results wrong, and that the settings do not confirm
 * @param remedies sentences that say how to resolve the conflicts
 */
public record StatePlan(
        String applicationId, List<StateChange> changes, List<StateChange> conflicts, List<String> remedies) {
    static final String ALLOW = "state.changes.allow";

    /** The methods whose stores get exactly the name of their {@code Materialized}. */
    private static final Set<String> MATERIALIZING = Set.of("count", "reduce", "aggregate", "table", "toTable");

    /** @param allowed the entries of {@code state.changes.allow} */
    static StatePlan of(
            String applicationId,
            Comparison comparison,
            FillCheck fills,
            Optional<StateChange> exchange,
            List<String> allowed) {
        List<StateChange> changes = changes(comparison, fills, exchange);
        List<StateChange> conflicts = conflicts(changes, allowed);
        return new StatePlan(
                applicationId,
                changes,
                conflicts,
                conflicts.isEmpty() ? List.of() : remedies(comparison, fills, exchange, allowed));
    }

    private static List<StateChange> changes(Comparison comparison, FillCheck fills, Optional<StateChange> exchange) {
        return Stream.concat(fills.plan(comparison).changes().stream(), exchange.stream())
                .toList();
    }

    private static List<StateChange> conflicts(List<StateChange> changes, List<String> allowed) {
        return changes.stream().filter(change -> change.isConflict(allowed)).toList();
    }

    private static List<String> remedies(
            Comparison comparison, FillCheck fills, Optional<StateChange> exchange, List<String> allowed) {
        List<String> remedies = new ArrayList<>();
        StateNames proposed = Pairing.propose(comparison.declared(), comparison.stored(), comparison.names());
        boolean hasOtherNames = !proposed.stored().equals(comparison.names().stored());
        if (hasOtherNames) {
            remedies.add(renaming(comparison, proposed));
        }
        // Only what is left after the proposal needs a confirmation.
        Comparison afterwards =
                hasOtherNames ? new Comparison(comparison.declared(), comparison.stored(), proposed) : comparison;
        List<StateChange> renamed = changes(afterwards, fills, exchange);
        List<StateChange> left = conflicts(renamed, allowed);
        afterwards.taskCountChanges().map(TaskCountChange::remedy).distinct().forEach(remedies::add);
        if (comparison.declared().stores().stream()
                .anyMatch(store -> !comparison.movedKeys(store).isEmpty())) {
            remedies.add(
                    "With another partitioning, keys can reach tasks that do not have their entries. Keep the repartitionings as they were: mapValues and processValues cause none.");
        }
        if (comparison.losesOrder()) {
            remedies.add(
                    "A repartition topic would lose the order of time, so windows behind it could drop much of a backlog as late. To keep the order with one active instance, set exchange=local");
        }
        if (left.stream()
                .anyMatch(change ->
                        change.outcome() == StateChange.Outcome.CHANGED && !exchange.equals(Optional.of(change)))) {
            remedies.add("To let a changed store start empty, without the earlier records, give it a new name.");
        }
        effects(afterwards, left).forEach(remedies::add);
        if (left.stream().anyMatch(change -> change.outcome() == StateChange.Outcome.GIVEN_UP)) {
            remedies.add("If an unused store or topic has a successor, add NEW=OLD to " + StateNames.SETTING + ".");
        }
        if (left.stream().anyMatch(change -> !change.confirmation().isEmpty())) {
            remedies.add("To go on with " + (hasOtherNames ? "the rest" : "this") + " as described, set "
                    + confirmation(renamed));
        }
        // If the old names have conflicts too, the user may have followed the advice to choose new ones.
        List<StateChange> present = conflicts(changes(comparison, fills, exchange), List.of());
        if (hasOtherNames
                && !conflicts(renamed, List.of()).isEmpty()
                && proposed.stored().keySet().stream().anyMatch(name -> !GeneratedNames.isGenerated(name))
                && present.stream().noneMatch(change -> change.confirmation().isEmpty())) {
            remedies.add("If the new names are intended, keep them, and set " + confirmation(present));
        }
        return remedies;
    }

    /** The value replaces the present one, so it repeats the entries that are still needed. */
    private static String confirmation(List<StateChange> changes) {
        return conflicts(changes, List.of()).stream()
                .map(StateChange::confirmation)
                .filter(entry -> !entry.isEmpty())
                .distinct()
                .collect(Collectors.joining(",", ALLOW + "=", ""));
    }

    /** Returns what the user has to know before a store with a conflict starts empty, or keeps its data. */
    private static Set<String> effects(Comparison comparison, List<StateChange> conflicts) {
        Set<String> effects = new LinkedHashSet<>();
        for (StateChange change : conflicts) {
            StoreDefinition before =
                    comparison.stored().definition(comparison.names().storedName(change.name()));
            if (before.isKnown() && comparison.declared().stores().size() > 1) {
                effects.add("If a store loses its data, or a suppress is removed, give new names to the tables"
                        + " that are derived from it too, because they would keep its old rows.");
            }
            comparison.declared().stores().stream()
                    .filter(store -> store.name().equals(change.name())
                            && change.confirmation().contains("@"))
                    .flatMap(store -> Stream.concat(
                            store.definition().effectsSince(before),
                            comparison
                                    .changedKeyFields(store)
                                    .map(field -> "Keys with other fields do not find the existing entries.")))
                    .forEach(effects::add);
        }
        return effects;
    }

    private static String renaming(Comparison comparison, StateNames proposed) {
        DeclaredState declared = comparison.declared();
        if (proposed.stored().isEmpty() && comparison.names().isGiven()) {
            return "To keep the state, remove " + StateNames.SETTING + ".";
        }
        if (proposed.stored().isEmpty()) {
            // Any value of the setting replaces the recorded names.
            String name = comparison.names().stored().keySet().iterator().next();
            return "To let each store use the data under its own name, set " + StateNames.SETTING + "=" + name + "="
                    + name;
        }
        List<DeclaredState.Store> renamed = declared.stores().stream()
                .filter(store -> proposed.stored().containsKey(store.name()))
                .toList();
        String text = "To keep the state, check that these are the right pairs of new and old names, and set "
                + StateNames.SETTING + "=" + proposed;
        if (renamed.size() < proposed.stored().size()
                || !renamed.stream()
                        .allMatch(store ->
                                MATERIALIZING.contains(store.definition().get(StoreDefinition.METHOD)))) {
            return text;
        }
        // Naming a store changes the numbers of those behind it, so these are named too.
        return text + "\nOr, better, put the old names into the code instead:"
                + declared.stores().stream()
                        .filter(store -> !store.name().contains(SubTopology.PLANNED))
                        .filter(store -> renamed.contains(store) || GeneratedNames.isGenerated(store.name()))
                        .filter(store ->
                                MATERIALIZING.contains(store.definition().get(StoreDefinition.METHOD)))
                        .map(store -> "\n  " + store.call() + ": Materialized.as(\"" + proposed.storedName(store.name())
                                + "\")")
                        .collect(Collectors.joining());
    }

    /**
     * Returns the conflicts and their remedies, in several lines.
     *
     * @param prefix what the user has to write before the name of a setting
     */
    public String explanation(String prefix) {
        return explanation(
                prefix,
                "",
                "To start with empty state, from the input that retention has kept, use " + Remedy.RECALCULATE_OR_RESET
                        + ".");
    }

    /** Does the same for a pipeline, whose recalculation comes first and takes the place of a reset. */
    public String explanation(String prefix, String recalculation) {
        return explanation(prefix, recalculation, "");
    }

    private String explanation(String prefix, String first, String last) {
        String lines = Stream.of(List.of(first), remedies, List.of(last))
                .flatMap(List::stream)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
        return "The topology of application " + applicationId + " does not match its state:\n"
                + conflicts.stream()
                        .map(change -> "  " + change.label() + " " + change.problem() + "\n")
                        .collect(Collectors.joining())
                + lines.replace(" exchange=", " " + prefix + "exchange=")
                        .replace(" state.names", " " + prefix + "state.names")
                        .replace(" " + ALLOW, " " + prefix + ALLOW);
    }
}
