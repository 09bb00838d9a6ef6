package io.splashdam.streams.http;

import io.splashdam.broker.console.Page;
import io.splashdam.streams.serde.JsonSerde;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.node.StringNode;

/** Converts objects to JSON with Jackson. Objects that Jackson cannot convert are written as strings. */
final class ResponseJson {
    private static final ObjectMapper MAPPER = JsonSerde.newMapper()
            .rebuild()
            .findAndAddModules()
            .disable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
            .build();

    private ResponseJson() {}

    static JsonNode of(Object value) {
        try {
            return MAPPER.valueToTree(value);
        } catch (JacksonException | IllegalArgumentException e) {
            return StringNode.valueOf(value.toString());
        }
    }

    static Page page(Object content) {
        try {
            return Page.json(Page.OK, MAPPER.writeValueAsString(content));
        } catch (JacksonException e) {
            throw new IllegalStateException("Expected content that can be written as JSON, but found " + content, e);
        }
    }
}
