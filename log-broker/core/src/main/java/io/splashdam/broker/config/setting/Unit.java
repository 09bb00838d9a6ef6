package io.splashdam.broker.config.setting;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The unit of a numeric setting. In addition to plain numbers, sizes and durations can be given with a unit: {@code
 * 64mb}, {@code 1.5gb}, {@code 30s}, {@code 7d}. Sizes are powers of 1024. The result must be a whole number in the
 * unit of the setting: {@code 36h} is not valid for days.
 */
public enum Unit {
    NONE("a whole number", "", Map.of(), BigDecimal.ONE),
    BYTES("a whole number of bytes", "67108864 or 64mb", Scales.SIZES, BigDecimal.ONE),
    MS("a whole number of ms", "30000 or 30s", Scales.TIMES, Scales.MS),
    MINUTES("a whole number of minutes", "90 or 90min", Scales.TIMES, Scales.MINUTE),
    HOURS("a whole number of hours", "168 or 7d", Scales.TIMES, Scales.HOUR);

    /** A number without a unit, as Kafka accepts it. It must be whole. */
    private static final Pattern PLAIN = Pattern.compile("[+-]?[0-9]+");

    private final String phrase;
    private final String example;
    private final Map<String, BigDecimal> scales;
    private final BigDecimal own;

    Unit(String phrase, String example, Map<String, BigDecimal> scales, BigDecimal own) {
        this.phrase = phrase;
        this.example = example;
        this.scales = scales;
        this.own = own;
    }

    /** Returns a description for messages, such as "a whole number of bytes". */
    String phrase() {
        return phrase;
    }

    /** Returns an example for messages, or an empty string if only plain numbers are valid. */
    String example() {
        return example;
    }

    /** Returns the value in this unit, or null if the text is invalid. */
    @Nullable
    public Long parse(String text) {
        int end = text.length();
        while (end > 0 && Character.isLetter(text.charAt(end - 1))) {
            end--;
        }
        if (end == text.length()) {
            return PLAIN.matcher(text).matches() ? scaled(text, own) : null;
        }
        BigDecimal scale = scales.get(text.substring(end).toLowerCase(Locale.ROOT));
        return scale == null ? null : scaled(text.substring(0, end).strip(), scale);
    }

    private @Nullable Long scaled(String digits, BigDecimal scale) {
        if (digits.length() > 40 || digits.indexOf('e') >= 0 || digits.indexOf('E') >= 0) {
            // An exponent could result in a number of any length.
            return null;
        }
        try {
            return new BigDecimal(digits).multiply(scale).divide(own).longValueExact();
        } catch (ArithmeticException | NumberFormatException e) {
            return null;
        }
    }

    /** Returns the number of milliseconds per unit. */
    public long ms() {
        return own.longValueExact();
    }

    /** The constants are in a separate class, because the constructors of an enum cannot access its static fields. */
    private static final class Scales {
        static final BigDecimal MS = BigDecimal.ONE;
        static final BigDecimal SECOND = new BigDecimal(1_000);
        static final BigDecimal MINUTE = new BigDecimal(60_000);
        static final BigDecimal HOUR = new BigDecimal(3_600_000);
        static final BigDecimal DAY = new BigDecimal(86_400_000);
        static final Map<String, BigDecimal> TIMES = Map.of(
                "ms",
                MS,
                "s",
                SECOND,
                "sec",
                SECOND,
                "m",
                MINUTE,
                "min",
                MINUTE,
                "h",
                HOUR,
                "d",
                DAY,
                "w",
                new BigDecimal(604_800_000));
        static final Map<String, BigDecimal> SIZES = Map.of(
                "b",
                BigDecimal.ONE,
                "k",
                power(1),
                "kb",
                power(1),
                "kib",
                power(1),
                "m",
                power(2),
                "mb",
                power(2),
                "mib",
                power(2),
                "g",
                power(3),
                "gb",
                power(3),
                "gib",
                power(3));

        private static BigDecimal power(int exponent) {
            return new BigDecimal(1L << (10 * exponent));
        }

        private Scales() {}
    }
}
