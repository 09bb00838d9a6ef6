package io.splashdam.console.replicas;

/** Reports why replicas cannot be moved as requested. Nothing has been changed. */
public final class PlanException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Lists the causes. */
    public enum Kind {
        /** The brokers cannot meet the goal. */
        INVALID,
        /** A broker or partition does not exist. */
        NOT_FOUND,
        /** A broker or partition is offline. */
        OFFLINE
    }

    private final Kind kind;
    private final String remedy;

    PlanException(Kind kind, String what, String remedy) {
        super(what);
        this.kind = kind;
        this.remedy = remedy;
    }

    /** Returns the cause. */
    public Kind kind() {
        return kind;
    }

    /** Returns what a user of the command line can do. */
    public String remedy() {
        return remedy;
    }
}
