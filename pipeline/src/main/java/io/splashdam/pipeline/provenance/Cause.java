package io.splashdam.pipeline.provenance;

import io.splashdam.pipeline.Difference.Kind;

/** Says why results differ from those of a fresh run, and so when they are recalculated. The names are stored. */
public enum Cause {
    /** The code or the settings have changed, or the part has taken the place of another. */
    CHANGED(Kind.MIXED),
    /** Rows have changed after events had been joined with them. This is the normal life of a table, so nothing warns of it. */
    NEWER_ROWS(Kind.MIXED),
    /** A return to a savepoint has left it to the user to remove old results from the target of a sink. */
    RESET(Kind.MIXED),
    /** The results include something that a recalculation does not remove, such as the events of a deleted file. */
    KEPT(Kind.MIXED),
    /** The user has accepted an edit of a source's files. This is not reported, but a recalculation cannot use its topic. */
    ACCEPTED(Kind.MIXED),
    /** Records were late, or were deleted before they were read. */
    DROPPED(Kind.INCOMPLETE),
    /** The same has happened in a run to the end that began without state, so that repeating it would not help. */
    DROPPED_BY_FRESH_RUN(Kind.INCOMPLETE),
    /** A file was edited, or the state or a topic does not fit. Each start finds this again, so it is not stored. */
    CONFLICT(Kind.BLOCKED),
    /** A recalculation was interrupted while it deleted state. */
    UNFINISHED(Kind.BLOCKED);

    private final Kind kind;

    Cause(Kind kind) {
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns true if an edit has led to this cause, and a recalculation removes it. */
    public boolean isEdit() {
        return this == CHANGED || this == NEWER_ROWS || this == RESET || kind == Kind.BLOCKED;
    }
}
