package io.splashdam.connect.internal.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.FieldType.Kind;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/**
 * The columns that all files of a directory share (docs/internals/design/files.md). Immutable.
 *
 * <p>Each column has a list of the types that hold all its values so far, and a file gets the first of them. Values only
 * remove types from the list, so a row that was accepted can always be written. A list that ends with {@code json} is
 * still being inferred. {@link #settled} ends that, because readers round a 5.5 if the first file has the type long.
 */
public final class Columns {
    /** There are no columns before the first record. */
    public static final Columns NONE = new Columns(Map.of(), false);

    private static final int MAX_COLUMNS = 1000;
    private static final int MAX_CHARS_SHOWN = 60;

    /** The limit of DuckDB and Spark. */
    private static final int MAX_PRECISION = 38;

    private static final List<FieldType> ANY = parseTypes("boolean long decimal(38,0) double decimal(38,18) date"
            + " timestamptz timestamptz(9) timestamp timestamp(9) text json");
    private static final List<FieldType> ANY_NUMBER = parseTypes("double decimal(38,18) text json");
    private static final List<FieldType> TEXT = parseTypes("text");

    private final Map<String, List<FieldType>> choices;

    /** If false, new columns are text, and all values are written as their texts. */
    private final boolean isTyped;

    private Columns(Map<String, List<FieldType>> choices, boolean isTyped) {
        this.choices = choices;
        this.isTyped = isTyped;
    }

    /** Reads the result of {@link #toLine}. */
    public static Columns parse(String line) throws BadFormat {
        String json = line.substring(line.indexOf(' ') + 1);
        Map<String, List<FieldType>> choices = new LinkedHashMap<>();
        JsonValue.fieldsOf(json.getBytes(UTF_8)).forEach((name, types) -> choices.put(name, parseTypes(types.text())));
        return new Columns(choices, line.startsWith("typed "));
    }

    private static List<FieldType> parseTypes(String names) {
        return Arrays.stream(names.split(" ")).map(FieldType::parse).toList();
    }

    /** Returns one line such as {@code typed {"id":"long","price":"double text json"}}. */
    public String toLine() {
        return choices.entrySet().stream()
                .map(column -> quote(column.getKey()) + ":"
                        + quote(column.getValue().stream()
                                .map(FieldType::toString)
                                .collect(joining(" "))))
                .collect(joining(",", isTyped ? "typed {" : "untyped {", "}"));
    }

    private static String quote(String text) {
        return new JsonValue(JsonToken.VALUE_STRING, text).json();
    }

    /** Returns the columns with types that replace the present ones. No accepted row may be waiting for its file. */
    public Columns declaring(Map<String, FieldType> types, boolean hasTypes) {
        // The texts of earlier CSV files say nothing about the types of Parquet.
        Map<String, List<FieldType>> changed = new LinkedHashMap<>(hasTypes == isTyped ? choices : Map.of());
        types.forEach((name, type) -> changed.put(name, choicesFor(type)));
        return new Columns(changed, hasTypes);
    }

    /** Returns the type in a file, and a wider one if a reader that expects the first does not misread it. */
    private static List<FieldType> choicesFor(FieldType type) {
        return switch (type.kind()) {
            case INT -> parseTypes("int long");
            case TIME, TIMESTAMP, TIMESTAMPTZ -> List.of(FieldType.of(type.kind()), new FieldType(type.kind(), 0, 9));
            case DECIMAL ->
                type.precision() == 0
                        ? parseTypes("decimal(38,18)")
                        : type.precision() > MAX_PRECISION ? TEXT : List.of(type);
            case BIGDECIMAL -> parseTypes("decimal(38,18)");
            case BIGINTEGER -> parseTypes("decimal(38,0)");
            // Spark cannot read the UUID of Parquet.
            case UUID -> TEXT;
            default -> List.of(type);
        };
    }

