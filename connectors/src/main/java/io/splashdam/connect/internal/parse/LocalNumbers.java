package io.splashdam.connect.internal.parse;

import java.text.DecimalFormatSymbols;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the numbers of a locale. {@code DecimalFormat} ignores the size of groups, so it reads 1.5 as 15 in German. Immutable. */
final class LocalNumbers {
    private static final Pattern NO_DIGIT = Pattern.compile("\\D");
    private static final Pattern LEADING_ZEROS = Pattern.compile("^0+(?=\\d)");

    private final Pattern number;

    LocalNumbers(Locale locale) {
        DecimalFormatSymbols symbols = DecimalFormatSymbols.getInstance(locale);
        char grouping = symbols.getGroupingSeparator();
        // Programs differ in which space or apostrophe they write.
        String group = Character.isSpaceChar(grouping)
                ? "\\p{Zs}"
                : grouping == '’' ? "['’]" : Pattern.quote(String.valueOf(grouping));
        String point = Pattern.quote(String.valueOf(symbols.getDecimalSeparator()));
        this.number = Pattern.compile(
                "(?:\\+|([-−]))?(\\d+|[1-9]\\d{0,2}(?:" + group + "\\d{3})+)(?:" + point + "(\\d+))?([eE][+-]?\\d+)?");
    }

    /** Returns the JSON number for a text, or null if the text is not a number of the locale. */
    @Nullable
    String toJson(String text) {
        Matcher matcher = number.matcher(text.strip());
        if (!matcher.matches()) {
            return null;
        }
        String digits = NO_DIGIT.matcher(matcher.group(2)).replaceAll("");
        return (matcher.group(1) == null ? "" : "-")
                + LEADING_ZEROS.matcher(digits).replaceFirst("")
                + (matcher.group(3) == null ? "" : "." + matcher.group(3))
                + (matcher.group(4) == null ? "" : matcher.group(4));
    }
}
