package io.splashdam.streams.serde;

import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.JsonTokenId;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.io.NumberInput;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.jdk.NumberDeserializers;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.MismatchedInputException;

/**
 * Extends Jackson's deserializers of booleans and numbers. They accept what databases and pandas export, such as {@code t},
 * {@code 5.0} and {@code inf}, and refuse the numbers that Jackson would change. Thread-safe.
 */
// A mapper's deserializers are never serialized.
@SuppressWarnings("serial")
final class ExactScalars {
    /** The attribute of the readers that refuse a {@link #GROUPED} text for all numbers, and not only for integers. */
    static final Object UNKNOWN_LOCALE = new Object();

    /** Matches 12.000, which is 12 in English and 12,000 in German. */
    private static final Pattern GROUPED = Pattern.compile("[+-]?[1-9]\\d{0,2}\\.\\d{3}");

    private static final int MAX_SHOWN_CHARACTERS = 100;

    /** Jackson's limit, because parsing a longer number takes too long. */
    private static final int MAX_NUMBER_CHARACTERS = 1_000;

    /** From this number on, a double cannot hold every integer. */
    private static final long DOUBLE_LIMIT = 1L << 53;

    private static final long FLOAT_LIMIT = 1L << 24;

    private static final String LOCALE_ADVICE =
            "for a CSV file, set csv.locale and csv.locale.columns (in Java: withLocale)";

    private static final Map<Class<?>, Function<BigDecimal, Object>> INTEGERS = Map.of(
            Byte.class, BigDecimal::byteValueExact,
            Short.class, BigDecimal::shortValueExact,
            Integer.class, BigDecimal::intValueExact,
            Long.class, BigDecimal::longValueExact,
            BigInteger.class, BigDecimal::toBigIntegerExact);

    private ExactScalars() {}

    /** Returns the deserializer unchanged, unless it is one of Jackson's own for a boolean or a number. */
    static ValueDeserializer<?> extend(ValueDeserializer<?> plain) {
        if (plain.getClass().getEnclosingClass() != NumberDeserializers.class) {
            return plain;
        }
        Class<?> type = MethodType.methodType(plain.handledType()).wrap().returnType();
        Function<BigDecimal, Object> toInteger = INTEGERS.get(type);
        if (toInteger != null) {
            return new Integers(plain, toInteger, type == Byte.class);
        }
        if (type == Double.class || type == Float.class) {
            return new Floats(plain, type == Float.class);
        }
        if (type == BigDecimal.class || type == Number.class) {
            return new Decimals(plain);
        }
        return type == Boolean.class ? new Booleans(plain) : plain;
    }

    /** Returns the exception for a value. The reason follows the value in a sentence. */
    static DatabindException refusal(DeserializationContext context, Class<?> type, String text, String reason) {
        return MismatchedInputException.from(context.getParser(), type, quoted(text) + " " + reason);
    }

    private static String quoted(String text) {
        String shown = text.length() > MAX_SHOWN_CHARACTERS ? text.substring(0, MAX_SHOWN_CHARACTERS) + "…" : text;
        return '"' + shown + '"';
    }

    /** Returns a short message for a text in the place of a number, and Jackson's message for other failures. */
    static String describe(JacksonException failure) {
        if (failure instanceof InvalidFormatException invalid
                && invalid.getValue() instanceof String text
                && invalid.getTargetType() != null
                && Number.class.isAssignableFrom(
                        MethodType.methodType(invalid.getTargetType()).wrap().returnType())) {
            if (!text.matches("[+-]?\\d+")) {
                boolean mayHaveLocale = text.chars().anyMatch(Character::isDigit)
                        && text.chars().noneMatch(Character::isLetter);
                return quoted(text) + " is not a valid "
                        + invalid.getTargetType().getSimpleName() + (mayHaveLocale ? "; " + LOCALE_ADVICE : "");
            }
        }
        return failure.getOriginalMessage();
    }

    private static boolean isTextOrNumber(JsonParser in) {
        JsonToken token = in.currentToken();
        return token == JsonToken.VALUE_STRING || (token != null && token.isNumeric());
    }

