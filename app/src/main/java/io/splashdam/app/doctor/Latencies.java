package io.splashdam.app.doctor;

import java.util.Arrays;
import java.util.Locale;

/** Measured latencies in nanoseconds. The first one is printed separately, because it includes the time to connect. */
record Latencies(long[] ns) {
    @Override
    public String toString() {
        long[] rest = Arrays.copyOfRange(ns, 1, ns.length);
        Arrays.sort(rest);
        return "first " + ms(ns[0])
                + (rest.length == 0
                        ? ""
                        : ", then p50 " + ms(rest[rest.length / 2]) + ", max " + ms(rest[rest.length - 1]));
    }

    private static String ms(long ns) {
        return String.format(Locale.ROOT, "%.1f ms", ns / 1e6);
    }
}
