package io.splashdam.pipeline;

import java.util.List;

/**
 * Describes what a savepoint, a rollback, a rescale, a move or a reset has done, or would do. Immutable.
 *
 * @param notes what the user has to do or know
 * @param hasChanges false if there is nothing to do
 */
public record ResetReport(List<Step> steps, List<String> notes, boolean hasChanges) {
    /** Describes an action, such as {@code empty topic}, on the topic or part with this name. */
    public record Step(String action, String name, String detail) {}

    /** Returns a line for each step and each note. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        steps.forEach(step -> text.append(step.action + " " + step.name + ": " + step.detail + "\n"));
        notes.forEach(note -> text.append("note: " + note + "\n"));
        return text.toString();
    }
}
