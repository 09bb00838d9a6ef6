package io.splashdam.pipeline.internal.row;

import io.splashdam.streams.engine.pipeline.SerdeFormat;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.serde.JsonSerde;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Describes how the parts of a pipeline write a topic. Immutable.
 *
 * @param keys the format of each node of a topology that writes the topic. The same applies to {@code values}
 * @param hasTextSource true if a source writes the topic with keys that are text
 * @param hasUnorderedKeys true if several tasks can write the same key, because a topology changes keys without a repartitioning
 */
public record TopicWriters(
        List<SerdeFormat> keys, List<SerdeFormat> values, boolean hasTextSource, boolean hasUnorderedKeys) {
    /** Describes a topic that only other programs write. */
    public static final TopicWriters NONE = new TopicWriters(List.of(), List.of(), false, false);

    /** Returns the conversion of the keys. A declared class takes precedence over the writers. */
    public KeyTypes keyTypes(@Nullable Class<?> declared) {
        if (declared == null) {
            return new KeyTypes(keys);
        }
        // The digits of a number must not be read as its bytes.
        boolean isText = hasTextSource
                || keys.stream().anyMatch(each -> each.equals(SerdeFormat.STRING) || each.jsonClass() != null);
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
    private static List<SerdeFormat> declaring(Class<?> declared, List<SerdeFormat> writers, Serde<?> otherwise) {
        for (SerdeFormat writer : writers) {
            if (writer.jsonClass() == declared) {
                return List.of(writer);
            }
        }
        return List.of(SerdeFormat.of(otherwise));
    }
}
