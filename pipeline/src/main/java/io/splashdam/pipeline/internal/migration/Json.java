package io.splashdam.pipeline.internal.migration;

import io.splashdam.pipeline.PipelineException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes the JSON of stored records as trees. */
final class Json {
    private static final ObjectMapper MAPPER =
            JsonMapper.builderWithJackson2Defaults().build();

    private Json() {}

    static ObjectNode parse(String text) {
        try {
            return MAPPER.readValue(text, ObjectNode.class);
        } catch (JacksonException e) {
            throw new PipelineException(
                    PipelineException.Reason.CONFLICT,
                    "the pipeline has the unknown record " + text + "; use the version of Splashdam that wrote it",
                    e);
        }
    }

    /** Writes maps, lists, records and plain values. */
    static String of(Object value) {
        return MAPPER.valueToTree(value).toString();
    }
}
