package io.splashdam.streams.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.TextNode;
import io.splashdam.broker.console.Page;
import io.splashdam.streams.serde.JsonSerde;

/** Converts objects to JSON with Jackson. Objects that Jackson cannot convert are written as strings. */
final class ResponseJson {
    private static final ObjectMapper MAPPER =
            JsonSerde.newMapper().findAndRegisterModules().disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);

    private ResponseJson() {}

    static JsonNode of(Object value) {
        try {
            return MAPPER.valueToTree(value);
        } catch (IllegalArgumentException e) {
            return TextNode.valueOf(value.toString());
        }
    }

    static Page page(Object content) {
        try {
            return Page.json(Page.OK, MAPPER.writeValueAsString(content));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Expected content that can be written as JSON, but found " + content, e);
        }
    }
}
