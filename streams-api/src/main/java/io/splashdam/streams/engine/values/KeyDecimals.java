package io.splashdam.streams.engine.values;

import java.math.BigDecimal;

/** Chooses one form for all decimals in keys that have the same numeric value. Pure. */
public final class KeyDecimals {
    /** A longer integer keeps its exponent, because 1E+999999999 would fill the heap. */
    private static final int MAX_PLAIN_DIGITS = 100;

    private KeyDecimals() {}

    /** Returns 7.5 for 7.50, and 100 for 100.0 and 1E+2. Stores contain the results, so they must not change. */
    public static BigDecimal normalize(BigDecimal number) {
        if (number.scale() == 0 && number.precision() <= MAX_PLAIN_DIGITS) {
            return number;
        }
        BigDecimal stripped = number.stripTrailingZeros();
        boolean isShortInteger =
                stripped.scale() < 0 && (long) stripped.precision() - stripped.scale() <= MAX_PLAIN_DIGITS;
        return isShortInteger ? stripped.setScale(0) : stripped;
    }
}
