package io.splashdam.pipeline.internal.reread;

import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.streams.engine.pipeline.SerdeFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Splits the values of records into fields. */
final class Fields {

    private static final ObjectMapper JSON =
            JsonMapper.builder(SerdeFormat.JSON).configureForJackson2().build();

    private Fields() {}

    /** Returns the text of each field in their order, or none unless the value is a JSON object. */
    static Map<String, String> of(SourceRecord record) {
        byte[] value = record.value();
        Map<String, String> fields = new LinkedHashMap<>();
        try {
            JsonNode object = value == null ? null : JSON.readTree(value);
            if (object != null) {
                object.properties()
                        .forEach(field -> fields.put(field.getKey(), JSON.writeValueAsString(field.getValue())));
            }
            return fields;
        } catch (JacksonException notJson) {
            return Map.of();
        }
    }
}