    private static boolean isGrouped(JsonParser in) {
        return in.hasToken(JsonToken.VALUE_STRING)
                && GROUPED.matcher(in.getString().trim()).matches();
    }

    private static void expectOneMeaning(JsonParser in, DeserializationContext context, Class<?> type) {
        if (in.hasToken(JsonToken.VALUE_STRING) && context.getAttribute(UNKNOWN_LOCALE) != null && isGrouped(in)) {
            throw refusal(
                    context,
                    type,
                    in.getString(),
                    "has two meanings in a file with semicolons; name its column in csv.locale.columns, with csv.locale=de"
                            + " if the point separates thousands, or csv.locale=en if it is a decimal point (in Java: withLocale)");
        }
    }

    private abstract static class Scalars extends DelegatingDeserializer {
        Scalars(ValueDeserializer<?> plain) {
            super(plain);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> plain) {
            return extend(plain);
        }

        /** Jackson would pass 0 to a constructor for a missing primitive, even if it refuses null. */
        @Override
        public @Nullable Object getAbsentValue(DeserializationContext context) {
            return getNullValue(context);
        }
    }

    private static final class Decimals extends Scalars {
        Decimals(ValueDeserializer<?> plain) {
            super(plain);
        }

        @Override
        public @Nullable Object deserialize(JsonParser in, DeserializationContext context) {
            expectOneMeaning(in, context, handledType());
            return _delegatee.deserialize(in, context);
        }
    }

    private static final class Booleans extends Scalars {
        Booleans(ValueDeserializer<?> plain) {
            super(plain);
        }

        @Override
        public @Nullable Object deserialize(JsonParser in, DeserializationContext context) {
            if (!isTextOrNumber(in)) {
                return _delegatee.deserialize(in, context);
            }
            return switch (in.getString().trim().toLowerCase(Locale.ROOT)) {
                case "true", "t", "yes", "y", "1", "1.0" -> true;
                case "false", "f", "no", "n", "0", "0.0" -> false;
                case "", "null" -> _delegatee.deserialize(in, context);
                default ->
                    throw refusal(
                            context,
                            handledType(),
                            in.getString(),
                            "is not a boolean; expected true, t, yes, y or 1, or false, f, no, n or 0");
            };
        }
    }

    private static final class Integers extends Scalars {
        private static final BigDecimal LIMIT = BigDecimal.valueOf(DOUBLE_LIMIT);

        private final Function<BigDecimal, Object> convert;

        /** Jackson reads 200 as the byte -56. */
        private final boolean isByte;

        Integers(ValueDeserializer<?> plain, Function<BigDecimal, Object> convert, boolean isByte) {
            super(plain);
            this.convert = convert;
            this.isByte = isByte;
        }

        @Override
        public @Nullable Object deserialize(JsonParser in, DeserializationContext context) {
            BigDecimal number = needsCheck(in, context) ? parse(in.getString().trim()) : null;
            if (number == null) {
                return _delegatee.deserialize(in, context);
            }
            expectOneMeaning(in, context, handledType());
            if (isGrouped(in)) {
                throw refusal(
                        context,
                        handledType(),
                        in.getString(),
                        "may have a decimal point or a separator of thousands; " + LOCALE_ADVICE
                                + ", or declare a BigDecimal if it is a decimal point");
            }
            if (number.abs().compareTo(LIMIT) >= 0) {
                throw refusal(
                        context,
                        handledType(),
                        in.getString(),
                        "is so large that it may have been rounded; export the column as integers (Int64 in pandas),"
                                + " or declare a BigDecimal");
            }
            if (number.stripTrailingZeros().scale() > 0) {
                throw refusal(
                        context, handledType(), in.getString(), "has a fraction; declare a BigDecimal or a double");
            }
            try {
                return convert.apply(number);
            } catch (ArithmeticException e) {
                throw refusal(
                        context,
                        handledType(),
                        in.getString(),
                        "is outside the range of " + handledType().getSimpleName() + "; declare a long");
            }
        }

