package io.splashdam.pipeline.internal.metadata;

import io.splashdam.pipeline.PipelineException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Describes one type of a pipeline's own records. A record has the key {@code TYPE/NAME}. docs/internals/formats.md has the
 * rules for a new type. Immutable.
 *
 * @param id begins the keys, and contains no slash
 */
public record RecordType<T>(String id, int partition, Function<T, String> encoder, Function<String, T> decoder) {
    /** The partition for the progress of connectors. Sources write to it with each commit, in their transactions. */
    public static final int PROGRESS = 0;

    /** The partition for all other records. Their readers neither wait for the commits of sources nor read them. */
    static final int GENERAL = 1;

    /** The name of the record, if a pipeline has at most one of a type. */
    public static final String SINGLE = "";

    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /** Returns a type that is stored as JSON, so that the names of the components are part of the format. */
    public static <T extends Record> RecordType<T> of(String id, Class<T> type) {
        return new RecordType<>(id, GENERAL, value -> JSON.valueToTree(value).toString(), json -> parse(json, type));
    }

    /** Returns a copy for records that a source writes in its transactions. */
    public RecordType<T> inProgressPartition() {
        return new RecordType<>(id, PROGRESS, encoder, decoder);
    }

    /** Returns a copy that writes the same JSON with a function, for a type that has a record for each row of a table. */
    public RecordType<T> writtenBy(Function<T, String> toJson) {
        return new RecordType<>(id, partition, toJson, decoder);
    }

    /** Returns a copy that tries a quicker function before its decoder. The function returns null for a text that it does not read. */
    public RecordType<T> readFirstBy(Function<String, @Nullable T> shortcut) {
        return new RecordType<>(id, partition, encoder, text -> {
            T value = shortcut.apply(text);
            return value != null ? value : decoder.apply(text);
        });
    }

    String key(String name) {
        return id + "/" + name;
    }

    private static <T> T parse(String json, Class<T> type) {
        try {
            return JSON.readValue(json, type);
        } catch (JacksonException e) {
            throw new PipelineException(
                    PipelineException.Reason.CONFLICT,
                    "the pipeline has the unknown record " + json + "; use the version of Splashdam that wrote it",
                    e);
        }
    }
}
