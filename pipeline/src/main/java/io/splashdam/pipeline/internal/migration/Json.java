package io.splashdam.pipeline.internal.migration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.splashdam.pipeline.PipelineException;

/** Reads and writes the JSON of stored records as trees. */
final class Json {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private Json() {}

    static ObjectNode parse(String text) {
        try {
            return MAPPER.readValue(text, ObjectNode.class);
        } catch (JsonProcessingException e) {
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
