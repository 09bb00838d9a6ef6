package io.splashdam.connect.internal.http.sink;

import io.splashdam.connect.internal.parse.JsonText;
import io.splashdam.streams.engine.values.JsonFactories;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Parses and writes JSON trees. Pure. */
final class JsonTrees {
    private static final ObjectMapper MAPPER =
            new JsonMapper(JsonFactories.builder().build());

    private JsonTrees() {}

    /** Parses one JSON value. Returns the missing node if the bytes are not exactly one value. */
    static JsonNode parse(byte[] bytes) {
        try {
            return MAPPER.readTree(new String(bytes, StandardCharsets.UTF_8));
        } catch (JacksonException e) {
            return MissingNode.getInstance();
        }
    }

    /** Returns JSON without its line ends. Returns other bytes unchanged. */
    static byte[] oneLine(byte[] value) {
        boolean hasLineEnd = Text.contains(value, '\n') || Text.contains(value, '\r');
        return hasLineEnd && !parse(value).isMissingNode() ? JsonText.compact(value) : value;
    }

    /** Returns the node as JSON in one line. */
    static byte[] bytes(JsonNode node) {
        return node.toString().getBytes(StandardCharsets.UTF_8);
    }

    static JsonNode tree(Object value) {
        return MAPPER.valueToTree(value);
    }
}
