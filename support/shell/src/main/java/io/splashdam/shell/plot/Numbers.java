package io.splashdam.shell.plot;

import java.math.BigDecimal;
import java.math.MathContext;

/** Formats the numbers of charts, independently of the locale. */
public final class Numbers {
    private static final MathContext THREE_DIGITS = new MathContext(3);
    private static final String[] PREFIXES = {"", " k", " M", " G"};

    private Numbers() {}

    /** Returns at most three significant digits, such as {@code 0.25} or {@code 1.28 M}, or a dash if not finite. */
    public static String brief(double value) {
        if (!Double.isFinite(value)) {
            return "-";
        }
        BigDecimal rounded = BigDecimal.valueOf(value).round(THREE_DIGITS);
        int prefix = 0;
        while (prefix < PREFIXES.length - 1 && rounded.abs().doubleValue() >= 1000) {
            rounded = rounded.movePointLeft(3);
            prefix++;
        }
        return rounded.stripTrailingZeros().toPlainString() + PREFIXES[prefix];
    }
}
