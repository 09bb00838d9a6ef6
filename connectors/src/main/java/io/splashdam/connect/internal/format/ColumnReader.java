package io.splashdam.connect.internal.format;

import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.internal.row.Layouts;
import io.splashdam.pipeline.internal.row.PlainObject;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Reads JSON objects as rows with some {@link Columns}. A plain object takes one pass over its bytes. Owned by one thread. */
public final class ColumnReader {
    private static final int[] NO_COLUMNS = {};

    private final Columns columns;
    private final List<String> names;
    private final Map<String, Integer> indexes = new HashMap<>();

    /** For each column, the types that hold all its values so far. */
    private final FieldType[][] choices;

    private final PlainObject object = new PlainObject();
    private final UsualValue value = new UsualValue(object);
    private final Layouts<int[]> layouts = new Layouts<>(object, this::columnsOf);
    private final RowValues row;

    public ColumnReader(Columns columns) {
        this.columns = columns;
        this.names = List.copyOf(columns.choices().keySet());
        names.forEach(name -> indexes.put(name, indexes.size()));
        this.choices = columns.choices().values().stream()
                .map(types -> types.toArray(FieldType[]::new))
                .toArray(FieldType[][]::new);
        this.row = new RowValues(names.size());
    }

    public Columns columns() {
        return columns;
    }

    /** Returns the column of each field, or none if a name is new or occurs twice. */
    private int[] columnsOf(List<String> fields) {
        boolean isKnown =
                indexes.keySet().containsAll(fields) && Set.copyOf(fields).size() == fields.size();
        return isKnown
                ? fields.stream()
                        .mapToInt(name -> indexes.getOrDefault(name, 0))
                        .toArray()
                : NO_COLUMNS;
    }

    /** Has the result of {@link Columns#accepting}. */
    public Columns accept(byte[] json, Map<String, FieldType> schema) throws BadFormat {
        int[] ofFields = object.read(json) && !object.mayRepeatNestedNames() ? layouts.current() : NO_COLUMNS;
        boolean isUnchanged = ofFields.length > 0;
        for (int field = 0; isUnchanged && field < ofFields.length; field++) {
            value.moveTo(field);
            isUnchanged = value.isNull() || keepsAll(choices[ofFields[field]]);
        }
        return isUnchanged ? columns : columns.accepting(json, schema);
    }

    private boolean keepsAll(FieldType[] types) {
        for (FieldType type : types) {
            if (!value.isUsualFor(type) && !Columns.keeps(type, value.toAny(), Columns.isInferred(List.of(types)))) {
                return false;
            }
        }
        return true;
    }

    /** Converts a row that has been accepted. The result refers to the array, and is valid until the next call. */
    public RowValues convert(byte[] json, int from, int to) throws BadFormat {
        row.clear();
        int[] ofFields = object.read(json, from, to) ? layouts.current() : NO_COLUMNS;
        if (ofFields.length == 0) {
            Map<String, JsonValue> fields = JsonValue.fieldsOf(Arrays.copyOfRange(json, from, to));
            for (int column = 0; column < names.size(); column++) {
                set(column, fields.getOrDefault(names.get(column), JsonValue.NULL));
            }
        }
        for (int field = 0; field < ofFields.length; field++) {
            int column = ofFields[field];
            value.moveTo(field);
            boolean isSet = value.isNull()
                    || (columns.isTyped()
                            ? value.convert(choices[column][0], row, column)
                            : value.copyText(row, column));
            if (!isSet) {
                set(column, value.toAny());
            }
        }
        return row;
    }

    private void set(int column, JsonValue any) {
        FieldType type = choices[column][0];
        if (!any.isNullIn(type)) {
            row.set(column, columns.isTyped() ? Objects.requireNonNull(any.as(type), names.get(column)) : any.text());
        }
    }
}
