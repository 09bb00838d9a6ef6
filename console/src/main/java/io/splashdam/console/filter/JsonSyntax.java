package io.splashdam.console.filter;

/** Finds the ends of JSON values in bytes. Jackson would allocate a parser for each record. */
final class JsonSyntax {
    private static final int INVALID = -1;

    /** Protects the stack. A deeper value does not count as JSON. */
    private static final int MAX_DEPTH = 200;

    private JsonSyntax() {}

    static boolean isValid(byte[] bytes, int from, int to) {
        int end = valueEnd(bytes, skipSpace(bytes, from, to), to, 0);
        return end != INVALID && skipSpace(bytes, end, to) == to;
    }

    static boolean isSpace(int character) {
        return character == ' ' || character == '\n' || character == '\r' || character == '\t';
    }

    static int skipSpace(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && isSpace(bytes[at])) {
            at++;
        }
        return at;
    }

    static int valueEnd(byte[] bytes, int at, int to, int depth) {
        if (at >= to || depth > MAX_DEPTH) {
            return INVALID;
        }
        return switch (bytes[at]) {
            case '"' -> stringEnd(bytes, at, to);
            case '{' -> containerEnd(bytes, at, to, depth, '}');
            case '[' -> containerEnd(bytes, at, to, depth, ']');
            case 't' -> wordEnd(bytes, at, to, "true");
            case 'f' -> wordEnd(bytes, at, to, "false");
            case 'n' -> wordEnd(bytes, at, to, "null");
            default -> numberEnd(bytes, at, to);
        };
    }

    private static int containerEnd(byte[] bytes, int from, int to, int depth, char closing) {
        int at = skipSpace(bytes, from + 1, to);
        if (at < to && bytes[at] == closing) {
            return at + 1;
        }
        while (at < to) {
            int start = closing == '}' ? after(':', bytes, stringEnd(bytes, at, to), to) : at;
            int end = valueEnd(bytes, start, to, depth + 1);
            if (end == INVALID) {
                break;
            }
            end = skipSpace(bytes, end, to);
            if (end < to && bytes[end] == closing) {
                return end + 1;
            }
            at = after(',', bytes, end, to);
        }
        return INVALID;
    }

    /** Returns where the token after a separator begins, or {@code to} if the separator is missing. */
    static int after(char separator, byte[] bytes, int from, int to) {
        int at = from == INVALID ? to : skipSpace(bytes, from, to);
        return at < to && bytes[at] == separator ? skipSpace(bytes, at + 1, to) : to;
    }

    static int stringEnd(byte[] bytes, int from, int to) {
        if (from >= to || bytes[from] != '"') {
            return INVALID;
        }
        int at = from + 1;
        while (at < to && bytes[at] != '"') {
            at += bytes[at] == '\\' ? 2 : 1;
        }
        return at < to ? at + 1 : INVALID;
    }

    private static int wordEnd(byte[] bytes, int from, int to, String word) {
        for (int i = 0; i < word.length(); i++) {
            if (from + i == to || bytes[from + i] != word.charAt(i)) {
                return INVALID;
            }
        }
        return from + word.length();
    }

    /** Also accepts leading zeros. */
    static int numberEnd(byte[] bytes, int from, int to) {
        int at = digitsEnd(bytes, from < to && bytes[from] == '-' ? from + 1 : from, to);
        if (at != INVALID && at < to && bytes[at] == '.') {
            at = digitsEnd(bytes, at + 1, to);
        }
        if (at != INVALID && at + 1 < to && (bytes[at] == 'e' || bytes[at] == 'E')) {
            at = digitsEnd(bytes, bytes[at + 1] == '-' || bytes[at + 1] == '+' ? at + 2 : at + 1, to);
        }
        return at;
    }

    private static int digitsEnd(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && bytes[at] >= '0' && bytes[at] <= '9') {
            at++;
        }
        return at == from ? INVALID : at;
    }
}