        private boolean needsCheck(JsonParser in, DeserializationContext context) {
            return switch (in.currentTokenId()) {
                case JsonTokenId.ID_NUMBER_INT -> isByte;
                case JsonTokenId.ID_NUMBER_FLOAT -> !context.isEnabled(DeserializationFeature.ACCEPT_FLOAT_AS_INT);
                case JsonTokenId.ID_STRING -> isByte || hasPointOrExponent(in.getString());
                default -> false;
            };
        }

        /** Returns null for a text that is no number, which Jackson then reads as null or refuses. */
        private static @Nullable BigDecimal parse(String text) {
            try {
                return text.isEmpty() || text.length() > MAX_NUMBER_CHARACTERS ? null : new BigDecimal(text);
            } catch (NumberFormatException e) {
                return null;
            }
        }
    }

    private static boolean hasPointOrExponent(String text) {
        return text.indexOf('.') >= 0 || text.indexOf('e') >= 0 || text.indexOf('E') >= 0;
    }

    /** A fraction becomes the nearest value, as everywhere. An integer must keep its digits. */
    private static final class Floats extends Scalars {
        /** SQLite writes infinity as 1e999 or 9.0e+999. */
        private static final Pattern INFINITY = Pattern.compile("[+-]?([19](\\.0)?e\\+?999|Infinity)");

        private static final Pattern INTEGER = Pattern.compile("[+-]?\\d+");

        private final boolean isFloat;

        Floats(ValueDeserializer<?> plain, boolean isFloat) {
            super(plain);
            this.isFloat = isFloat;
        }

        @Override
        public @Nullable Object deserialize(JsonParser in, DeserializationContext context) {
            expectOneMeaning(in, context, handledType());
            Double named = in.hasToken(JsonToken.VALUE_STRING) ? named(in.getString()) : null;
            if (named != null) {
                return isFloat ? (Object) named.floatValue() : named;
            }
            Object read = isFloat && in.hasToken(JsonToken.VALUE_NUMBER_FLOAT)
                    ? parseFloat(in)
                    : _delegatee.deserialize(in, context);
            if (read instanceof Number number && isTextOrNumber(in) && isChanged(number.doubleValue(), in)) {
                throw refusal(
                        context, handledType(), in.getString(), "would become " + read + "; declare a BigDecimal");
            }
            return read;
        }

        /** Jackson rounds a number that it has buffered twice, first to a double. */
        private static Object parseFloat(JsonParser in) {
            return NumberInput.parseFloat(in.getString(), in.isEnabled(StreamReadFeature.USE_FAST_DOUBLE_PARSER));
        }

        private static @Nullable Double named(String text) {
            if (text.isEmpty() || Character.isDigit(text.charAt(text.length() - 1))) {
                return null;
            }
            return switch (text.trim().toLowerCase(Locale.ROOT)) {
                case "inf", "+inf", "infinity", "+infinity" -> Double.POSITIVE_INFINITY;
                case "-inf", "-infinity" -> Double.NEGATIVE_INFINITY;
                case "nan", "-nan" -> Double.NaN;
                default -> null;
            };
        }

        private boolean isChanged(double read, JsonParser in) {
            if (read == 0) {
                return !isZero(in.getString());
            }
            if (Math.abs(read) < (isFloat ? FLOAT_LIMIT : DOUBLE_LIMIT)) {
                return false;
            }
            String text = in.getString().trim();
            if (Double.isInfinite(read)) {
                return !INFINITY.matcher(text).matches();
            }
            if (!INTEGER.matcher(text).matches()) {
                return false;
            }
            // JavaScript writes large doubles as integers that end with zeros.
            BigDecimal exact = new BigDecimal(text).stripTrailingZeros();
            return new BigDecimal(read)
                            .round(new MathContext(exact.precision()))
                            .compareTo(exact)
                    != 0;
        }

        private static boolean isZero(String text) {
            for (int i = 0; i < text.length() && Character.toLowerCase(text.charAt(i)) != 'e'; i++) {
                if (text.charAt(i) >= '1' && text.charAt(i) <= '9') {
                    return false;
                }
            }
            return true;
        }
    }
}
