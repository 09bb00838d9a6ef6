package io.splashdam.broker.limit;

/** Says how much of a limit one client may hold: a fraction of what the others have left (ADR 81). */
public enum Share {
    FIVE_EIGHTHS(10),
    THREE_QUARTERS(12),
    SEVEN_EIGHTHS(14),
    FIFTEEN_SIXTEENTHS(15);

    private final int sixteenths;

    Share(int sixteenths) {
        this.sixteenths = sixteenths;
    }

    /** Returns the most that a client may hold. */
    public long of(long limit, long heldByOthers) {
        return (long) ((limit - heldByOthers) / 16.0 * sixteenths);
    }
}
