package io.splashdam.connect.internal.file.data;

import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.remedy.QuestionException;
import java.util.List;

/**
 * Says which lines of data files are one event: the settings {@code id} and {@code ignore}. Immutable.
 *
 * @param columns those of the id
 * @param ignored the columns that may differ between two lines of one event
 */
public record EventIds(Rule rule, List<String> columns, List<String> ignored) {
    public static final EventIds UNDECLARED = new EventIds(Rule.UNDECLARED, List.of("id"), List.of());

    /** Stands for all columns that are not ignored. */
    private static final String ALL = "*";

    public enum Rule {
        /** A column {@code id} is the id, as long as each line has one, and no file repeats one. */
        UNDECLARED,
        COLUMNS,
        WHOLE_LINE,
        /** Each line is another event. */
        NONE
    }

    /** See {@code DataFiles.identifiedBy}. */
    public EventIds withColumns(List<String> names) {
        if (names.isEmpty() || names.stream().anyMatch(String::isBlank) || (names.contains(ALL) && names.size() > 1)) {
            throw new IllegalArgumentException(
                    "id=" + String.join(",", names) + ": expected the names of columns, * for the whole line, or none");
        }
        return names.contains(ALL)
                ? new EventIds(Rule.WHOLE_LINE, List.of(), ignored)
                : new EventIds(Rule.COLUMNS, names.stream().distinct().toList(), ignored);
    }

    public EventIds withoutIds() {
        return new EventIds(Rule.NONE, List.of(), ignored);
    }

    public EventIds ignoring(List<String> names) {
        return new EventIds(rule, columns, List.copyOf(names));
    }

    boolean isDeclared() {
        return rule != Rule.UNDECLARED;
    }

    /** Returns the failure of a feed that cannot tell whether a line is new. */
    static QuestionException question(String problem) {
        return new QuestionException(
                problem + ", so the source cannot tell which lines are new. Declare the columns that"
                        + " identify an event with id=COLUMNS" + PipelineRemedies.inJava("identifiedBy")
                        + ", or id=* if equal lines are"
                        + " one event. If all lines of each new or overwritten file are new events, declare id=none"
                        + PipelineRemedies.inJava("withoutIds"));
    }
}
