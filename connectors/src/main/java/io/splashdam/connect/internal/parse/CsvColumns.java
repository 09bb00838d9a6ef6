package io.splashdam.connect.internal.parse;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds the names of the columns of a file, and their JSON. Converts a record of {@code CsvLines} without decoding it, if its fields are
 * ASCII that JSON need not escape ("Connectors" in docs/internals/performance-notes.md). Immutable.
 */
public final class CsvColumns extends AbstractList<String> {
    /** A header chooses among these separators, unless another one than the first is declared. */
    public static final String USUAL_SEPARATORS = ",;\t|";

    private static final byte[] NULL = "null".getBytes(UTF_8);

    /** Says for each byte whether it is ASCII that JSON need not escape. */
    private static final boolean[] IS_PLAIN = new boolean[256];

    static {
        for (char character = ' '; character <= '~'; character++) {
            IS_PLAIN[character] = character != '"' && character != '\\';
        }
    }

    private final List<String> names;
    private final int keyColumn;
    private final @Nullable Locale locale;
    private final @Nullable LocalNumbers numbers;
    private final BitSet numberColumns = new BitSet();

    /** False if each record needs the general code of {@code CsvLines}. */
    private final boolean isPlain;

    /** What precedes each value, such as {@code ,"name":}. */
    private final byte[][] prefixes;

    /** The most that an object needs besides the texts of its fields. */
    private final int overheadBytes;

    /** Holds the settings of {@code CsvLines} that concern the columns. */
    public record Settings(
            @Nullable String key,
            List<String> nullTexts,
            @Nullable Locale locale,
            List<String> localeColumns) {}

    public <E extends Exception> CsvColumns(List<String> names, Settings format, Function<String, E> failure) throws E {
        String key = format.key();
        this.names = List.copyOf(names);
        this.keyColumn = key == null ? -1 : Keys.columnOf(key, names, failure);
        this.locale = format.locale();
        this.numbers = locale == null ? null : new LocalNumbers(locale);
        this.isPlain = (key == null || keyColumn >= 0)
                && locale == null
                && format.nullTexts().isEmpty();
        for (String name : format.localeColumns()) {
            int column = Keys.columnOf(name, names, failure);
            if (column < 0) {
                throw failure.apply("has no column " + name + ", which csv.locale.columns names; it has "
                        + String.join(", ", names));
            }
            numberColumns.set(column);
        }
        this.prefixes = new byte[names.size()][];
        int bytes = "}".length();
        for (int i = 0; i < prefixes.length; i++) {
            var prefix = new StringBuilder(i == 0 ? "{\"" : ",\"");
            JsonStringEncoder.getInstance().quoteAsString(names.get(i), prefix);
            prefixes[i] = prefix.append("\":").toString().getBytes(UTF_8);
            bytes += prefixes[i].length + NULL.length;
        }
        this.overheadBytes = bytes;
    }

    @Override
    public String get(int index) {
        return names.get(index);
    }

    @Override
    public int size() {
        return names.size();
    }

    /** Returns -1 if there is no key, or no column for it. */
    public int keyColumn() {
        return keyColumn;
    }

    public boolean hasNumbers(int column) {
        return numberColumns.get(column);
    }

    /** Returns the JSON number for a field of a column that {@link #hasNumbers}, and any other field as it is. */
    public <E extends Exception> @Nullable String convert(int column, String field, Function<String, E> failure)
            throws E {
        if (numbers == null || !hasNumbers(column)) {
            return field;
        }
        String number = numbers.toJson(field);
        if (number == null && !field.isBlank()) {
            throw failure.apply(names.get(column) + " is \"" + field + "\", which is not a number of csv.locale="
                    + locale + "; if it means null, add it to csv.nullstr" + PipelineRemedies.inJava("withNullTexts"));
        }
        return number;
    }

    /**
     * Converts a plain record. Returns null for any other record, including an invalid one.
     *
     * @param result creates the result from the key and the value
     */
    public <R> @Nullable R parse(byte[] record, char separator, BiFunction<byte @Nullable [], byte[], R> result) {
        if (!isPlain) {
            return null;
        }
        byte[] json = new byte[overheadBytes + record.length];
        byte[] key = null;
        int length = 0;
        int from = 0;
        for (int column = 0; column < prefixes.length; column++) {
            int to = fieldEnd(record, from, separator);
            if (to < 0) {
                return null;
            }
            length = append(prefixes[column], 0, prefixes[column].length, json, length);
            if (from == to) {

                length = append(NULL, 0, NULL.length, json, length);
            } else {
                json[length] = '"';
                length = append(record, from, to, json, length + 1);
                json[length++] = '"';
            }
            key = column == keyColumn ? keyOf(record, from, to) : key;
            from = to + 1;
        }
        json[length] = '}';
        return from == record.length + 1 ? result.apply(key, Arrays.copyOf(json, length + 1)) : null;
    }

    private static byte[] keyOf(byte[] record, int from, int to) {
        for (int at = from; at < to; at++) {
            if (record[at] == '.') {
                return Keys.ofUnquoted(new String(record, from, to - from, UTF_8))
                        .getBytes(UTF_8);
            }
        }
        return Arrays.copyOfRange(record, from, to);
    }

    /** Returns -1 if the field is missing or not plain. */
    private static int fieldEnd(byte[] record, int from, char separator) {
        if (from < record.length && record[from] == Formulas.ESCAPE) {
            return -1;
        }
        int at = from;
        for (; at < record.length && record[at] != separator; at++) {
            if (!IS_PLAIN[record[at] & 0xff]) {
                return -1;
            }
        }
        return at > record.length ? -1 : at;
    }

    private static int append(byte[] bytes, int from, int to, byte[] json, int length) {
        System.arraycopy(bytes, from, json, length, to - from);
        return length + to - from;
    }
}
