package io.splashdam.schemas.format;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.io.Decoder;
import org.apache.avro.io.DecoderFactory;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Prints Avro's binary encoding as JSON. It creates no objects of the schema, and trusts no length in the payload. */
final class AvroToJson {
    private final ByteArrayInputStream bytes;
    private final Decoder in;
    private final JsonGenerator out;
    private final boolean isRow;

    private AvroToJson(byte[] payload, JsonGenerator out, boolean isRow) {
        this.bytes = new ByteArrayInputStream(payload);
        this.in = DecoderFactory.get().directBinaryDecoder(bytes, null);
        this.out = out;
        this.isRow = isRow;
    }

    static String convert(Schema schema, ByteBuffer payload, boolean isRow) {
        byte[] copy = new byte[payload.remaining()];
        payload.duplicate().get(copy);
        return Json.decode(copy.length, out -> {
            AvroToJson converter = new AvroToJson(copy, out, isRow);
            if (schema.getType() == Schema.Type.BYTES) {
                // In Confluent's wire format, a value of the schema "bytes" has no length.
                converter.writeBytes(schema, copy);
                return;
            }
            converter.write(schema);
            require(converter.bytes.available() == 0, "Bytes are left after the end of the value.");
        });
    }

    private void write(Schema type) throws IOException {
        switch (type.getType()) {
            case NULL -> out.writeNull();
            case BOOLEAN -> out.writeBoolean(in.readBoolean());
            case INT -> writeInteger(type, in.readInt());
            case LONG -> writeInteger(type, in.readLong());
            case FLOAT -> out.writeNumber(in.readFloat());
            case DOUBLE -> out.writeNumber(in.readDouble());
            case STRING -> out.writeString(readString());
            case BYTES -> writeBytes(type, read(in.readLong()));
            case FIXED -> writeBytes(type, read(type.getFixedSize()));
            case ENUM -> out.writeString(select(type.getEnumSymbols()));
            case UNION -> writeBranch(type, select(type.getTypes()));
            case ARRAY -> {
                out.writeStartArray();
                for (long left = in.readArrayStart(); left > 0; left = left > 1 ? left - 1 : in.arrayNext()) {
                    write(type.getElementType());
                }
                out.writeEndArray();
            }
            case MAP -> {
                out.writeStartObject();
                for (long left = in.readMapStart(); left > 0; left = left > 1 ? left - 1 : in.mapNext()) {
                    out.writeName(readString());
                    write(type.getValueType());
                }
                out.writeEndObject();
            }
            case RECORD -> writeRecord(type);
        }
    }

    private void writeRecord(Schema type) throws IOException {
        if (isRow && DebeziumValues.isValue(type)) {
            Map<String, Object> fields = new HashMap<>();
            for (Schema.Field field : type.getFields()) {
                readScalar(field.name(), field.schema(), fields);
            }
            DebeziumValues.write(type, fields, out);
            return;
        }
        out.writeStartObject();
        for (Schema.Field field : type.getFields()) {
            out.writeName(field.name());
            write(field.schema());
        }
        out.writeEndObject();
    }

    private void readScalar(String name, Schema type, Map<String, Object> fields) throws IOException {
        switch (type.getType()) {
            case NULL -> {}
            case UNION -> readScalar(name, select(type.getTypes()), fields);
            case INT, LONG -> fields.put(name, in.readLong());
            case STRING -> fields.put(name, readString());
            case BYTES -> fields.put(name, read(in.readLong()));
            default -> throw new IOException("The field " + name + " of a type of Debezium has an unknown type.");
        }
    }

    private void writeBranch(Schema union, Schema branch) throws IOException {
        if (branch.isNullable() || !isAmbiguous(union)) {
            write(branch);
            return;
        }
        out.writeStartObject();
        out.writeName(branch.getFullName());
        write(branch);
        out.writeEndObject();
    }

    /** Returns true if two branches are objects in JSON, or two are strings. Values then name their branch. */
    static boolean isAmbiguous(Schema union) {
        int objects = 0;
        int strings = 0;
        for (Schema branch : union.getTypes()) {
            switch (branch.getType()) {
                case RECORD, MAP -> objects++;
                case STRING, ENUM, BYTES, FIXED -> strings++;
                default -> strings += AvroTime.ofColumn(branch) == null ? 0 : 1;
            }
            if (objects > 1 || strings > 1) {
                return true;
            }
        }
        return false;
    }

    private void writeInteger(Schema type, long value) throws IOException {
        AvroTime time = isRow ? AvroTime.ofColumn(type) : AvroTime.of(type);
        String text = isRow ? DebeziumValues.text(type, value) : null;
        if (text == null && time != null) {
            text = time.format(value);
        }
        if (text == null) {
            out.writeNumber(value);
        } else {
            out.writeString(text);
        }
    }

    private void writeBytes(Schema type, byte[] value) throws IOException {
        LogicalTypes.Decimal decimal = decimal(type);
        String bits = isRow ? DebeziumValues.bits(type, value) : null;
        if (bits != null) {
            out.writeString(bits);
        } else if (decimal != null) {
            require(value.length <= Json.MAX_DIGITS, "A decimal has too many digits.");
            out.writeNumber(new BigDecimal(new BigInteger(value), decimal.getScale()).toPlainString());
        } else if (isUuid(type)) {
            ByteBuffer halves = ByteBuffer.wrap(value);
            out.writeString(new UUID(halves.getLong(), halves.getLong()).toString());
        } else {
            Json.writeBytes(value, isRow, out);
        }
    }

    static LogicalTypes.@Nullable Decimal decimal(Schema type) {
        return type.getLogicalType() instanceof LogicalTypes.Decimal decimal
                        && decimal.getPrecision() <= Json.MAX_DIGITS
                ? decimal
                : null;
    }

    static boolean isUuid(Schema type) {
        return type.getLogicalType() != null && type.getLogicalType().getName().equals("uuid");
    }

    private <T> T select(List<T> choices) throws IOException {
        int index = in.readInt();
        require(index >= 0 && index < choices.size(), "An enum or a union has an unknown index.");
        return choices.get(index);
    }

    private String readString() throws IOException {
        return Json.utf8(ByteBuffer.wrap(read(in.readLong())));
    }

    private byte[] read(long length) throws IOException {
        require(length >= 0 && length <= bytes.available(), "A length exceeds the rest of the payload.");
        return bytes.readNBytes((int) length);
    }

    private static void require(boolean isValid, String problem) throws IOException {
        if (!isValid) {
            throw new IOException(problem);
        }
    }
}
