package io.splashdam.schemas.format;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.errors.SerializationException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Reads a message from Protobuf's JSON mapping. {@link JsonFormat} only reads the well-known types, because it accepts
 * values of wrong types and its errors do not name the field.
 */
final class ProtobufFromJson {
    private final ProtobufSymbols symbols;

    ProtobufFromJson(ProtobufSymbols symbols) {
        this.symbols = symbols;
    }

    Message message(Descriptor type, JsonNode json, FieldPath path) {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        if (type.getFile().getName().equals("google/protobuf/wrappers.proto")) {
            FieldDescriptor wrapped = type.findFieldByNumber(1);
            return message.setField(wrapped, value(wrapped, json, path)).build();
        }
        if (ProtobufToJson.hasOwnJson(type)) {
            return wellKnown(message, json, path);
        }
        path.expect(json.isObject(), "an object", json);
        if (ProtobufToJson.isAny(type) && !json.isEmpty()) {
            return any((ObjectNode) json, path);
        }
        for (Map.Entry<String, JsonNode> entry : json.properties()) {
            FieldPath at = path.field(entry.getKey());
            set(message, field(type, entry.getKey(), at), entry.getValue(), at);
        }
        if (!message.isInitialized()) {
            throw path.field(message.findInitializationErrors().get(0)).refuse("is required, but is missing");
        }
        return message.buildPartial();
    }

    /** {@link JsonFormat} alone would take February 30 for March 2, and round numbers. */
    private static Message wellKnown(Message.Builder message, JsonNode json, FieldPath path) {
        try {
            switch (message.getDescriptorForType().getName()) {
                case "Timestamp" -> DateTimeFormatter.ISO_OFFSET_DATE_TIME.parse(json.asString(""));
                case "Duration" ->
                    path.expect(json.asString("").matches("-?\\d+(\\.\\d{1,9})?s"), "seconds such as \"1.5s\"", json);
                default -> expectExactLeaves(json, path);
            }
            JsonFormat.parser().merge(json.toString(), message);
            return message.build();
        } catch (InvalidProtocolBufferException | DateTimeParseException e) {
            throw path.mismatch("a " + message.getDescriptorForType().getFullName(), json);
        }
    }

    private static void expectExactLeaves(JsonNode json, FieldPath path) {
        if (json.isNumber()) {
            Json.floating(json, false, path);
        } else if (json.isString()) {
            Json.string(json, path);
        }
        json.forEach(child -> expectExactLeaves(child, path));
    }

    private Message any(ObjectNode json, FieldPath path) {
        String url = Json.string(json.path("@type"), path.field("@type"));
        Descriptor type = symbols.message(url);
        ByteString content;
        if (type != null && !ProtobufToJson.hasOwnJson(type) && !ProtobufToJson.isAny(type)) {
            content = message(type, json.without("@type"), path).toByteString();
        } else if (json.size() != 2 || !json.has("value")) {
            throw path.refuse(
                    "must have only @type and value, because the schema has no fields for " + Json.shorten(url));
        } else if (type == null) {
            content = ByteString.copyFrom(Json.bytes(json.get("value"), path.field("value")));
        } else {
            content = message(type, json.get("value"), path.field("value")).toByteString();
        }
        return Any.newBuilder().setTypeUrl(url).setValue(content).build();
    }

    private FieldDescriptor field(Descriptor type, String name, FieldPath path) {
        FieldDescriptor field = name.startsWith("[") && name.endsWith("]")
                ? symbols.extension(name.substring(1, name.length() - 1))
                : type.getFields().stream()
                        .filter(candidate -> candidate.getName().equals(name)
                                || (candidate.getJsonName().equals(name) && type.findFieldByName(name) == null))
                        .findFirst()
                        .orElse(null);
        if (field == null || !field.getContainingType().equals(type)) {
            throw path.refuse("is not in the message " + type.getFullName());
        }
        return field;
    }

