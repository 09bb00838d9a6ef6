package io.splashdam.broker.limit;

/**
 * Defines the rule by which state, memory and connections are divided (docs/internals/design/limits.md): a client may
 * hold a fraction of what the others have left, or a small minimum if that is more.
 */
public enum Share {
    HALF(8),
    FIVE_EIGHTHS(10),
    THREE_QUARTERS(12),
    SEVEN_EIGHTHS(14),
    FIFTEEN_SIXTEENTHS(15);

    private final int sixteenths;

    Share(int sixteenths) {
        this.sixteenths = sixteenths;
    }

    /**
     * Returns how much more a client may take. The result is negative if it is above its share.
     *
     * @param used what all clients hold together, including {@code held}
     */
    public long room(long limit, long used, long held, long minimum) {
        return Math.max(minimum, (long) ((limit - (used - held)) / 16.0 * sixteenths)) - held;
    }
}
