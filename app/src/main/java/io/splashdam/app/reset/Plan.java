package io.splashdam.app.reset;

import io.splashdam.shell.Json;
import io.splashdam.shell.Table;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Describes a reset.
 *
 * @param offsets the new offsets of each application
 * @param steps the same for the user
 * @param notes what the user has to do or know
 */
record Plan(Journal journal, Map<String, Map<TopicPartition, Long>> offsets, List<Step> steps, List<String> notes) {
    /** One row of the table. */
    record Step(String action, String name, String detail) {}

    private record Report(boolean executed, List<Step> steps, List<String> notes) {}

    boolean changesAnything() {
        return !offsets.isEmpty() || !journal.emptied().isEmpty();
    }

    void print(PrintStream out, boolean isJson, boolean isExecuted) {
        if (isJson) {
            out.println(Json.line(new Report(isExecuted, steps, notes)));
            return;
        }
        var table = new Table("ACTION", "NAME", "DETAIL");
        steps.forEach(step -> table.row(step.action(), step.name(), step.detail()));
        table.print(out);
        notes.forEach(note -> out.println("note: " + note));
    }
}
