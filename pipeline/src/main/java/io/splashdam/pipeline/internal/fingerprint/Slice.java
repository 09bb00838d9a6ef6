package io.splashdam.pipeline.internal.fingerprint;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Selects the statements of a method that matter for one topology or one static field. Used once, by one thread. */
final class Slice {
    private final UserMethod method;
    private final List<Statement> statements;
    private final Set<Statement> selected = new HashSet<>();

    /** The slots of the local variables that the selected statements read. */
    private final Set<Integer> variables = new HashSet<>();

    private Slice(UserMethod method) {
        this.method = method;
        this.statements = Statement.of(method);
    }

    /** Returns the statements on some lines, those that compute their variables, and the conditions around them. */
    static List<Step> ofLines(UserClass type, UserMethod method, Set<Integer> lines) {
        Slice slice = new Slice(method);
        for (Statement statement : slice.statements) {
            // Without line numbers, all statements are on the line -1.
            if (!Collections.disjoint(statement.lines, lines)) {
                slice.select(statement);
            }
        }
        if (slice.selected.isEmpty()) {
            throw new IllegalStateException(
                    "Expected the lines " + lines + " in " + type.name + ", but its class file has changed");
        }
        slice.selectDependencies();
        return slice.steps();
    }

    /** Returns the static initializer of a class without the statements that only change other fields. */
    static List<Step> ofField(UserClass type, UserMethod initializer, String field) {
        Slice slice = new Slice(initializer);
        for (Statement statement : slice.statements) {
            Set<String> changed = statement.changedFields(type);
            if (changed.isEmpty() || changed.contains(field)) {
                slice.select(statement);
            }
        }
        return slice.steps();
    }

    private void select(Statement statement) {
        selected.add(statement);
        variables.addAll(statement.loaded);
        if (!method.isStatic()) {
            // Most statements use this object. The values of its fields are hashed instead.
            variables.remove(0);
        }
    }

    private void selectDependencies() {
        int before;
        do {
            before = selected.size();
            for (Statement statement : statements) {
                if (!selected.contains(statement) && (changesVariable(statement) || decidesOnSelected(statement))) {
                    select(statement);
                }
            }
        } while (selected.size() > before);
    }

    private boolean changesVariable(Statement statement) {
        return !Collections.disjoint(statement.stored, variables)
                || (!Collections.disjoint(statement.loaded, variables) && statement.mayConfigure());
    }

    /** Returns true if a statement jumps over a selected one, or into it. */
    private boolean decidesOnSelected(Statement statement) {
        for (Step step : statement.steps) {
            for (int target : step.targets) {
                if (hasSelected(Math.min(step.position, target), Math.max(step.position, target))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean hasSelected(int from, int to) {
        for (Statement statement : selected) {
            List<Step> steps = statement.steps;
            if (steps.getFirst().position < to && steps.getLast().position >= from) {
                return true;
            }
        }
        return false;
    }

    private List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        for (Statement statement : statements) {
            if (selected.contains(statement)) {
                steps.addAll(statement.steps);
            }
        }
        return steps;
    }
}
