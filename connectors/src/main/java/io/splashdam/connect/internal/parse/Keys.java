package io.splashdam.connect.internal.parse;

import io.splashdam.streams.serde.FieldNames;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Finds and converts keys as a reader does it with fields. Pure. */
public final class Keys {
    /** Matches the forms in which Python and Java print a whole double: 17.0 and 1.7E7. */
    private static final Pattern DOUBLE = Pattern.compile("-?(0|[1-9]\\d*)\\.0|-?[1-9]\\.\\d+E(\\d|1[0-5])");

    private Keys() {}

    /** Returns the index of the column with a name, or else of the one that differs only in case and separators, or else -1. */
    public static <E extends Exception> int columnOf(String name, List<String> columns, Function<String, E> failure)
            throws E {
        if (columns.contains(name)) {
            return columns.indexOf(name);
        }
        String wanted = FieldNames.simplify(name);
        List<String> fitting = columns.stream()
                .filter(column -> FieldNames.simplify(column).equals(wanted))
                .toList();
        if (fitting.size() > 1) {
            throw failure.apply(name + " fits " + String.join(" and ", fitting) + "; use the exact name");
        }
        return fitting.isEmpty() ? -1 : columns.indexOf(fitting.get(0));
    }

    /** Returns the key for a value without quotes. pandas writes 17 as 17.0 if its column has a null. */
    public static String ofUnquoted(String text) {
        if (text.indexOf('.') < 0 || !DOUBLE.matcher(text).matches()) {
            return text;
        }
        BigDecimal number = new BigDecimal(text).stripTrailingZeros();
        return number.scale() > 0 ? text : number.toPlainString();
    }
}
