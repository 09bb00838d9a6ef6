package io.splashdam.broker.process;

/**
 * Scales the rounds, seeds, records and seconds of tests with the property {@code soak.percent}. Maven sets it to 100 in
 * the profile {@code soak}, and otherwise to 0.
 */
public final class Soak {
    private static final int PERCENT = Integer.getInteger("soak.percent", 100);

    private Soak() {}

    /** Returns the selected share of the full size, but at least 1. */
    public static int size(int full) {
        return size(full, 1);
    }

    /** Returns the selected share of the full size, but not less than the test needs to check anything. */
    public static int size(int full, int least) {
        return Math.max(least, Math.toIntExact((long) full * PERCENT / 100));
    }

    /** Returns true in the profile {@code soak}, whatever its share is. */
    public static boolean isOn() {
        return PERCENT > 0;
    }
}
