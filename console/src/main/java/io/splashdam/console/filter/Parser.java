package io.splashdam.console.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.console.filter.Comparison.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Converts the text of a filter to a condition on a {@link MessageView}.
 *
 * <pre>
 * any   = all {"or" all}
 * all   = term {"and" term}
 * term  = "not" term | "(" any ")" | field operator literal | text
 * field = ("key" | "value") {"." name | "[" index "]"} | "header." name | "partition" | "offset"
 * </pre>
 */
final class Parser {
    private static final int MAX_DEPTH = 20;

    private static final Pattern OR = Pattern.compile("(?i)or(?![^\\s(])");
    private static final Pattern AND = Pattern.compile("(?i)and(?![^\\s(])");
    private static final Pattern NOT = Pattern.compile("(?i)not(?![^\\s(])");
    private static final Pattern OPEN = Pattern.compile("\\(");
    private static final Pattern CLOSE = Pattern.compile("\\)");
    private static final Pattern DOT = Pattern.compile("\\.");
    private static final Pattern INDEX = Pattern.compile("\\[\\d{1,9}]");
    private static final Pattern OPERATOR = Pattern.compile("(?i)(?:[!<>=]=|[<>=]|contains\\b)");
    private static final Pattern FIELD =
            Pattern.compile("header\\.|(?:key|value)(?![^\\s.\\[!<>=])|(?:partition|offset)(?![^\\s!<>=])");
    private static final Pattern UNKNOWN_FIELD = Pattern.compile("[^\\s()!<>=]*(?:\\s*!?[<>=]|\\s+contains\\s)");
    private static final Pattern NAME = Pattern.compile("[^\\s().\\[!<>=]+");
    private static final Pattern HEADER_NAME = Pattern.compile("[^\\s()!<>=]+");
    private static final Pattern LITERAL = Pattern.compile("[^\\s()<>=~][^\\s()]*");
    private static final Pattern INTEGER = Pattern.compile("\\d+(?![^\\s)])");
    private static final Pattern WORDS =
            Pattern.compile("(?i)[^()<>=]+?(?=\\s+(?:and|or)(?![^\\s(])|\\s*(?:[()<>=]|$))");

    private final Tokens tokens;
    private final MessageView message;
    private final Unescaper unescaper;

    Parser(String text, MessageView message, Unescaper unescaper) {
        this.tokens = new Tokens(text);
        this.message = message;
        this.unescaper = unescaper;
    }

    BooleanSupplier filter() {
        BooleanSupplier condition = tokens.hasMore() ? any(0) : () -> true;
        if (tokens.hasMore()) {
            throw tokens.error("'and', 'or' or the end; put text with spaces or symbols in quotes");
        }
        return condition;
    }

    /** Parses a text that consists of the steps of a path. */
    JsonPath path() {
        List<JsonPath.Step> steps = steps();
        if (tokens.hasMore()) {
            throw tokens.error("a column such as customer.name");
        }
        return new JsonPath(steps, message::onScan);
    }

    private BooleanSupplier any(int depth) {
        BooleanSupplier left = all(depth);
        if (tokens.take(OR) == null) {
            return left;
        }
        BooleanSupplier right = any(depth);
        return () -> left.getAsBoolean() || right.getAsBoolean();
    }

    private BooleanSupplier all(int depth) {
        BooleanSupplier left = term(depth);
        if (tokens.take(AND) == null) {
            return left;
        }
        BooleanSupplier right = all(depth);
        return () -> left.getAsBoolean() && right.getAsBoolean();
    }

    private BooleanSupplier term(int depth) {
        if (depth > MAX_DEPTH) {
            throw tokens.error("at most " + MAX_DEPTH + " levels of nesting");
        }
        if (tokens.take(NOT) != null) {
            return not(term(depth + 1));
        }
        if (tokens.take(OPEN) != null) {
            BooleanSupplier inner = any(depth + 1);
            tokens.require(CLOSE, "'and', 'or' or a closing parenthesis");
            return inner;
        }
        String field = tokens.take(FIELD);
        return field == null ? text() : comparison(field);
    }

