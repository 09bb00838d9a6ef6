package io.splashdam.schemas.format;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the tokens of a Protobuf file, without its comments. */
final class ProtobufTokens {
    private static final int MAX_OPTION_DEPTH = 32;

    // Possessive quantifiers need no stack.
    private static final Pattern TOKEN = Pattern.compile(
            "(?:[\\s\\uFEFF]++|//[^\\n]*+|/\\*(?:[^*]++|\\*(?!/))*+\\*/)*+"
                    + "(\\.?\\d(?:[eE][+-]|[\\w.])*+|\\w++|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]++|\\\\.)*+'|.|\\z)",
            Pattern.DOTALL);

    private final String text;
    private final Matcher matcher;

    /** The next token, which is empty at the end of the file. */
    private String token = "";

    ProtobufTokens(String text) {
        this.text = text;
        this.matcher = TOKEN.matcher(text);
        advance();
    }

    private String advance() {
        String current = token;
        matcher.find();
        token = matcher.group(1);
        if (token.equals("\"") || token.equals("'") || text.startsWith("/*", matcher.start(1))) {
            throw error("A string or comment is not closed");
        }
        // protobuf-java needs quadratic time to parse a number.
        if (token.length() > Json.MAX_DIGITS && !isAtString()) {
            throw error("A name or number is too long");
        }
        return current;
    }

    boolean isAt(String expected) {
        return token.equals(expected);
    }

    boolean isAtString() {
        return token.startsWith("\"") || token.startsWith("'");
    }

    boolean isAtNumber() {
        return isAt("-") || (!token.isEmpty() && Character.isDigit(token.charAt(0)));
    }

    boolean accept(String expected) {
        boolean isFound = isAt(expected);
        if (isFound) {
            advance();
        }
        return isFound;
    }

    void expect(String expected) {
        if (!accept(expected)) {
            throw unexpected("'" + expected + "'");
        }
    }

    String identifier() {
        if (token.isEmpty() || !(Character.isLetter(token.charAt(0)) || token.charAt(0) == '_')) {
            throw unexpected("a name");
        }
        return advance();
    }

    /** Reads a name that may have dots, also at its start. */
    String name() {
        StringBuilder name = new StringBuilder(accept(".") ? "." : "").append(identifier());
        while (accept(".")) {
            name.append('.').append(identifier());
        }
        return name.toString();
    }

    int integer() {
        String sign = accept("-") ? "-" : "";
        try {
            int value = Integer.decode(sign + token);
            advance();
            return value;
        } catch (NumberFormatException e) {
            throw unexpected("an integer of 32 bits");
        }
    }

    /** Reads a floating-point number, which may be written as an octal or hexadecimal integer. */
    String floating() {
        String value = value(0);
        return value.matches("-?0([0-7]{1,20}|[xX]\\p{XDigit}{1,15})")
                ? Long.decode(value).toString()
                : value;
    }

    ByteString bytes() {
        if (!isAtString()) {
            throw unexpected("a string");
        }
        ByteString bytes = ByteString.EMPTY;
        while (isAtString()) {
            try {
                bytes = bytes.concat(TextFormat.unescapeBytes(token.substring(1, token.length() - 1)));
            } catch (TextFormat.InvalidEscapeSequenceException e) {
                throw error("A string has an invalid escape sequence");
            }
            advance();
        }
        return bytes;
    }

    String string() {
        return bytes().toStringUtf8();
    }

    /** Reads the value of an option and returns it in Protobuf's text format, as a field at the given depth. */
    String value(int outerDepth) {
        StringBuilder value = new StringBuilder();
        int depth = outerDepth;
        boolean isSign;
        do {
            depth += isAt("{") || isAt("<") ? 1 : isAt("}") || isAt(">") ? -1 : 0;
            SchemaType.requireAtMost(MAX_OPTION_DEPTH, depth, "levels in an option");
            // The text format would take # for a comment.
            if (isAt("") || isAt("#") || depth < outerDepth) {
                throw unexpected("a value");
            }
            isSign = isAt("-") || isAt("+");
            value.append(advance()).append(isSign ? "" : " ");
        } while (depth > outerDepth || isSign || isAtString());
        return value.toString().strip();
    }

    InvalidSchemaException unexpected(String expected) {
        return error(
                "Expected " + expected + ", but found " + (isAt("") ? "the end" : "'" + Json.shorten(token) + "'"));
    }

    InvalidSchemaException error(String problem) {
        long line =
                1 + text.chars().limit(matcher.start(1)).filter(c -> c == '\n').count();
        return new InvalidSchemaException(problem + " (line " + line + ").");
    }
}
