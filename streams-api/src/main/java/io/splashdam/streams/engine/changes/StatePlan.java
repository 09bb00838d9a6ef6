package io.splashdam.streams.engine.changes;

import io.splashdam.streams.engine.remedy.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes what a start of an application does with its state. Immutable.
 *
 * @param changes an entry for each store, and for each repartition topic that exists
 * @param conflicts those of the changes that can make results wrong, and that the settings do not confirm
 * @param advice says how to resolve the conflicts without a recalculation
 * @param needsNewName true if a changed store cannot continue with its data
 */
public record StatePlan(
        String applicationId,
        List<StateChange> changes,
        List<StateChange> conflicts,
        List<Advice> advice,
        boolean needsNewName) {
    static final String ALLOW = "state.changes.allow";

    /** @param allowed the entries of {@code state.changes.allow} */
    static StatePlan of(
            String applicationId,
            Comparison comparison,
            FillCheck fills,
            Optional<StateChange> exchange,
            List<String> allowed) {
        Adviser adviser = new Adviser(fills, exchange, allowed);
        List<StateChange> changes = adviser.changes(comparison);
        List<StateChange> conflicts = adviser.conflicts(changes);
        List<Advice> advice = conflicts.isEmpty() ? List.of() : adviser.advice(comparison);
        return new StatePlan(applicationId, changes, conflicts, advice, adviser.needsNewName(conflicts));
    }

    /** Returns the conflicts and their remedies, in several lines. */
    public String explanation() {
        List<String> lines = new ArrayList<>();
        advice.forEach(each -> lines.add(each.forApplication()));
        if (needsNewName && advice.isEmpty()) {
            lines.add("To let only the changed store start empty, without the earlier records, give it a new name."
                    + " The next start prints the setting that confirms this.");
        }
        lines.add("To start with empty state, from the input that retention has kept, use "
                + Remedy.RECALCULATE_OR_RESET + ".");
        return withConflicts(lines.stream());
    }

    /**
     * Does the same for a pipeline, whose recalculation comes first and takes the place of a reset or a new name.
     *
     * @param prefix what the user has to write before the name of a setting
     */
    public String explanation(String prefix, String recalculation) {
        return withConflicts(
                Stream.concat(Stream.of(recalculation), advice.stream().map(each -> each.forPipeline(prefix))));
    }

    private String withConflicts(Stream<String> remedies) {
        return "The topology of application " + applicationId + " does not match its state:\n"
                + conflicts.stream()
                        .map(change -> "  the " + change.label() + " " + change.problem() + "\n")
                        .distinct()
                        .collect(Collectors.joining())
                + remedies.collect(Collectors.joining("\n"));
    }
}