    /**
     * Returns the columns after one more row, which are the same instance if nothing changes.
     *
     * @param schema the types of the row's fields, as far as they are known
     */
    public Columns accepting(byte[] json, Map<String, FieldType> schema) throws BadFormat {
        Map<String, List<FieldType>> changed = null;
        for (Map.Entry<String, JsonValue> field : JsonValue.fieldsOf(json).entrySet()) {
            String name = field.getKey();
            List<FieldType> before = choices.get(name);
            List<FieldType> after = narrow(
                    name, before != null ? before : isTyped ? initial(schema.get(name)) : TEXT, field.getValue());
            if (!after.equals(before)) {
                changed = changed == null ? new LinkedHashMap<>(choices) : changed;
                changed.put(name, after);
            }
        }
        Columns columns = changed == null ? this : new Columns(changed, isTyped);
        if (columns.choices.isEmpty() || columns.choices.size() > MAX_COLUMNS) {
            throw new BadFormat("would give the files " + columns.choices.size() + " columns, but 1 to " + MAX_COLUMNS
                    + " are possible; use format=json" + PipelineRemedies.inJava("FileSink.as"));
        }
        return columns;
    }

    private static List<FieldType> initial(@Nullable FieldType type) {
        return type == null ? ANY : type.equals(FieldType.of(Kind.DECIMAL)) ? ANY_NUMBER : choicesFor(type);
    }

    private static List<FieldType> narrow(String name, List<FieldType> types, JsonValue value) throws BadFormat {
        if (value.token() == JsonToken.VALUE_NULL) {
            return types;
        }
        boolean isInferred = isInferred(types);
        List<FieldType> left = types;
        for (FieldType type : types) {
            if (!keeps(type, value, isInferred)) {
                // Most values remove no type, and need no copy of the list.
                left = new ArrayList<>(left);
                left.remove(type);
            }
        }
        if (left.isEmpty()) {
            String shown = value.json().substring(0, Math.min(value.json().length(), MAX_CHARS_SHOWN));
            throw new BadFormat("has " + shown.replaceAll("\\s", " ") + " in the field " + name
                    + ", which its column of the type "
                    + types.get(0) + " cannot hold; declare a type that can, as in types=" + name + ":"
                    + first(narrow(name, ANY, value)) + ", and use a new directory if its files must have equal types"
                    + PipelineRemedies.inJava("FileSink.withType"));
        }
        return left;
    }

    /** Returns true if a type stays in the list of a column that gets a value other than null. */
    static boolean keeps(FieldType type, JsonValue value, boolean isInferred) {
        return (!isInferred || value.suggests(type)) && value.fits(type);
    }

    static boolean isInferred(List<FieldType> types) {
        return types.size() > 1 && types.getLast().kind() == Kind.JSON;
    }

    /** A column that has had only nulls is text, which can hold every later value. */
    private static FieldType first(List<FieldType> types) {
        return (types.equals(ANY) ? TEXT : types).get(0);
    }

    /** Returns the columns with the types that they keep, which are the same instance if nothing changes. */
    public Columns settled() {
        Map<String, List<FieldType>> changed = new LinkedHashMap<>(choices);
        changed.replaceAll((name, types) -> isInferred(types)
                ? types.stream().filter(choicesFor(first(types))::contains).toList()
                : types);
        return changed.equals(choices) ? this : new Columns(changed, isTyped);
    }

    /** Returns the columns whose types are still being inferred from their values, with the types that they have now. */
    public Map<String, FieldType> guessed() {
        Map<String, FieldType> guessed = types();
        guessed.keySet().removeIf(name -> !isInferred(Objects.requireNonNull(choices.get(name))));
        return guessed;
    }

    /** Returns true if there are no columns. */
    public boolean isEmpty() {
        return choices.isEmpty();
    }

    /** Returns true if there is a column with this name. */
    public boolean has(String name) {
        return choices.containsKey(name);
    }

    /** Returns the columns of the next file. */
    public Map<String, FieldType> types() {
        Map<String, FieldType> types = new LinkedHashMap<>();
        choices.forEach((name, left) -> types.put(name, first(left)));
        return types;
    }

    Map<String, List<FieldType>> choices() {
        return Collections.unmodifiableMap(choices);
    }

    boolean isTyped() {
        return isTyped;
    }
}
