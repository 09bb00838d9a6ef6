package io.splashdam.console.filter;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the text of a filter from left to right. */
final class Tokens {
    private static final int MAX_LENGTH = 1_000;
    private static final Pattern ESCAPE = Pattern.compile("\\\\([\\\\\"'])");

    private final String text;
    private int position;

    Tokens(String text) {
        this.text = text;
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException("The filter must not be longer than " + MAX_LENGTH + " characters.");
        }
    }

    /** Skips white space, and returns whether anything follows. */
    boolean hasMore() {
        while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
            position++;
        }
        return position < text.length();
    }

    boolean isAt(Pattern token) {
        return hasMore() && matcher(token).lookingAt();
    }

    /** Consumes a token after optional white space. Returns null if something else follows. */
    @Nullable
    String take(Pattern token) {
        return hasMore() ? takeAdjacent(token) : null;
    }

    @Nullable
    String takeAdjacent(Pattern token) {
        Matcher matcher = matcher(token);
        if (!matcher.lookingAt()) {
            return null;
        }
        position = matcher.end();
        return matcher.group();
    }

    String require(Pattern token, String expected) {
        String found = take(token);
        if (found == null) {
            throw error(expected);
        }
        return found;
    }

    /** Consumes text in single or double quotes. A backslash escapes quotes and itself. */
    @Nullable
    String takeQuoted() {
        if (!hasMore() || "\"'".indexOf(text.charAt(position)) < 0) {
            return null;
        }
        int start = position;
        int end = start + 1;
        while (end < text.length() && text.charAt(end) != text.charAt(start)) {
            end += text.charAt(end) == '\\' ? 2 : 1;
        }
        if (end >= text.length()) {
            throw error("a closing quote for this text");
        }
        position = end + 1;
        return ESCAPE.matcher(text.substring(start + 1, end)).replaceAll("$1");
    }

    IllegalArgumentException error(String expected) {
        return new IllegalArgumentException("At position " + (position + 1) + ", expected " + expected + ".");
    }

    private Matcher matcher(Pattern token) {
        return token.matcher(text).region(position, text.length());
    }
}
