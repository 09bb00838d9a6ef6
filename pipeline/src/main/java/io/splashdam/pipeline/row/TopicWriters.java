package io.splashdam.pipeline.row;

import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.serde.JsonSerde;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Describes how the parts of a pipeline write a topic. Immutable.
 *
 * @param keys the codec of each node of a topology that writes the topic. The same applies to {@code values}
 * @param hasTextSource true if a source writes the topic with keys that are text
 */
public record TopicWriters(List<Codec<?>> keys, List<Codec<?>> values, boolean hasTextSource) {
    /** Describes a topic that only other programs write. */
    public static final TopicWriters NONE = new TopicWriters(List.of(), List.of(), false);

    /** Returns the conversion of the keys. A declared class takes precedence over the writers. */
    public KeyTypes keyTypes(@Nullable Class<?> declared) {
        if (declared == null) {
            return new KeyTypes(keys);
        }
        // The digits of a number must not be read as its bytes.
        boolean isText = hasTextSource
                || keys.stream().anyMatch(each -> each.equals(StandardCodecs.STRING) || each.jsonClass() != null);
        Serde<?> serde = isText && declared != String.class
                ? JsonSerde.of(declared)
                : Objects.requireNonNull(Consumed.of(declared).valueSerde());
        return new KeyTypes(declaring(declared, keys, serde));
    }

    /** Returns the types of the values. A declared class takes precedence over the writers. */
    public RowTypes valueTypes(@Nullable Class<?> declared) {
        return new RowTypes(declared == null ? values : declaring(declared, values, JsonSerde.of(declared)));
    }

    /** Prefers a writer of the declared class, because it may have a mapper of the application. */
    private static List<Codec<?>> declaring(Class<?> declared, List<Codec<?>> writers, Serde<?> otherwise) {
        for (Codec<?> writer : writers) {
            var json = writer.jsonClass();
            if (json != null && json.type() == declared) {
                return List.of(writer);
            }
        }
        return List.of(Codecs.forStore(otherwise, ""));
    }
}
