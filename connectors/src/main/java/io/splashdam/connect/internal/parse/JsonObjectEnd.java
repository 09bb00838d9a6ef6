package io.splashdam.connect.internal.parse;

/** Finds the end of one JSON object by counting its braces. The object may arrive in pieces. Owned by one thread. */
public final class JsonObjectEnd {
    private final boolean mayHaveLines;
    private int depth;
    private boolean isInString;
    private boolean isEscaped;

    /** @param mayHaveLines false if each line feed ends the object. One within a string always does */
    public JsonObjectEnd(boolean mayHaveLines) {
        this.mayHaveLines = mayHaveLines;
    }

    /** Returns the index after the closing brace, or that of the line feed which ends the object, or -1 if it continues. */
    public int in(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at++) {
            byte b = bytes[at];
            if (b == '\n' && (isInString || !mayHaveLines)) {
                return at;
            }
            if (!isInString && b == '{') {
                depth++;
            } else if (!isInString && b == '}' && --depth == 0) {
                return at + 1;
            }
            isInString ^= b == '"' && !isEscaped;
            isEscaped = b == '\\' && !isEscaped;
        }
        return -1;
    }
}
