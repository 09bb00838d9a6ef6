package io.splashdam.connect.internal.parse;

import io.splashdam.pipeline.internal.lines.LineRun;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.util.AbstractList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds the names of the columns of a file, and how their fields are converted. Immutable.
 */
public final class CsvColumns extends AbstractList<String> {
    /** A header chooses among these separators, unless another one than the first is declared. */
    public static final String USUAL_SEPARATORS = ",;\t|";

    private final List<String> names;
    private final int keyColumn;
    private final @Nullable Locale locale;
    private final @Nullable LocalNumbers numbers;
    private final BitSet numberColumns = new BitSet();

    /** Null if each record needs the general code of {@code CsvLines}. */
    private final @Nullable PlainRows plainRows;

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
        boolean isPlain = (key == null || keyColumn >= 0)
                && locale == null
                && format.nullTexts().isEmpty();
        this.plainRows = isPlain ? new PlainRows(names, keyColumn) : null;
        for (String name : format.localeColumns()) {
            int column = Keys.columnOf(name, names, failure);
            if (column < 0) {
                throw failure.apply("has no column " + name + ", which csv.locale.columns names; it has "
                        + String.join(", ", names));
            }
            numberColumns.set(column);
        }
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

    /** Returns null if no record is plain. */
    public @Nullable PlainRows plainRows() {
        return plainRows;
    }

    /**
     * Converts a {@linkplain PlainRows plain} record. Returns null for any other record, including an invalid one.
     *
     * @param result creates the result from the key and the value
     */
    public <R> @Nullable R parse(byte[] record, char separator, BiFunction<byte @Nullable [], byte[], R> result) {
        var one = new LineRun(1);
        return plainRows != null && plainRows.addRecord(record, separator, one)
                ? result.apply(one.copyOfKey(0), one.copyOfValue(0))
                : null;
    }
}
