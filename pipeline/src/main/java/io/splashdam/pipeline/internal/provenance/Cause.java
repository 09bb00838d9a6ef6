package io.splashdam.pipeline.internal.provenance;

import io.splashdam.pipeline.Difference.Kind;

/** Says why a recalculation would give other results, and so when it happens. The names are stored. */
public enum Cause {

    /** The code or the settings have changed. */
    CHANGED(Kind.CHANGED),

    /** Events have been joined with other rows than a mirror has now. Each start finds this again, so it is not stored. */
    NEWER_ROWS(Kind.CHANGED),

    /**
     * The user has accepted an edit of a mirror or of an application. This is not reported, but a recalculation cannot use the
     * mirror's topic, and applies the application's present code to earlier records only if the user asks for it.
     */
    ACCEPTED(Kind.CHANGED),

    /** A topic or a target still has the results of another part or of an undone version, or has lost results. */
    STALE(Kind.STALE),

    /** The results include something that a recalculation does not remove. */
    KEPT(Kind.STALE),

    /** Records were late, or were deleted before they were read. */
    DROPPED(Kind.INCOMPLETE),

    /** The same has happened in a bounded run that began without state, so that repeating it would not help. */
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
        return this != KEPT && kind != Kind.INCOMPLETE;
    }
}
