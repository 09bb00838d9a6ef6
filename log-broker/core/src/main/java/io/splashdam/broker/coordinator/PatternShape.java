package io.splashdam.broker.coordinator;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Measures an RE2 expression in one pass, before it is compiled. The compiler of re2j recurses, copies what is
 * repeated, and cannot be interrupted. The results for a malformed expression have no meaning.
 */
final class PatternShape {
    private static final int MAX_CHARS = 10_000;
    private static final int MAX_DEPTH = 50;
    private static final int MAX_SIZE = 16_000;

    /** A class such as {@code \pL} has more than a thousand numbers, which are copied and sorted. */
    private static final int MAX_UNICODE_CLASSES = 32;

    /** For the limit, operators count more than characters, because the matcher recurses for each. */
    private static final int WEIGHT_OF_OPERATORS = 8;

    private static final Pattern FLAGS = Pattern.compile("\\(\\?([a-zA-Z-]*)([:)])");
    private static final Pattern COUNTS = Pattern.compile("\\{(\\d{1,9})(,(\\d{1,9})?)?}");
    private static final Pattern NAMED_CLASS = Pattern.compile("\\[:\\^?[a-z]+:]");

    /** The tokens that are certain to match exactly one character. */
    private static final Pattern ONE_CHARACTER = Pattern.compile("(?s)\\[.*|\\\\[\\p{Punct}dDsSwW]|\\p{ASCII}");

    private final PatternPositions positions = new PatternPositions();
    private final String regex;
    private final int operatorSize;

    /** The value of {@link #size} at each open bracket. */
    private final Deque<Long> groupStarts = new ArrayDeque<>();

    private int position;
    private long size;

    /** The size of what a count at {@link #position} would repeat. */
    private long operandSize;

    private int unicodeClasses;
    private boolean ignoresCase;
    private boolean hasCodePoint;

    private PatternShape(String regex, int operatorSize) {
        this.regex = regex;
        this.operatorSize = operatorSize;
        while (position < regex.length() && exceededLimit() == null) {
            readToken();
        }
    }

    /** Returns an upper bound of the number of instructions of the compiled expression. */
    static long sizeOf(String regex) {
        return new PatternShape(regex, 2).size;
    }

    /** Returns an upper bound of the steps of matching against {@code names} names with {@code chars} characters. */
    static long stepsOf(String regex, long names, long chars) {
        var shape = new PatternShape(regex, 2);
        PatternPositions.Bounded bounded = shape.positions.bounded();
        // The matcher reads each name to its end, and searches it for the prefix, which is much faster than a step.
        long stepsPerChar = shape.size - bounded.size() + 2 + shape.positions.prefixLength() / 16;
        return Math.min(shape.size * chars, bounded.runs() * names + stepsPerChar * chars);
    }

    /** Returns why the expression must not be compiled, or null. */
    static @Nullable String flawOf(String regex) {
        return new PatternShape(regex, WEIGHT_OF_OPERATORS).flaw();
    }

    private @Nullable String flaw() {
        if (ignoresCase && (hasCodePoint || unicodeClasses > 0 || regex.chars().anyMatch(each -> each > 127))) {
            // For some characters, such as U+1C80, re2j searches for the other cases forever.
            return "it ignores case, which is supported only for ASCII characters";
        }
        // Whether this ends a range or begins a named class depends on what precedes it.
        return regex.contains("-[:") ? "it contains -[: which is ambiguous; write \\- or \\[" : exceededLimit();
    }

    private @Nullable String exceededLimit() {
        if (regex.length() > MAX_CHARS) {
            return "it is longer than " + MAX_CHARS + " characters";
        } else if (groupStarts.size() > MAX_DEPTH) {
            return "its brackets are nested more than " + MAX_DEPTH + " deep";
        } else if (unicodeClasses > MAX_UNICODE_CLASSES) {
            return "it has more than " + MAX_UNICODE_CLASSES + " Unicode classes";
        }
        return size > MAX_SIZE ? "it is too large when its repetitions are written out" : null;
    }

    private void readToken() {
        char next = regex.charAt(position);
        Matcher counts = next == '{' ? skip(COUNTS) : null;
        if (counts != null) {
            repeat(Long.parseLong(counts.group(counts.group(3) == null ? 1 : 3)), counts.group(2) != null);
            positions.repeatOperand();
        } else if (next == '(') {
            openGroup();
        } else if (regex.startsWith("\\Q", position)) {
            readQuotation();
        } else if (next == ')' && !groupStarts.isEmpty()) {
            position++;
            size += 2 * operatorSize;
            operandSize = size - groupStarts.pop();
            positions.closeGroup();
        } else if ("|?*+".indexOf(next) >= 0) {
            position++;
            repeat(1, true);
            if (next == '|') {
                positions.beginAlternative(operatorSize);
            } else {
                positions.repeatOperand();
            }
        } else {
            readOperand(next);
        }
    }

    private void readOperand(char first) {
        int start = position;
        if (first == '[') {
            skipClass();
        } else {
            skipCharacter();
        }
        size++;
        operandSize = 1;
        if (ONE_CHARACTER
                .matcher(regex)
                .region(start, Math.min(position, regex.length()))
                .matches()) {
            positions.advance(first == '^' || first == '$' ? 0 : 1);
        } else {
            positions.advanceAnywhere();
        }
    }

    private void repeat(long count, boolean isOptional) {
        long repeatedSize = Math.max(1, count) * (operandSize + (isOptional ? operatorSize : 0));
        size += repeatedSize - operandSize;
        operandSize = repeatedSize;
    }

    private void openGroup() {
        Matcher flags = skip(FLAGS);
        if (flags == null) {
            position++;
        } else {
            ignoresCase |= flags.group(1).contains("i");
        }
        // Flags alone are not an operand: a count after them repeats what precedes them.
        if (flags == null || flags.group(2).equals(":")) {
            groupStarts.push(size);
            positions.openGroup();
        }
    }

    private void readQuotation() {
        int end = regex.indexOf("\\E", position + 2);
        int chars = (end < 0 ? regex.length() : end) - position - 2;
        regex.substring(position + 2, position + 2 + chars).codePoints().forEach(each -> positions.advance(1));
        position += chars + 4;
        size += chars;
        operandSize = chars > 0 ? 1 : operandSize;
    }

    private void skipClass() {
        position += regex.startsWith("[^", position) ? 2 : 1;
        // A closing bracket at the first position is a member of the class.
        for (boolean isFirst = true;
                position < regex.length() && (isFirst || regex.charAt(position) != ']');
                isFirst = false) {
            if (skip(NAMED_CLASS) == null) {
                skipCharacter();
            }
        }
        position++;
    }

    private void skipCharacter() {
        boolean isUnicodeClass = regex.startsWith("\\p", position) || regex.startsWith("\\P", position);
        unicodeClasses += isUnicodeClass ? 1 : 0;
        if (regex.startsWith("\\x{", position)) {
            hasCodePoint = true;
            position = Math.max(position + 2, regex.indexOf('}', position)) + 1;
        } else {
            position += regex.charAt(position) == '\\' ? 2 : 1;
        }
    }

    /** Skips a token if it follows. Returns its match, or null. */
    private @Nullable Matcher skip(Pattern token) {
        Matcher matcher = token.matcher(regex).region(position, regex.length());
        if (!matcher.lookingAt()) {
            return null;
        }
        position = matcher.end();
        return matcher;
    }
}
