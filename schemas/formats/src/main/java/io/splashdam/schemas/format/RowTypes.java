package io.splashdam.schemas.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import tools.jackson.databind.JsonNode;

/** Names the types for {@link ParsedSchema#rowTypes}. Each format has a class, so that it loads only its own library. */
final class RowTypes {
    private RowTypes() {}

    static final class OfAvro {
        private OfAvro() {}

        static Map<String, String> fields(Schema schema) {
            Map<String, String> types = new LinkedHashMap<>();
            Schema row = withoutNull(schema);
            if (row.getType() == Schema.Type.RECORD) {
                row.getFields().forEach(field -> types.put(field.name(), name(withoutNull(field.schema()))));
            }
            return Collections.unmodifiableMap(types);
        }

        private static Schema withoutNull(Schema type) {
            List<Schema> branches = type.isUnion()
                    ? type.getTypes().stream()
                            .filter(each -> !each.isNullable())
                            .toList()
                    : List.of();
            return branches.size() == 1 ? branches.get(0) : type;
        }

        private static String name(Schema type) {
            AvroTime time = AvroTime.ofColumn(type);
            LogicalTypes.Decimal decimal = AvroToJson.decimal(type);
            String ofDebezium = DebeziumValues.rowType(type);
            if (time != null) {
                return name(time);
            } else if (decimal != null) {
                return "decimal(" + decimal.getPrecision() + "," + decimal.getScale() + ")";
            } else if (AvroToJson.isUuid(type)) {
                return "uuid";
            } else if (ofDebezium != null) {
                return ofDebezium;
            }
            return switch (type.getType()) {
                case BOOLEAN, INT, LONG, FLOAT, DOUBLE -> type.getType().getName();
                case STRING, ENUM -> "text";
                case BYTES, FIXED -> "bytes";
                case NULL, UNION, ARRAY, MAP, RECORD -> "json";
            };
        }

        private static String name(AvroTime time) {
            if (time.origin() instanceof LocalDate) {
                return "date";
            }
            String digits = time.unit() == ChronoUnit.MILLIS ? "(3)" : time.unit() == ChronoUnit.NANOS ? "(9)" : "";
            String zone = time.origin() instanceof Instant ? "tz" : "";
            return (time.origin() instanceof LocalTime ? "time" : "timestamp" + zone) + digits;
        }
    }

    static final class OfProtobuf {
        private OfProtobuf() {}

        static Map<String, String> fields(Descriptor message) {
            Map<String, String> types = new LinkedHashMap<>();
            if (!ProtobufToJson.hasOwnJson(message) && !ProtobufToJson.isAny(message)) {
                message.getFields()
                        .forEach(field -> types.put(field.getName(), field.isRepeated() ? "json" : name(field)));
            }
            return Collections.unmodifiableMap(types);
        }

        private static String name(FieldDescriptor field) {
            return switch (field.getType()) {
                case BOOL -> "boolean";
                case INT32, SINT32, SFIXED32 -> "int";
                case INT64, SINT64, SFIXED64, UINT32, FIXED32 -> "long";
                case UINT64, FIXED64 -> "decimal(20,0)";
                case FLOAT -> "float";
                case DOUBLE -> "double";
                case STRING, ENUM -> "text";
                case BYTES -> "bytes";
                case MESSAGE, GROUP -> name(field.getMessageType());
            };
        }

        private static String name(Descriptor message) {
            return switch (message.getFile().getName()) {
                case "google/protobuf/timestamp.proto" -> "timestamptz(9)";
                case "google/protobuf/duration.proto", "google/protobuf/field_mask.proto" -> "text";
                case "google/protobuf/wrappers.proto" ->
                    message.getFields().size() == 1
                                    && message.getFields().get(0).getJavaType() != FieldDescriptor.JavaType.MESSAGE
                            ? name(message.getFields().get(0))
                            : "json";
                default -> "json";
            };
        }
    }

    static final class OfJson {
        private static final int MAX_HOPS = 20;

        private OfJson() {}

        static Map<String, String> fields(JsonNode bundle) {
            Map<String, String> types = new LinkedHashMap<>();
            resolve(bundle, bundle)
                    .path("properties")
                    .properties()
                    .forEach(field -> types.put(field.getKey(), name(resolve(field.getValue(), bundle))));
            return Collections.unmodifiableMap(types);
        }

        /** Follows references, and choices between null and one other schema. */
        private static JsonNode resolve(JsonNode start, JsonNode bundle) {
            JsonNode schema = start;
            for (int hop = 0; hop < MAX_HOPS && !schema.has("type") && !schema.has("properties"); hop++) {
                List<JsonNode> choices = withoutNull(schema.has("oneOf") ? schema.path("oneOf") : schema.path("anyOf"));
                if (schema.path("$ref").asString("").startsWith("#/")) {
                    schema = bundle.at(schema.path("$ref").asString("").substring(1));
                } else if (choices.size() == 1) {
                    schema = choices.get(0);
                }
            }
            return schema;
        }

        private static List<JsonNode> withoutNull(JsonNode choices) {
            List<JsonNode> rest = new ArrayList<>();
            choices.forEach(rest::add);
            rest.removeIf(each ->
                    (each.isObject() ? each.path("type") : each).asString("").equals("null"));
            return rest;
        }

        private static String name(JsonNode schema) {
            List<JsonNode> types = withoutNull(schema.path("type"));
            return switch ((types.size() == 1 ? types.get(0) : schema.path("type")).asString("")) {
                case "boolean" -> "boolean";
                case "integer" -> "long";
                case "number" -> "decimal";
                case "string" ->
                    switch (schema.path("format").asString("")) {
                        case "date" -> "date";
                        case "date-time" -> "timestamptz(9)";
                        case "uuid" -> "uuid";
                        default -> "text";
                    };
                default -> schema.path("enum").path(0).isString() ? "text" : "json";
            };
        }
    }
}
