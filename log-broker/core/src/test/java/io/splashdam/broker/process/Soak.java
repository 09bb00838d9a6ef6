package io.splashdam.broker.process;

/** Scales the rounds, seeds, records and seconds of all long tests with the property {@code soak.percent}. */
public final class Soak {
    private static final int PERCENT = Integer.getInteger("soak.percent", 100);

    private Soak() {}

    /** Returns the selected share of the full size, rounded up. */
    public static int size(int full) {
        return Math.toIntExact(((long) full * PERCENT + 99) / 100);
    }

    /** Returns the selected share of the full size, but not less than the test needs to check anything. */
    public static int size(int full, int least) {
        return Math.max(least, size(full));
    }
}
