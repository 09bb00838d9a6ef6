package io.splashdam.connect.format;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads comma-separated values (RFC 4180). The first record of a file contains the column names. Each other record
 * becomes a JSON object with a string field per column.
 *
 * <ul>
 *   <li>A record ends with LF, CR LF or a single CR, also mixed in one file. Blank lines are skipped.
 *   <li>A quoted field may contain separators, line ends, and doubled quotes.
 *   <li>An empty field is null, and {@code ""} is an empty text, as in PostgreSQL and DuckDB. Both give an empty key.
 *   <li>Column names are made unique: the second column {@code a} becomes {@code a_2}, and a third column without a
 *       name {@code column_3}.
 * </ul>
 *
 * @param separator one ASCII character
 * @param key the column whose text becomes the key; null for no key
 */
public record CsvLines(char separator, @Nullable String key) implements RecordFormat {
    private static final JsonStringEncoder JSON = JsonStringEncoder.getInstance();

    /** Checks that the separator is an ASCII character other than a quote or a line end. */
    public CsvLines {
        if (separator > 127 || separator == '"' || separator == '\n' || separator == '\r') {
            throw new IllegalArgumentException(
                    "csv.separator=" + separator + ": expected one ASCII character that is not a quote or a line end");
        }
    }

    /** Returns the format with a comma as separator. */
    public static CsvLines of(@Nullable String key) {
        return new CsvLines(',', key);
    }

    @Override
    public boolean hasHeader() {
        return true;
    }

    /**
     * A line end within a quoted field does not end the record, and quotes within unquoted fields have no meaning. A
     * carriage return at the end of the available bytes is not decided yet, because a line feed may follow.
     */
    @Override
    public int end(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to) {
            byte b = bytes[at++];
            if (b > '"') {
                continue;
            }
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
        String text = StrictText.decodeUtf8(header);
        if (text.equals("sep=" + separator)) {
            // Spreadsheets use this line to set the separator and don't display it.
            return List.of();
        }
        if (text.matches("sep=.")) {
            throw new BadFormat("declares the separator '" + text.charAt(4) + "', not '" + separator + "'");
        }
        List<String> names = fields(text).stream().map(CsvLines::orEmpty).toList();
        return names.stream().allMatch(String::isBlank) ? List.of() : new CsvColumns(unique(names), key);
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
        if (record.length == 0) {
            return null;
        }
        Parsed plain = columns instanceof CsvColumns prepared ? prepared.parse(record, separator) : null;
        return plain != null ? plain : parseAny(record, columns);
    }

    Parsed parseAny(byte[] record, List<String> columns) throws BadFormat {
        List<@Nullable String> fields = fields(StrictText.decodeUtf8(record));
        if (fields.size() != columns.size()) {
            throw new BadFormat("has " + fields.size() + " fields, but the header names " + columns.size());
        }
        return new Parsed(keyOf(fields, columns), json(fields, columns));
    }

    private byte @Nullable [] keyOf(List<@Nullable String> fields, List<String> columns) throws BadFormat {
        if (key == null) {
            return null;
        }
        int column = columns.indexOf(key);
        if (column < 0) {
            throw new BadFormat("the header has no column " + key + ", which is configured as the key; it has "
                    + String.join(", ", columns));
        }
        return orEmpty(fields.get(column)).getBytes(StandardCharsets.UTF_8);
    }

    private static String orEmpty(@Nullable String field) {
        return field == null ? "" : field;
    }

    private static byte[] json(List<@Nullable String> fields, List<String> columns) {
        StringBuilder json = new StringBuilder(256);
        for (int i = 0; i < fields.size(); i++) {
            json.append(i == 0 ? "{\"" : ",\"");
            JSON.quoteAsString(columns.get(i), json);
            String field = fields.get(i);
            if (field == null) {
                json.append("\":null");
            } else {
                json.append("\":\"");
                JSON.quoteAsString(field, json);
                json.append('"');
            }
        }
        return json.append('}').toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the fields of one record. An empty field without quotes is null. */
    List<@Nullable String> fields(String text) throws BadFormat {
        List<@Nullable String> fields = new ArrayList<>();
        int at = 0;
        while (at <= text.length()) {
            if (at < text.length() && text.charAt(at) == '"') {
                StringBuilder field = new StringBuilder();
                at = quoted(text, at, field) + 1;
                fields.add(field.toString());
            } else {
                int separatorAt = text.indexOf(separator, at);
                int end = separatorAt < 0 ? text.length() : separatorAt;
                fields.add(at == end ? null : text.substring(at, end));
                at = end + 1;
            }
        }
        return fields;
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
