package io.splashdam.broker.console;

import java.util.Locale;

/**
 * Lists why records that have reached a step are not among its output, or not in the usual form
 * (docs/internals/design/monitoring.md).
 */
public enum StepReason {
    FILTERED("filtered out"),
    DUPLICATE("already seen"),
    NO_BRANCH("without a matching branch"),
    NO_RESULT("without a result"),
    NULL_KEY("without a key"),
    NULL_VALUE("without a value"),
    NULL_FOREIGN_KEY("without a foreign key"),
    INVALID_TIMESTAMP("without a valid timestamp"),
    NO_PARTNER("without a partner"),
    LEFT_NO_PARTNER_ON_ARRIVAL("from the left side had no partner yet"),
    RIGHT_NO_PARTNER_ON_ARRIVAL("from the right side had no partner yet"),
    LATE("late"),
    SAVED_LATE("late and set aside"),
    DEAD_LETTER("moved to the dead letters"),
    SKIPPED("skipped after an exception"),
    MERGED("combined with other records"),
    WAITING("waiting"),
    NOT_FORWARDED("not forwarded"),
    UNFINISHED("unfinished"),
    KEPT_NO_PARTNER("kept without a partner"),
    FILTERED_AS_DELETION("filtered and forwarded as deletions");

    private final String text;

    StepReason(String text) {
        this.text = text;
    }

    /** Returns the words for an id. A newer node may send an unknown id. */
    public static String textOf(String id) {
        for (StepReason reason : values()) {
            if (reason.id().equals(id)) {
                return reason.text;
            }
        }
        return id;
    }

    /** Returns the name in lower case, as in JSON. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns true if such records are part of the output, so that they do not count as a difference. */
    public boolean isForwarded() {
        return this == KEPT_NO_PARTNER || this == FILTERED_AS_DELETION;
    }
}
