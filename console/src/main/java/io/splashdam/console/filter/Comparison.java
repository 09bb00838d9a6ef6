package io.splashdam.console.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/** Compares the parts of records with one literal. */
final class Comparison {
    /** Text is also found in JSON that is embedded in strings of JSON, up to this depth. */
    private static final int MAX_ESCAPE_LEVELS = 3;

    private static final int MAX_NUMBER_CHARS = 32;

    enum Operator {
        EQUAL,
        LESS,
        AT_MOST,
        GREATER,
        AT_LEAST,
        CONTAINS;

        boolean accepts(int order) {
            return switch (this) {
                case EQUAL, CONTAINS -> order == 0;
                case LESS -> order < 0;
                case AT_MOST -> order <= 0;
                case GREATER -> order > 0;
                case AT_LEAST -> order >= 0;
            };
        }
    }

    private final Operator operator;
    private final Unescaper unescaper;
    private final BytesPredicate text;
    private final BytesPredicate hex;
    private final boolean acceptsNull;
    private final boolean isInteger;
    private final boolean mayNameWindow;
    private final StringBuilder number = new StringBuilder();
    private final byte[] digits = new byte[MAX_NUMBER_CHARS];

    /** A literal in quotes is always text. */
    Comparison(Operator operator, String literal, boolean isQuoted, Unescaper unescaper) {
        this.operator = operator;
        this.unescaper = unescaper;
        acceptsNull = operator == Operator.EQUAL && !isQuoted && literal.equals("null");
        isInteger = literal.matches("-?\\d+");
        mayNameWindow = literal.contains("@");
        byte[] binary = Format.HEX.parse(literal);
        if (operator == Operator.CONTAINS) {
            text = orEscaped(Substring.ignoringCase(literal), MAX_ESCAPE_LEVELS);
            hex = binary == null ? text : Substring.of(binary);
        } else {
            text = isQuoted ? byBytes(literal.getBytes(UTF_8)) : byNumberOrBytes(literal.getBytes(UTF_8));
            hex = binary == null ? text : byBytes(binary);
        }
    }

    private BytesPredicate orEscaped(Substring substring, int levels) {
        BytesPredicate inner = levels == 1 ? substring : orEscaped(substring, levels - 1);
        return (bytes, from, to) -> substring.test(bytes, from, to)
                || (Unescaper.hasEscapes(bytes, from, to) && unescaper.test(bytes, from, to, inner));
    }

    private BytesPredicate byBytes(byte[] literal) {
        return (bytes, from, to) ->
                operator.accepts(Arrays.compareUnsigned(bytes, from, to, literal, 0, literal.length));
    }

    private BytesPredicate byNumberOrBytes(byte[] literal) {
        Decimal wanted = new Decimal();
        Decimal found = new Decimal();
        return wanted.wrap(literal, 0, literal.length)
                ? (bytes, from, to) -> found.wrap(bytes, from, to) && operator.accepts(found.compare(wanted))
                : byBytes(literal);
    }

    boolean acceptsNull() {
        return acceptsNull;
    }

    /** Returns true if the literal may be a key with its window, such as {@code Oslo@2026-03-02T00:00:00Z}. */
    boolean mayNameWindow() {
        return mayNameWindow;
    }

    boolean acceptsNumber(long value) {
        number.setLength(0);
        return acceptsDigits(number.append(value));
    }

    /** Tests one valid JSON value. */
    boolean acceptsJson(byte[] bytes, int from, int to) {
        return switch (bytes[from]) {
            case '"' -> !acceptsNull && unescaper.test(bytes, from + 1, to - 1, text);
            case 'n' -> acceptsNull;
            case '{', '[' -> !isOrdering() && text.test(bytes, from, to);
            default -> text.test(bytes, from, to);
        };
    }

    /** Tests a whole key, value or header as it is displayed, and as what a wrong guess may have hidden. The size of null is -1. */
    boolean accepts(Format format, byte[] bytes, int from, int size) {
        int to = from + size;
        if (size < 0) {
            return acceptsNull;
        }
        if (format == Format.HEX) {
            return hex.test(bytes, from, to);
        }
        Format binary = format.numberFormat(bytes, from, to);
        if (binary != null) {
            return acceptsBinary(binary, bytes, from, to)
                    || (operator == Operator.CONTAINS && text.test(bytes, from, to))
                    || (operator == Operator.EQUAL && format == Format.AUTO && hex.test(bytes, from, to));
        }
        // A large integer cannot be told from other bytes, and may even look like text.
        if (isInteger
                && format == Format.AUTO
                && (size == Integer.BYTES || size == Long.BYTES)
                && (operator == Operator.EQUAL || !Format.isText(bytes, from, to))
                && acceptsBinary(Format.LONG, bytes, from, to)) {
            return true;
        }
        boolean isString = size > 1 && bytes[from] == '"' && bytes[to - 1] == '"' && JsonPath.isJson(bytes, from, to);
        if (isOrdering()) {
            return isString ? acceptsJson(bytes, from, to) : text.test(bytes, from, to);
        }
        return text.test(bytes, from, to)
                || (isString && acceptsJson(bytes, from, to))
                || (hex != text
                        && format != Format.TEXT
                        && hex.test(bytes, from, to)
                        && !Format.isText(bytes, from, to));
    }

    private boolean acceptsBinary(Format format, byte[] bytes, int from, int to) {
        number.setLength(0);
        return acceptsDigits(format.appendNumber(bytes, from, to, number));
    }

    boolean isOrdering() {
        return operator != Operator.EQUAL && operator != Operator.CONTAINS;
    }

    private boolean acceptsDigits(StringBuilder printed) {
        for (int i = 0; i < printed.length(); i++) {
            digits[i] = (byte) printed.charAt(i);
        }
        return text.test(digits, 0, printed.length());
    }
}
