package io.splashdam.schemas.format;

import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Copies the default of a field, which Avro keeps as a tree of Jackson 2. A copy by text would lose -0.0 and NaN. */
final class AvroDefaults {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private AvroDefaults() {}

    static JsonNode of(Schema.Field field) {
        return copy(Accessor.defaultValue(field));
    }

    private static JsonNode copy(com.fasterxml.jackson.databind.JsonNode value) {
        return switch (value.getNodeType()) {
            case OBJECT -> {
                ObjectNode object = NODES.objectNode();
                value.properties().forEach(field -> object.set(field.getKey(), copy(field.getValue())));
                yield object;
            }
            case ARRAY -> {
                ArrayNode array = NODES.arrayNode();
                value.forEach(element -> array.add(copy(element)));
                yield array;
            }
            case NUMBER ->
                switch (value.numberType()) {
                    case INT -> NODES.numberNode(value.intValue());
                    case LONG -> NODES.numberNode(value.longValue());
                    case BIG_INTEGER -> NODES.numberNode(value.bigIntegerValue());
                    case FLOAT, DOUBLE -> NODES.numberNode(value.doubleValue());
                    case BIG_DECIMAL -> NODES.numberNode(value.decimalValue());
                };
            case BOOLEAN -> NODES.booleanNode(value.booleanValue());
            case NULL, MISSING -> NODES.nullNode();
            case STRING, BINARY, POJO -> NODES.stringNode(value.asText());
        };
    }
}
