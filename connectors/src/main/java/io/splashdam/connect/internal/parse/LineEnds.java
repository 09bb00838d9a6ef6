package io.splashdam.connect.internal.parse;

/** Finds the ends of lines. Pure. */
public final class LineEnds {
    private LineEnds() {}

    /** Returns the index after the next line feed, or -1 when there is none before {@code to}. */
    public static int next(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] == '\n') {
                return i + 1;
            }
        }
        return -1;
    }
}
