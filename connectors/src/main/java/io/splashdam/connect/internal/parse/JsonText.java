package io.splashdam.connect.internal.parse;

import java.util.Arrays;

/** Edits JSON as text, because parsing and writing it again would change numbers and escapes. Pure. */
public final class JsonText {
    private JsonText() {}

    /** Removes the whitespace between the tokens of valid JSON in UTF-8. */
    public static byte[] compact(byte[] json) {
        byte[] compact = new byte[json.length];
        int length = 0;
        boolean isInString = false;
        boolean isEscaped = false;
        for (byte b : json) {
            if (isInString || b > ' ') {
                compact[length++] = b;
            }
            isInString ^= b == '"' && !isEscaped;
            isEscaped = b == '\\' && !isEscaped;
        }
        return Arrays.copyOf(compact, length);
    }
}
