package io.splashdam.parquet;

import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.internal.parse.JsonTokens;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.CharacterCodingException;
import java.time.DateTimeException;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.JsonLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.ListLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.MapKeyValueTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.MapLogicalTypeAnnotation;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Type.Repetition;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Writes a row as a JSON object. Structs and maps become objects, and lists become arrays. */
final class RowJson {
    private static final JsonFactory JSON = JsonTokens.newFactory();

    private final JsonGenerator out;
    private final boolean readsBinaryAsString;

    private RowJson(JsonGenerator out, boolean readsBinaryAsString) {
        this.out = out;
        this.readsBinaryAsString = readsBinaryAsString;
    }

    static byte[] of(Group row, boolean readsBinaryAsString) throws BadFormat {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
        try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
            new RowJson(out, readsBinaryAsString).struct(row);
        }
        return bytes.toByteArray();
    }

    private void struct(Group group) throws BadFormat {
        out.writeStartObject();
        for (int field = 0; field < group.getType().getFieldCount(); field++) {
            out.writeName(group.getType().getFieldName(field));
            field(group, field);
        }
        out.writeEndObject();
    }

    private void field(Group group, int field) throws BadFormat {
        int count = group.getFieldRepetitionCount(field);
        if (group.getType().getType(field).isRepetition(Repetition.REPEATED)) {
            out.writeStartArray();
            for (int index = 0; index < count; index++) {
                value(group, field, index);
            }
            out.writeEndArray();
        } else if (count == 0) {
            out.writeNull();
        } else {
            value(group, field, 0);
        }
    }

    private void value(Group group, int field, int index) throws BadFormat {
        Type type = group.getType().getType(field);
        LogicalTypeAnnotation logical = type.getLogicalTypeAnnotation();
        if (logical instanceof JsonLogicalTypeAnnotation) {
            out.writeRawValue(scalar(group, field, index).toString());
        } else if (type.isPrimitive()) {
            write(scalar(group, field, index));
        } else if (logical instanceof ListLogicalTypeAnnotation) {
            list(group.getGroup(field, index));
        } else if (logical instanceof MapLogicalTypeAnnotation || logical instanceof MapKeyValueTypeAnnotation) {
            map(group.getGroup(field, index));
        } else {
            struct(group.getGroup(field, index));
        }
    }

    /** Older writers leave out the group around each element. These rules are those of Parquet's LogicalTypes.md. */
    private void list(Group list) throws BadFormat {
        Type repeated = list.getType().getType(0);
        if (repeated.isPrimitive()
                || repeated.asGroupType().getFieldCount() > 1
                || repeated.getName().equals("array")
                || repeated.getName().endsWith("_tuple")) {
            field(list, 0);
            return;
        }
        out.writeStartArray();
        for (int index = 0; index < list.getFieldRepetitionCount(0); index++) {
            field(list.getGroup(0, index), 0);
        }
        out.writeEndArray();
    }

    private void map(Group map) throws BadFormat {
        out.writeStartObject();
        for (int index = 0; index < map.getFieldRepetitionCount(0); index++) {
            Group entry = map.getGroup(0, index);
            if (entry.getType().getFieldCount() != 2
                    || !entry.getType().getType(0).isPrimitive()) {
                throw new BadFormat("the column " + map.getType().getName() + " is a map with nested keys or without"
                        + " values, which JSON cannot represent; export it as a list");
            }
            out.writeName(scalar(entry, 0, 0).toString());
            field(entry, 1);
        }
        out.writeEndObject();
    }

    private Object scalar(Group group, int field, int index) throws BadFormat {
        try {
            return Scalars.of(group, field, index, readsBinaryAsString);
        } catch (CharacterCodingException | DateTimeException e) {
            Type type = group.getType().getType(field);
            throw new BadFormat("the column " + type.getName() + " has a value that is not valid for its type "
                    + type.getLogicalTypeAnnotation());
        }
    }

    /** The generator writes NaN and infinity as strings. */
    private void write(Object scalar) {
        switch (scalar) {
            case String text -> out.writeString(text);
            case Long number -> out.writeNumber(number);
            case Double number -> out.writeNumber(number);
            case Float number -> out.writeNumber(number);
            case Boolean flag -> out.writeBoolean(flag);
            case BigDecimal decimal -> out.writeNumber(decimal.toPlainString());
            case BigInteger number -> out.writeNumber(number);
            default -> throw new IllegalStateException("Expected a scalar of JSON, but found " + scalar.getClass());
        }
    }
}
