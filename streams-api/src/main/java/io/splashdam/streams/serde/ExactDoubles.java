package io.splashdam.streams.serde;

import java.math.BigDecimal;
import java.math.MathContext;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.util.JsonParserDelegate;

/** Refuses to round a number to a double, because two different keys could then become one (docs/internals/order.md#where-keys-are). */
final class ExactDoubles extends JsonParserDelegate {
    ExactDoubles(JsonParser parser) {
        super(parser);
    }

    @Override
    public Number getNumberValue() {
        Number number = super.getNumberValue();
        return number instanceof Double ? getDoubleValue() : number;
    }

    @Override
    public double getDoubleValue() {
        double near = super.getDoubleValue();
        if (!isNaN() && !hasAllDigits(near, new BigDecimal(getText()).stripTrailingZeros())) {
            throw new StreamReadException(
                    this,
                    "the number " + getText() + " in a key would be rounded to " + near
                            + "; use a key class with a BigDecimal, or read the keys as strings");
        }
        return near;
    }

    private static boolean hasAllDigits(double near, BigDecimal exact) {
        return Double.isFinite(near)
                && (BigDecimal.valueOf(near).compareTo(exact) == 0
                        || new BigDecimal(near)
                                        .round(new MathContext(exact.precision()))
                                        .compareTo(exact)
                                == 0);
    }
}
