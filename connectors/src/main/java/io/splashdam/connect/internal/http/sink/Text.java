package io.splashdam.connect.internal.http.sink;

/** Finds the lines of values and responses. Pure. */
final class Text {
    private static final int MAX_LENGTH = 300;

    private Text() {}

    static boolean contains(byte[] text, char ascii) {
        for (byte each : text) {
            if (each == ascii) {
                return true;
            }
        }
        return false;
    }

    static String firstLine(String text) {
        String line = text.strip().lines().findFirst().orElse("");
        return line.length() > MAX_LENGTH ? line.substring(0, MAX_LENGTH) + "…" : line;
    }
}
