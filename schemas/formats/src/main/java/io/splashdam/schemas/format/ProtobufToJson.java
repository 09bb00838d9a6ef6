package io.splashdam.schemas.format;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import com.google.protobuf.util.JsonFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JsonGenerator;

/**
 * Prints a message in Protobuf's JSON mapping. {@link JsonFormat} only prints the well-known types, because it fails
 * for an {@code Any} of an unknown type and does not limit nested ones. Such an {@code Any} has its bytes in Base64.
 */
final class ProtobufToJson {
    /** Each level copies the bytes of the levels within it. */
    private static final int MAX_ANY_DEPTH = 4;

    /** A step stands for about 32 bytes of the heap. */
    private static final int STEPS_PER_MESSAGE = 6;

    private static final JsonFormat.Printer WELL_KNOWN = JsonFormat.printer().omittingInsignificantWhitespace();
    static final Set<String> FILES_WITH_OWN_JSON = Set.of(
            "google/protobuf/duration.proto",
            "google/protobuf/field_mask.proto",
            "google/protobuf/struct.proto",
            "google/protobuf/timestamp.proto",
            "google/protobuf/wrappers.proto");

    private final ProtobufSymbols symbols;
    private final JsonGenerator out;
    private final Steps memory = new Steps(0);
    private final boolean isRow;
    private int anyDepth;

    private ProtobufToJson(ProtobufSymbols symbols, JsonGenerator out, boolean isRow) {
        this.symbols = symbols;
        this.out = out;
        this.isRow = isRow;
    }

    static String convert(Descriptor type, ByteBuffer bytes, ProtobufSymbols symbols, boolean isRow) {
        return Json.decode(bytes.remaining(), out -> {
            var printer = new ProtobufToJson(symbols, out, isRow);
            printer.message(printer.parse(type, UnsafeByteOperations.unsafeWrap(bytes)));
        });
    }

    private Message parse(Descriptor type, ByteString bytes) throws IOException {
        reserveMemory(type, bytes.newCodedInput(), 0);
        return DynamicMessage.parseFrom(type, bytes, symbols.extensions());
    }

    /** Counts the messages before they are created, because two bytes can describe one with thousands of slots. */
    private void reserveMemory(Descriptor type, CodedInputStream in, int depth) throws IOException {
        memory.spend(STEPS_PER_MESSAGE + type.getOneofs().size() / 8);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = symbols.field(type, WireFormat.getTagFieldNumber(tag));
            Descriptor nested =
                    field != null && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && depth < Json.MAX_DEPTH
                            ? field.getMessageType()
                            : null;
            if (nested != null && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                int outer = in.pushLimit(in.readRawVarint32());
                reserveMemory(nested, in, depth + 1);
                in.popLimit(outer);
            } else if (nested != null && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_START_GROUP) {
                reserveMemory(nested, in, depth + 1);
            } else if (WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_END_GROUP || !in.skipField(tag)) {
                return;
            }
        }
    }

    static boolean hasOwnJson(Descriptor type) {
        return FILES_WITH_OWN_JSON.contains(type.getFile().getName())
                && !type.getOptions().getMapEntry();
    }

    static boolean isAny(Descriptor type) {
        return type.equals(Any.getDescriptor());
    }

    private void message(Message message) throws IOException {
        Descriptor type = message.getDescriptorForType();
        if (isRow
                && type.getFile().getName().equals("google/protobuf/wrappers.proto")
                && type.getFields().size() == 1) {
            value(type.getFields().get(0), message.getField(type.getFields().get(0)));
            return;
        }
        if (hasOwnJson(type)) {
            out.writeRawValue(WELL_KNOWN.print(message));
            return;
        }
        out.writeStartObject();
        if (isAny(type) && message.getSerializedSize() > 0) {
            any(Any.newBuilder().mergeFrom(message).build());
        } else {
            fields(message);
        }
        out.writeEndObject();
    }

    private void any(Any any) throws IOException {
        out.writeStringProperty("@type", any.getTypeUrl());
        Descriptor type = symbols.message(any.getTypeUrl());
        if (type == null) {
            out.writeBinaryProperty("value", any.getValue().toByteArray());
            return;
        }
        if (++anyDepth > MAX_ANY_DEPTH) {
            throw new IOException("More than " + MAX_ANY_DEPTH + " messages of the type Any are nested.");
        }
        Message content = parse(type, any.getValue());
        if (hasOwnJson(type) || isAny(type)) {
            out.writeName("value");
            message(content);
        } else {
            fields(content);
        }
        anyDepth--;
    }

    private void fields(Message message) throws IOException {
        // A search must find default values. In a row, the column of a missing field would also keep its old value.
        Set<FieldDescriptor> fields =
                new LinkedHashSet<>(message.getDescriptorForType().getFields());
        fields.removeIf(field -> !isRow && field.hasPresence() && !message.hasField(field));
        fields.addAll(message.getAllFields().keySet());
        for (FieldDescriptor field : fields) {
            out.writeName(field.isExtension() ? "[" + field.getFullName() + "]" : field.getName());
            boolean hasDefault = field.hasDefaultValue() && field.getRealContainingOneof() == null;
            if (field.hasPresence() && !message.hasField(field) && !hasDefault) {
                out.writeNull();
            } else if (field.isMapField()) {
                map(field.getMessageType().getFields(), (List<?>) message.getField(field));
            } else if (field.isRepeated()) {
                out.writeStartArray();
                for (Object item : (List<?>) message.getField(field)) {
                    value(field, item);
                }
                out.writeEndArray();
            } else {
                value(field, message.getField(field));
            }
        }
    }

    private void map(List<FieldDescriptor> keyAndValue, List<?> entries) throws IOException {
        // Of equal keys, the last one counts.
        Map<String, Object> values = new LinkedHashMap<>();
        for (Object entry : entries) {
            values.put(
                    text(keyAndValue.get(0), ((Message) entry).getField(keyAndValue.get(0))),
                    ((Message) entry).getField(keyAndValue.get(1)));
        }
        out.writeStartObject();
        for (Map.Entry<String, Object> entry : values.entrySet()) {
            out.writeName(entry.getKey());
            value(keyAndValue.get(1), entry.getValue());
        }
        out.writeEndObject();
    }

    private void value(FieldDescriptor field, Object value) throws IOException {
        switch (field.getJavaType()) {
            case INT, BOOLEAN -> out.writeRawValue(text(field, value));
            case LONG -> out.writeRawValue(isRow ? text(field, value) : '"' + text(field, value) + '"');
            case STRING -> out.writeString((String) value);
            case FLOAT -> out.writeNumber((Float) value);
            case DOUBLE -> out.writeNumber((Double) value);
            case BYTE_STRING -> Json.writeBytes(((ByteString) value).toByteArray(), isRow, out);
            case MESSAGE -> message((Message) value);
            case ENUM -> {
                EnumValueDescriptor symbol = (EnumValueDescriptor) value;
                if (isNull(field)) {
                    out.writeNull();
                } else if (symbol.getIndex() < 0) {
                    out.writeNumber(symbol.getNumber());
                } else {
                    out.writeString(symbol.getName());
                }
            }
        }
    }

    static boolean isNull(FieldDescriptor field) {
        return ProtobufPrinter.typeName(field).equals(".google.protobuf.NullValue");
    }

    private static String text(FieldDescriptor field, Object value) {
        return switch (field.getType()) {
            case UINT32, FIXED32 -> Integer.toUnsignedString((Integer) value);
            case UINT64, FIXED64 -> Long.toUnsignedString((Long) value);
            default -> value.toString();
        };
    }
}