    private BooleanSupplier text() {
        String text = tokens.takeQuoted();
        if (text == null) {
            if (tokens.isAt(UNKNOWN_FIELD)) {
                throw tokens.error(
                        "key, value, value.FIELD, header.NAME, partition or offset; put other text in quotes");
            }
            text = tokens.require(WORDS, "a condition such as value.city = Riga");
        }
        var contains = new Comparison(Operator.CONTAINS, text, true, unescaper);
        return () -> message.key.matches(contains)
                || message.value.matches(contains)
                || message.hasHeader(null, contains)
                || message.matchesWindowedKey(contains);
    }

    private BooleanSupplier comparison(String field) {
        boolean isPart = field.equals("key") || field.equals("value");
        byte[] header = field.equals("header.") ? name(HEADER_NAME).getBytes(UTF_8) : null;
        List<JsonPath.Step> steps = isPart ? steps() : List.of();
        String symbol =
                tokens.require(OPERATOR, "=, !=, <, <=, >, >= or contains; to search for text, put it in quotes");
        Comparison comparison = isPart || header != null
                ? literal(operator(symbol))
                : new Comparison(operator(symbol), tokens.require(INTEGER, "a whole number"), false, unescaper);
        BooleanSupplier condition = switch (field) {
            case "key" -> key(steps, comparison);
            case "value" -> part(() -> message.value, steps, comparison);
            case "partition" -> () -> comparison.acceptsNumber(message.partition);
            case "offset" -> () -> comparison.acceptsNumber(message.offset);
            default -> () -> message.hasHeader(header, comparison);
        };
        return symbol.equals("!=") ? not(condition) : condition;
    }

    private Comparison literal(Operator operator) {
        String quoted = tokens.takeQuoted();
        String text = quoted != null ? quoted : tokens.require(LITERAL, "a number, a word or text in quotes");
        return new Comparison(operator, text, quoted != null, unescaper);
    }

    /** A windowed key is compared without its window. Its whole bytes still match, because the window is only a guess. */
    private BooleanSupplier key(List<JsonPath.Step> steps, Comparison comparison) {
        BooleanSupplier plain = part(message::plainKey, steps, comparison);
        if (!steps.isEmpty() || comparison.isOrdering()) {
            return plain;
        }
        BooleanSupplier decoded = part(() -> message.key, List.of(JsonPath.Step.field("key")), comparison);
        return () -> message.key.matches(comparison)
                || (message.hasWindow() && plain.getAsBoolean())
                || message.matchesWindowedKey(comparison)
                || (message.hasDecodedWindow() && decoded.getAsBoolean());
    }

    private BooleanSupplier part(Supplier<MessageView.Part> part, List<JsonPath.Step> steps, Comparison comparison) {
        if (steps.isEmpty()) {
            return () -> part.get().matches(comparison);
        }
        var path = new JsonPath(steps, message::onScan);
        BytesPredicate accepted = comparison::acceptsJson;
        return () -> part.get().hasField(path, accepted)
                || (comparison.acceptsNull() && !part.get().hasField(path, (bytes, from, to) -> true));
    }

    private List<JsonPath.Step> steps() {
        List<JsonPath.Step> steps = new ArrayList<>();
        while (true) {
            String index = tokens.takeAdjacent(INDEX);
            if (index != null) {
                steps.add(new JsonPath.Step(null, Integer.parseInt(index, 1, index.length() - 1, 10)));
            } else if (tokens.takeAdjacent(DOT) != null) {
                steps.add(JsonPath.Step.field(name(NAME)));
            } else {
                return steps;
            }
        }
    }

    private String name(Pattern unquoted) {
        String quoted = tokens.takeQuoted();
        return quoted != null ? quoted : tokens.require(unquoted, "a name");
    }

    private static Operator operator(String symbol) {
        return switch (symbol) {
            case "=", "==", "!=" -> Operator.EQUAL;
            case "<" -> Operator.LESS;
            case "<=" -> Operator.AT_MOST;
            case ">" -> Operator.GREATER;
            case ">=" -> Operator.AT_LEAST;
            default -> Operator.CONTAINS;
        };
    }

    private static BooleanSupplier not(BooleanSupplier condition) {
        return () -> !condition.getAsBoolean();
    }
}
