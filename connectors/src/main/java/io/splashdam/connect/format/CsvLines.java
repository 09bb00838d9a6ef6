package io.splashdam.connect.format;

import io.splashdam.connect.internal.parse.CsvColumns;
import io.splashdam.connect.internal.parse.Formulas;
import io.splashdam.connect.internal.parse.Keys;
import io.splashdam.connect.internal.parse.LineEnds;
import io.splashdam.connect.internal.parse.StrictText;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Reads comma-separated values (RFC 4180). The header of a file is its first line that has the key, or without a key its
 * first line. Each later record becomes a JSON object with a string field per column.
 *
 * <ul>
 *   <li>A record ends with LF, CR LF or a single CR, also mixed in one file. Blank lines and empty rows are skipped.
 *   <li>If the header has a space after each separator, the spaces around all fields are removed.
 *   <li>A quoted field may contain separators, line ends, and doubled quotes.
 *   <li>An empty field is null, and {@code ""} is an empty text, as in PostgreSQL and DuckDB. Both give an empty key.
 *   <li>Column names are made unique: the second column {@code a} becomes {@code a_2}, and a third column without a
 *       name {@code column_3}.
 * </ul>
 *
 * <p>A first line such as {@code sep=;} names the separator. Without a key, a comma in the header takes precedence over
 * other separators. A title has to be skipped only if there is no key, if one of its fields is the name of the key, or
 * if it fills all columns directly above the header. After an unclosed quote, reading continues with the next line.
 *
 * <p>The header may follow at most 100 lines of titles. A row with too many or too few fields is rejected.
 *
 * <p>The key {@code 17.0} becomes {@code 17} because pandas writes integers so. Other columns keep their text. To join such a column
 * with these keys, declare it as a {@code Long}, and use {@code String.valueOf(id)}. Put keys such as the version {@code "1.0"} in
 * quotes. Otherwise a join of tables, or a join with several tasks, stops at them.
 *
 * @param separator one ASCII character. With a comma, the header of a file may also have semicolons, tabs or {@code |}
 * @param key the column whose text becomes the key; null for no key. Its name may differ in case and separators. Without
 *     quotes, {@code 17.0} gives the key {@code 17}
 * @param skippedLines see {@link #withSkippedLines}
 * @param names see {@link #withNames}; empty if the files have a header
 * @param nullTexts see {@link #withNullTexts}
 * @param hasNullPadding see {@link #withNullPadding}
 * @param locale see {@link #withLocale}; null if no column is converted
 * @param localeColumns the columns with numbers of the locale
 * @param escapesFormulas see {@link #withoutFormulaEscapes}
 */
public record CsvLines(
        char separator,
        @Nullable String key,
        int skippedLines,
        List<String> names,
        List<String> nullTexts,
        boolean hasNullPadding,
        @Nullable Locale locale,
        List<String> localeColumns,
        boolean escapesFormulas)
        implements RecordFormat {
    private static final JsonStringEncoder JSON = JsonStringEncoder.getInstance();
    private static final String CHECK_SEPARATOR =
            "check csv.separator" + PipelineRemedies.inJava("the separator of CsvLines");

    /** Throws an {@code IllegalArgumentException} if a setting is invalid. */
    public CsvLines {
        names = List.copyOf(names);
        nullTexts = List.copyOf(nullTexts);
        localeColumns = List.copyOf(localeColumns);
        if (skippedLines < 0) {
            throw new IllegalArgumentException("csv.skip=" + skippedLines + ": expected at least 0");
        }
        if ((locale == null) != localeColumns.isEmpty()) {
            throw new IllegalArgumentException(
                    "csv.locale and csv.locale.columns require each other; name the locale and the columns with numbers, because other columns may have texts such as 1.200");
        }
        if (locale != null
                && (locale.getLanguage().isEmpty()
                        || !List.of(Locale.getISOLanguages()).contains(locale.getLanguage()))) {
            throw new IllegalArgumentException(
                    "csv.locale=" + locale + ": expected a language tag such as de, de-CH or en");
        }
        if (separator > 127 || separator == '"' || separator == '\n' || separator == '\r') {
            throw new IllegalArgumentException(
                    "csv.separator=" + separator + ": expected one ASCII character that is not a quote or a line end");
        }
    }

    /** Creates the format of files that begin with their header. */
    public CsvLines(char separator, @Nullable String key) {
        this(separator, key, 0, List.of(), List.of(), false, null, List.of(), true);
    }

    /** Returns the format in which the header of each file decides the separator. */
    public static CsvLines of(@Nullable String key) {
        return new CsvLines(',', key);
    }

    /** Returns a copy with another key column, or without keys if {@code column} is null. */
    @Override
    public CsvLines withKey(@Nullable String column) {
        return new CsvLines(
                separator,
                column,
                skippedLines,
                names,
                nullTexts,
                hasNullPadding,
                locale,
                localeColumns,
                escapesFormulas);
    }

    /** Returns a copy that ignores the first lines of each file, such as a title. Blank lines count, and quotes have no meaning. */
    public CsvLines withSkippedLines(int count) {
        return new CsvLines(
                separator, key, count, names, nullTexts, hasNullPadding, locale, localeColumns, escapesFormulas);
    }

    /** Returns a copy for files without a header, whose columns have these names. */
    public CsvLines withNames(String... columns) {
        return new CsvLines(
                separator,
                key,
                skippedLines,
                List.of(columns),
                nullTexts,
                hasNullPadding,
                locale,
                localeColumns,
                escapesFormulas);
    }

    /** Returns a copy that reads these texts as null in all columns, with or without quotes. */
    public CsvLines withNullTexts(String... texts) {
        return new CsvLines(
                separator,
                key,
                skippedLines,
                names,
                List.of(texts),
                hasNullPadding,
                locale,
                localeColumns,
                escapesFormulas);
    }

    /** Returns a copy that fills a row with nulls if it has too few fields. */
    public CsvLines withNullPadding() {
        return new CsvLines(
                separator, key, skippedLines, names, nullTexts, true, locale, localeColumns, escapesFormulas);
    }

    /**
     * Returns a copy that converts the numbers in some columns: in German, {@code 12.000,5} becomes the JSON number
     * {@code 12000.5}. A row with any other text in these columns is rejected.
     *
     * <p>Without a locale, the text {@code 12.000} is refused for an integer. For a {@code double}, {@code float} or
     * {@code BigDecimal} field, it is refused in a file with semicolons, and is twelve in other files. It is always twelve as a
     * {@code BigDecimal} key, and for a column of fractions in a sink that reads the source's topic.
     *
     * @throws IllegalArgumentException if there are no columns, or the language is unknown
     */
    public CsvLines withLocale(Locale ofNumbers, String... columns) {
        return new CsvLines(
                separator,
                key,
                skippedLines,
                names,
                nullTexts,
                hasNullPadding,
                ofNumbers,
                List.of(columns),
                escapesFormulas);
    }

    /**
     * Returns a copy that reads the exact texts. By default, {@code '=1+1} is read as {@code =1+1}, because the file sink and other
     * programs put an apostrophe before a formula. Other apostrophes are always kept.
     */
    public CsvLines withoutFormulaEscapes() {
        return new CsvLines(
                separator, key, skippedLines, names, nullTexts, hasNullPadding, locale, localeColumns, false);
    }

    @Override
    public boolean hasColumns() {
        return true;
    }

    @Override
    public List<String> givenColumns() throws BadFormat {
        return names.isEmpty() ? List.of() : prepare(unique(names));
    }

    /**
     * A line end within a quoted field does not end the record, and quotes within unquoted fields have no meaning. A
     * carriage return at the end of the available bytes is not decided yet, because a line feed may follow.
     */
    @Override
    public int end(byte[] bytes, int from, int to) {
        for (int at = LineEnds.nextUpTo('"', bytes, from, to); at < to; at = LineEnds.nextUpTo('"', bytes, at, to)) {
            byte b = bytes[at++];
            if (b == '\n') {
                return at;
            }
            if (b == '\r') {
                return at == to ? -1 : bytes[at] == '\n' ? at + 1 : at;
            }
            if (b == '"' && (at - 1 == from || bytes[at - 2] == separator)) {
                at = endOfQuoted(bytes, at, to);
            }
        }
        return -1;
    }

    /** Returns the index after the closing quote, or {@code to} if there is none. */
    private static int endOfQuoted(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to) {
            if (bytes[at] != '"') {
                at++;
            } else if (at + 1 < to && bytes[at + 1] == '"') {
                at += 2;
            } else {
                return at + 1;
            }
        }
        return to;
    }

    @Override
    public List<String> columns(byte[] header) throws BadFormat {
        String text = StrictText.decodeUtf8(header, BadFormat::new);
        List<String> found =
                fields(text, new BitSet()).stream().map(CsvLines::orEmpty).toList();
        return found.stream().allMatch(String::isBlank) ? List.of() : prepare(unique(found));
    }

    CsvColumns prepare(List<String> columns) throws BadFormat {
        return new CsvColumns(columns, new CsvColumns.Settings(key, nullTexts, locale, localeColumns), BadFormat::new);
    }

    /** Makes the column names unique, because the fields of a JSON object need different names. */
    private static List<String> unique(List<String> names) {
        Set<String> taken = new HashSet<>(names);
        Set<String> seen = new HashSet<>();
        List<String> unique = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            boolean isUnnamed = name.isBlank();
            if (!isUnnamed && seen.add(name)) {
                unique.add(name);
                continue;
            }
            String base = isUnnamed ? "column" : name;
            int number = isUnnamed ? i + 1 : 2;
            while (!taken.add(base + "_" + number)) {
                number++;
            }
            unique.add(base + "_" + number);
        }
        return unique;
    }

    @Override
    public @Nullable Parsed parse(byte[] record, List<String> columns) throws BadFormat {
        if (isEmptyRow(record)) {
            return null;
        }
        CsvColumns prepared = columns instanceof CsvColumns known ? known : prepare(columns);
        Parsed plain = prepared.parse(record, separator, Parsed::new);
        return plain != null ? plain : parseAny(record, prepared);
    }

    private boolean isEmptyRow(byte[] record) {
        for (byte b : record) {
            if (b != separator && b != ' ' && b != '\t') {
                return false;
            }
        }
        return true;
    }

    Parsed parseAny(byte[] record, CsvColumns columns) throws BadFormat {
        if (key != null && columns.keyColumn() < 0) {
            throw missingKey(columns);
        }
        BitSet quoted = new BitSet();
        List<@Nullable String> fields = fields(StrictText.decodeUtf8(record, BadFormat::new), quoted);
        if (fields.size() > columns.size() || (fields.size() < columns.size() && !hasNullPadding)) {
            throw wrongCount(fields, columns);
        }
        while (fields.size() < columns.size()) {
            fields.add(null);
        }
        for (int i = 0; i < fields.size(); i++) {
            String field = fields.get(i);
            fields.set(
                    i, field == null || nullTexts.contains(field) ? null : columns.convert(i, field, BadFormat::new));
        }
        return new Parsed(keyOf(fields, quoted, columns), json(fields, columns));
    }

    private BadFormat missingKey(List<String> columns) {
        String remedy = hasOtherSeparator(columns)
                ? CHECK_SEPARATOR
                : "correct the key, or set csv.names if there is no header, or csv.skip if a table precedes it"
                        + PipelineRemedies.inJava("withNames, withSkippedLines");
        return new BadFormat("the header has no column " + key + ", which is configured as the key; it has "
                + String.join(", ", columns) + "; " + remedy);
    }

    private BadFormat wrongCount(List<@Nullable String> fields, List<String> columns) {
        boolean isShort = fields.size() < columns.size();
        boolean isOfSeparator = hasOtherSeparator(columns) || (names.size() > 1 && hasOtherSeparator(fields));
        String remedy;
        if (isOfSeparator) {
            remedy = CHECK_SEPARATOR;
        } else if (isShort) {
            remedy = "to fill short rows with nulls, set csv.null.padding=true"
                    + PipelineRemedies.inJava("withNullPadding");
        } else {
            remedy = "quote fields that contain the separator, or set csv.skip if the file begins with a title"
                    + PipelineRemedies.inJava("withSkippedLines");
        }
        String expected = (names.isEmpty() ? "the header names " : "csv.names has ") + columns.size();
        return new BadFormat(
                "has " + fields.size() + " fields, but " + expected + "; " + remedy, false, isShort && !isOfSeparator);
    }

    /** Returns true if a line has only one field, and another separator would divide it. */
    private boolean hasOtherSeparator(List<? extends @Nullable String> fields) {
        return fields.size() == 1
                && orEmpty(fields.getFirst())
                        .chars()
                        .anyMatch(c -> c != separator && CsvColumns.USUAL_SEPARATORS.indexOf(c) >= 0);
    }

    private byte @Nullable [] keyOf(List<@Nullable String> fields, BitSet quoted, CsvColumns columns) {
        if (key == null) {
            return null;
        }
        int column = columns.keyColumn();
        String text = orEmpty(fields.get(column));
        boolean isText = quoted.get(column) && !columns.hasNumbers(column);
        return (isText ? text : Keys.ofUnquoted(text)).getBytes(StandardCharsets.UTF_8);
    }

    private static String orEmpty(@Nullable String field) {
        return field == null ? "" : field;
    }

    private static byte[] json(List<@Nullable String> fields, CsvColumns columns) {
        StringBuilder json = new StringBuilder(256);
        for (int i = 0; i < fields.size(); i++) {
            json.append(i == 0 ? "{\"" : ",\"");
            JSON.quoteAsString(columns.get(i), json);
            String field = fields.get(i);
            if (field == null) {
                json.append("\":null");
            } else if (columns.hasNumbers(i)) {
                json.append("\":").append(field);
            } else {
                json.append("\":\"");
                JSON.quoteAsString(field, json);
                json.append('"');
            }
        }
        return json.append('}').toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the fields of one record. An empty field without quotes is null. Sets the bit of each quoted field. */
    private List<@Nullable String> fields(String text, BitSet quoted) throws BadFormat {
        List<@Nullable String> fields = new ArrayList<>();
        int at = 0;
        while (at <= text.length()) {
            if (at < text.length() && text.charAt(at) == '"') {
                StringBuilder field = new StringBuilder();
                at = quoted(text, at, field) + 1;
                quoted.set(fields.size());
                fields.add(unescaped(field.toString()));
            } else {
                int separatorAt = text.indexOf(separator, at);
                int end = separatorAt < 0 ? text.length() : separatorAt;
                fields.add(at == end ? null : unescaped(text.substring(at, end)));
                at = end + 1;
            }
        }
        return fields;
    }

    private String unescaped(String field) {
        return escapesFormulas ? Formulas.unescape(field) : field;
    }

    /** Returns the index of the separator after the field, or the length of the text. */
    private int quoted(String text, int from, StringBuilder field) throws BadFormat {
        int at = from + 1;
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c != '"') {
                field.append(c);
                at++;
            } else if (at + 1 < text.length() && text.charAt(at + 1) == '"') {
                field.append('"');
                at += 2;
            } else if (at + 1 == text.length() || text.charAt(at + 1) == separator) {
                return at + 1;
            } else if (text.charAt(at - 1) == separator || text.charAt(at - 1) == '\n') {
                // This quote cannot close the field, but it can open a later one.
                break;
            } else {
                throw new BadFormat("column " + (at + 2) + ": expected a separator after the closing quote");
            }
        }
        throw new BadFormat("column " + (from + 1) + ": the quote is never closed", true);
    }
}
