package io.splashdam.parquet;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.splashdam.pipeline.internal.row.TextBuffer;
import io.splashdam.pipeline.internal.row.TopicReaders;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.ListLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.MapKeyValueTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.MapLogicalTypeAnnotation;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Type.Repetition;
import org.jspecify.annotations.Nullable;

/**
 * Writes the JSON of a field directly from its columns. Structs and maps become objects, and lists become arrays. The levels of
 * its first column say whether a field is present, and whether it is repeated. Owned by one thread.
 */
final class Field {
    private static final byte[] NULL = "null".getBytes(US_ASCII);
    private static final byte[] EMPTY_ARRAY = "[]".getBytes(US_ASCII);

    private enum Shape {
        SCALAR,
        STRUCT,
        LIST,
        /** The group around an element of a list. */
        ELEMENT,
        MAP,
        /** The group with a key and a value of a map. */
        ENTRY
    }

    private final Type type;
    private final Shape shape;
    private final boolean isRepeated;
    private final int definitionLevel;
    private final int repetitionLevel;
    private final Field[] children;
    private final Column[] columns;
    private final RowJson row;
    private final TextBuffer json;

    /** The name with its quotes and its colon. */
    private final byte[] label;

    /** Creates the field for all rows of a row group. */
    static Field root(GroupType schema, Function<Place, Column> columns, RowJson row) {
        return new Field(schema, new Place(List.of(), List.of(), 0, 0), Shape.STRUCT, columns, row);
    }

    /**
     * Locates a field in the schema.
     *
     * @param field the path without the groups of lists and maps
     */
    record Place(List<String> path, List<String> field, int definitionLevel, int repetitionLevel) {
        private Place of(Type child, @Nullable String name) {
            return new Place(
                    with(path, child.getName()),
                    name == null ? field : with(field, name),
                    definitionLevel + (child.isRepetition(Repetition.REQUIRED) ? 0 : 1),
                    repetitionLevel + (child.isRepetition(Repetition.REPEATED) ? 1 : 0));
        }

        private static List<String> with(List<String> names, String last) {
            return Stream.concat(names.stream(), Stream.of(last)).toList();
        }
    }

    private Field(Type type, Place place, Shape ofParent, Function<Place, Column> columnAt, RowJson row) {
        this.type = type;
        this.shape = shapeOf(type, ofParent);
        this.isRepeated = type.isRepetition(Repetition.REPEATED);
        this.definitionLevel = place.definitionLevel;
        this.repetitionLevel = place.repetitionLevel;
        this.row = row;
        this.json = row.json();
        List<Type> fields = type.isPrimitive() ? List.of() : type.asGroupType().getFields();
        this.children = fields.stream()
                .map(child -> new Field(child, place.of(child, nameInJson(child)), shape, columnAt, row))
                .toArray(Field[]::new);
        this.columns = type.isPrimitive()
                ? new Column[] {columnAt.apply(place)}
                : Arrays.stream(children)
                        .flatMap(child -> Arrays.stream(child.columns))
                        .toArray(Column[]::new);
        var name = new TextBuffer();
        name.writeString(type.getName());
        name.write(':');
        this.label = name.toBytes();
    }

    /** Returns null for a child that is no field of a class. */
    private @Nullable String nameInJson(Type child) {
        boolean isKey = shape == Shape.ENTRY && type.asGroupType().getFieldIndex(child.getName()) == 0;
        return shape == Shape.STRUCT ? child.getName() : isKey ? TopicReaders.KEYS : null;
    }

    private static Shape shapeOf(Type type, Shape ofParent) {
        LogicalTypeAnnotation logical = type.getLogicalTypeAnnotation();
        if (type.isPrimitive()) {
            return Shape.SCALAR;
        } else if (ofParent == Shape.MAP) {
            return Shape.ENTRY;
        } else if (ofParent == Shape.LIST && wrapsElement(type.asGroupType())) {
            return Shape.ELEMENT;
        } else if (logical instanceof MapLogicalTypeAnnotation || logical instanceof MapKeyValueTypeAnnotation) {
            return Shape.MAP;
        }
        return logical instanceof ListLogicalTypeAnnotation ? Shape.LIST : Shape.STRUCT;
    }

    /** Older writers leave out the group around each element. These rules are those of Parquet's LogicalTypes.md. */
    private static boolean wrapsElement(GroupType repeated) {
        return repeated.getFieldCount() == 1
                && !repeated.getName().equals("array")
                && !repeated.getName().endsWith("_tuple");
    }

    /** Writes the next value, which must be present. */
    void writeValue() {
        switch (shape) {
            case SCALAR -> columns[0].writeValue();
            case STRUCT, ENTRY -> writeStruct();
            case LIST, ELEMENT -> children[0].write();
            case MAP -> writeMap(children[0]);
        }
    }

    private void write() {
        if (isAbsent()) {
            json.write(isRepeated ? EMPTY_ARRAY : NULL);
            skipAbsent();
        } else if (isRepeated) {
            char separator = '[';
            do {
                json.write(separator);
                separator = ',';
                writeValue();
            } while (repeats());
            json.write(']');
        } else {
            writeValue();
        }
    }

    private void writeStruct() {
        json.write('{');
        for (int i = 0; i < children.length; i++) {
            if (i > 0) {
                json.write(',');
            }
            json.write(children[i].label);
            int from = json.size();
            children[i].write();
            row.onField(children[i].type, from);
        }
        json.write('}');
    }

    private void writeMap(Field entries) {
        json.write('{');
        if (entries.isAbsent()) {
            entries.skipAbsent();
        } else {
            writeEntry(entries);
            while (entries.repeats()) {
                json.write(',');
                writeEntry(entries);
            }
        }
        json.write('}');
    }

    private void writeEntry(Field entry) {
        if (entry.children.length != 2 || entry.children[0].shape != Shape.SCALAR || entry.children[0].isAbsent()) {
            row.reject(
                    "the column " + type.getName() + " is a map with nested keys or without values, which JSON cannot"
                            + " represent; export it as a list");
            entry.writeValue();
            return;
        }
        entry.columns[0].writeName();
        json.write(':');
        entry.children[1].write();
    }

    private boolean isAbsent() {
        return columns[0].definitionLevel() < definitionLevel;
    }

    private boolean repeats() {
        return isRepeated && columns[0].repetitionLevel() == repetitionLevel;
    }

    /** Each column has one entry for an absent field. */
    private void skipAbsent() {
        for (Column column : columns) {
            column.skipAbsent();
        }
    }
}