    private void set(Message.Builder message, FieldDescriptor field, JsonNode json, FieldPath path) {
        boolean isNullAValue =
                ProtobufToJson.isNull(field) || ProtobufPrinter.typeName(field).equals(".google.protobuf.Value");
        if (json.isNull() && (field.isRepeated() || !isNullAValue)) {
            return;
        }
        if (field.getRealContainingOneof() != null && message.hasOneof(field.getContainingOneof())) {
            throw path.refuse("shares a oneof with "
                    + message.getOneofFieldDescriptor(field.getContainingOneof())
                            .getName() + ", which is also set");
        }
        if (field.isRepeated() ? message.getRepeatedFieldCount(field) > 0 : message.hasField(field)) {
            throw path.refuse("is set twice, under both of its names");
        }
        if (field.isMapField()) {
            path.expect(json.isObject(), "an object", json);
            Set<Object> keys = new HashSet<>();
            for (Map.Entry<String, JsonNode> property : json.properties()) {
                FieldPath at = path.field(property.getKey());
                Message entry = entry(field.getMessageType(), property, at);
                if (!keys.add(entry.getField(field.getMessageType().findFieldByNumber(1)))) {
                    throw at.refuse("equals another key of its map");
                }
                message.addRepeatedField(field, entry);
            }
        } else if (field.isRepeated()) {
            path.expect(json.isArray(), "an array", json);
            for (int i = 0; i < json.size(); i++) {
                message.addRepeatedField(field, value(field, json.get(i), path.item(i)));
            }
        } else {
            message.setField(field, value(field, json, path));
        }
    }

    private Message entry(Descriptor type, Map.Entry<String, JsonNode> entry, FieldPath path) {
        List<FieldDescriptor> fields = type.getFields();
        JsonNode key = StringNode.valueOf(entry.getKey());
        return DynamicMessage.newBuilder(type)
                .setField(
                        fields.get(0),
                        value(
                                fields.get(0),
                                fields.get(0).getType() == FieldDescriptor.Type.BOOL ? unquoted(key) : key,
                                path))
                .setField(fields.get(1), value(fields.get(1), entry.getValue(), path))
                .build();
    }

    private Object value(FieldDescriptor field, JsonNode json, FieldPath path) {
        return switch (field.getType()) {
            case INT32, SINT32, SFIXED32 -> (int) Json.integer(unquoted(json), Integer.SIZE, true, path);
            case UINT32, FIXED32 -> (int) Json.integer(unquoted(json), Integer.SIZE, false, path);
            case INT64, SINT64, SFIXED64 -> Json.integer(unquoted(json), Long.SIZE, true, path);
            case UINT64, FIXED64 -> Json.integer(unquoted(json), Long.SIZE, false, path);
            case FLOAT -> (float) Json.floating(unquoted(json), true, path);
            case DOUBLE -> Json.floating(unquoted(json), false, path);
            case STRING -> Json.string(json, path);
            case BYTES -> ByteString.copyFrom(Json.bytes(json, path));
            case MESSAGE, GROUP -> message(field.getMessageType(), json, path);
            case ENUM -> symbol(field, json, path);
            case BOOL -> {
                path.expect(json.isBoolean(), "true or false", json);
                yield json.booleanValue();
            }
        };
    }

    private static EnumValueDescriptor symbol(FieldDescriptor field, JsonNode json, FieldPath path) {
        EnumDescriptor type = field.getEnumType();
        EnumValueDescriptor symbol = json.isString() ? type.findValueByName(json.asString()) : null;
        if (json.isInt() || (json.isNull() && ProtobufToJson.isNull(field))) {
            symbol = field.legacyEnumFieldTreatedAsClosed()
                    ? type.findValueByNumber(json.intValue(0))
                    : type.findValueByNumberCreatingIfUnknown(json.intValue(0));
        }
        if (symbol == null) {
            throw path.mismatch("a value of " + type.getFullName(), json);
        }
        return symbol;
    }

    /** Returns the number or boolean in a string, and otherwise the argument. */
    private static JsonNode unquoted(JsonNode json) {
        try {
            JsonNode content = json.isString() ? Json.readDocument(json.asString()) : json;
            return content.isNumber() || content.isBoolean() ? content : json;
        } catch (SerializationException e) {
            return json;
        }
    }
}
