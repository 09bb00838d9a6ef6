package io.splashdam.console.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.record.RecordView;
import java.util.List;

/** Extracts fields from the values of records, as short texts for a table. Owned by one thread. */
public final class Columns {
    private static final int MAX_COLUMNS = 20;
    private static final int MAX_CELL_CHARS = 120;

    private final MessageView message = new MessageView(Format.AUTO, Format.AUTO);
    private final Unescaper unescaper = new Unescaper();
    private final List<JsonPath> paths;

    /**
     * Parses paths such as {@code lines[0].article}.
     *
     * @throws IllegalArgumentException if one is invalid
     */
    public Columns(List<String> names) {
        if (names.size() > MAX_COLUMNS) {
            throw new IllegalArgumentException("At most " + MAX_COLUMNS + " columns can be shown.");
        }
        paths = names.stream()
                .map(name -> new Parser("." + name, message, unescaper).path())
                .toList();
    }

    /** Returns a text for each column. The elements of arrays are separated by commas. */
    public List<String> of(RecordView record) {
        message.wrap(0, record);
        return paths.stream().map(this::cell).toList();
    }

    private String cell(JsonPath path) {
        StringBuilder cell = new StringBuilder();
        BytesPredicate append = (bytes, from, to) -> {
            cell.append(cell.isEmpty() ? "" : ", ");
            cell.append(new String(bytes, from, Math.min(to - from, 4 * MAX_CELL_CHARS), UTF_8));
            return cell.length() > MAX_CELL_CHARS;
        };
        boolean isCut = message.value.hasField(
                path,
                (bytes, from, to) -> bytes[from] == '"'
                        ? unescaper.test(bytes, from + 1, to - 1, append)
                        : bytes[from] != '[' && append.test(bytes, from, to));
        return isCut ? cell.substring(0, MAX_CELL_CHARS) + "…" : cell.toString();
    }
}
