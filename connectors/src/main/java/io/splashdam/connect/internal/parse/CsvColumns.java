package io.splashdam.connect.internal.parse;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Holds the names of the columns of a file, and their JSON. Converts a record of {@code CsvLines} without decoding it, if its fields are
 * ASCII that JSON need not escape ("Connectors" in docs/internals/performance-notes.md). Immutable.
 */
public final class CsvColumns extends AbstractList<String> {
    /** A header chooses among these separators, unless another one than the first is declared. */
    public static final String USUAL_SEPARATORS = ",;\t|";

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final String NULL = "null";
    private static final long NULL_WORD = wordAt(NULL.getBytes(UTF_8), 0);

    private final List<String> names;
    private final int keyColumn;
    private final @Nullable Locale locale;
    private final @Nullable LocalNumbers numbers;
    private final BitSet numberColumns = new BitSet();

    /** False if each record needs the general code of {@code CsvLines}. */
    private final boolean isPlain;

    /** What precedes each value, such as {@code ,"name":}, as words of eight bytes. */
    private final long[][] prefixes;

    private final int[] prefixBytes;

    /** The most that an object needs besides the texts of its fields, with room for a last whole word. */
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
        this.prefixes = new long[names.size()][];
        this.prefixBytes = new int[names.size()];
        int bytes = Long.BYTES;
        for (int i = 0; i < prefixes.length; i++) {
            var prefix = new StringBuilder(i == 0 ? "{\"" : ",\"");
            JsonStringEncoder.getInstance().quoteAsString(names.get(i), prefix);
            byte[] text = prefix.append("\":").toString().getBytes(UTF_8);
            prefixes[i] = new long[Math.ceilDiv(text.length, Long.BYTES)];
            Arrays.setAll(prefixes[i], word -> wordAt(text, word * Long.BYTES));
            prefixBytes[i] = text.length;
            bytes += text.length + NULL.length();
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
            long[] prefix = prefixes[column];
            for (int word = 0; word < prefix.length; word++) {
                LONG.set(json, length + word * Long.BYTES, prefix[word]);
            }
            length += prefixBytes[column];
            int to = from > record.length ? -1 : copyField(record, from, separator, json, length + 1);
            if (to < 0) {
                return null;
            }
            if (from == to) {
                LONG.set(json, length, NULL_WORD);
                length += NULL.length();
            } else {
                json[length] = '"';
                length += to - from + 2;
                json[length - 1] = '"';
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

    /** Copies a field eight bytes at a time, and returns its end. Returns -1 if it is not ASCII that JSON need not escape. */
    private static int copyField(byte[] record, int from, char separator, byte[] json, int jsonAt) {
        if (from < record.length && record[from] == Formulas.ESCAPE) {
            return -1;
        }
        for (int at = from; ; at += Long.BYTES) {
            long word = wordAt(record, at);
            LONG.set(json, jsonAt + at - from, word);
            // A subtraction sets the high bit of a byte that is too small. It can also set those of later bytes.
            long special = HIGH_BITS
                    & (word
                            | (word - ' ' * ONES)
                            | ((word ^ '"' * ONES) - ONES)
                            | ((word ^ '\\' * ONES) - ONES)
                            | ((word ^ separator * ONES) - ONES));
            if (special != 0) {
                int end = at + Long.numberOfTrailingZeros(special) / Byte.SIZE;
                return end == record.length || record[end] == separator ? end : -1;
            }
        }
    }

    /** Returns the next eight bytes, with zeros for those after the end. */
    private static long wordAt(byte[] bytes, int at) {
        int missing = at + Long.BYTES - bytes.length;
        if (missing <= 0) {
            return (long) LONG.get(bytes, at);
        }
        if (bytes.length < Long.BYTES) {
            return (long) LONG.get(Arrays.copyOf(bytes, 2 * Long.BYTES), at);
        }
        // There are two shifts, because a single shift by 64 bits has no effect.
        return (long) LONG.get(bytes, bytes.length - Long.BYTES) >>> 4 * missing >>> 4 * missing;
    }
}
