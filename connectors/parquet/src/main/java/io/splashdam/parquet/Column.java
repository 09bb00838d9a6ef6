package io.splashdam.parquet;

import io.splashdam.pipeline.internal.row.TextBuffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.CharacterCodingException;
import java.time.DateTimeException;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.JsonLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;

/** Writes the values of one primitive column of a row group as JSON. Owned by one thread. */
final class Column {
    /** Texts and integers are written without an object. */
    private enum Form {
        TEXT,
        INT,
        LONG,
        JSON,
        OTHER
    }

    private final ColumnReader values;
    private final PrimitiveType type;
    private final Form form;
    private final RowJson row;
    private final TextBuffer json;

    /** @param type that of the column, with the annotation by which it is read */
    Column(ColumnReader values, PrimitiveType type, RowJson row) {
        this.values = values;
        this.type = type;
        this.form = formOf(type);
        this.row = row;
        this.json = row.json();
    }

    private static Form formOf(PrimitiveType type) {
        LogicalTypeAnnotation logical = type.getLogicalTypeAnnotation();
        boolean isSigned = logical == null || (logical instanceof IntLogicalTypeAnnotation number && number.isSigned());
        return switch (type.getPrimitiveTypeName()) {
            case INT32 -> isSigned ? Form.INT : Form.OTHER;
            case INT64 -> isSigned ? Form.LONG : Form.OTHER;
            case BINARY ->
                logical instanceof JsonLogicalTypeAnnotation
                        ? Form.JSON
                        : Scalars.isText(logical) ? Form.TEXT : Form.OTHER;
            default -> Form.OTHER;
        };
    }

    int definitionLevel() {
        return values.getCurrentDefinitionLevel();
    }

    /** Returns 0 after the last value. */
    int repetitionLevel() {
        return values.getCurrentRepetitionLevel();
    }

    void skipAbsent() {
        values.consume();
    }

    /** Writes the present value, and moves to the next one. */
    void writeValue() {
        switch (form) {
            case INT -> json.writeNumber(values.getInteger());
            case LONG -> json.writeNumber(values.getLong());
            case TEXT -> writeText();
            case JSON -> writeJson();
            case OTHER -> write(scalar());
        }
        values.consume();
    }

    /** Does the same for the key of a map. */
    void writeName() {
        if (form == Form.TEXT) {
            writeText();
        } else {
            json.writeString(scalar().toString());
        }
        values.consume();
    }

    private void writeText() {
        json.write('"');
        if (json.escapeFrom(copyBytes())) {
            json.write('"');
        } else {
            reject();
        }
    }

    private void writeJson() {
        if (!row.isPlainJson(copyBytes())) {
            // This rejects invalid UTF-8.
            scalar();
        }
    }

    /** Returns the index at which the bytes begin. */
    private int copyBytes() {
        int from = json.size();
        try {
            values.getBinary().writeTo(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return from;
    }

    private Object scalar() {
        try {
            return Scalars.of(values, type);
        } catch (CharacterCodingException | DateTimeException e) {
            reject();
            return "";
        }
    }

    private void reject() {
        row.reject("the column " + type.getName() + " has a value that is not valid for its type "
                + type.getLogicalTypeAnnotation());
    }

    /** JSON has no numbers for NaN and infinity. */
    private void write(Object scalar) {
        switch (scalar) {
            case String text -> json.writeString(text);
            case BigDecimal decimal -> json.write(decimal.toPlainString());
            case Double number when !Double.isFinite(number) -> json.writeString(number.toString());
            case Float number when !Float.isFinite(number) -> json.writeString(number.toString());
            default -> json.write(scalar.toString());
        }
    }
}
