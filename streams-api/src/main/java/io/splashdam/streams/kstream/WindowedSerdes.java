package io.splashdam.streams.kstream;

import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Creates serdes of windowed keys. */
public class WindowedSerdes {
    /** Converts keys in time windows. The size of the windows is not stored, so that the reader must know it. */
    public static class TimeWindowedSerde<T> extends Serdes.WrapperSerde<Windowed<T>> {
        /** Creates a serde that must be configured before it is used. */
        public TimeWindowedSerde() {
            super(new TimeWindowedSerializer<>(), new TimeWindowedDeserializer<>());
        }

        /** Creates a serde for windows whose size is given in milliseconds. */
        public TimeWindowedSerde(Serde<T> inner, long windowSize) {
            super(
                    new TimeWindowedSerializer<>(inner.serializer()),
                    new TimeWindowedDeserializer<>(inner.deserializer(), windowSize));
        }

        /** Specifies whether this serde reads the keys of a changelog, and returns it. */
        public TimeWindowedSerde<T> forChangelog(boolean isChangelogTopic) {
            ((TimeWindowedDeserializer<T>) deserializer()).setIsChangelogTopic(isChangelogTopic);
            return this;
        }
    }

    /** Converts keys in sessions. */
    public static class SessionWindowedSerde<T> extends Serdes.WrapperSerde<Windowed<T>> {
        /** Creates a serde that must be configured before it is used. */
        public SessionWindowedSerde() {
            super(new SessionWindowedSerializer<>(), new SessionWindowedDeserializer<>());
        }

        /** Creates a serde that converts keys with {@code inner}. */
        public SessionWindowedSerde(Serde<T> inner) {
            super(
                    new SessionWindowedSerializer<>(inner.serializer()),
                    new SessionWindowedDeserializer<>(inner.deserializer()));
        }
    }

    /** Returns a serde of keys in time windows whose size is given in milliseconds. */
    public static <T> Serde<Windowed<T>> timeWindowedSerdeFrom(Serde<T> inner, long sizeMs) {
        return new TimeWindowedSerde<>(inner, sizeMs);
    }

    /** Returns a serde of keys in time windows for a type with a standard serde, such as {@code String.class}. */
    public static <T> Serde<Windowed<T>> timeWindowedSerdeFrom(Class<T> type, long sizeMs) {
        return timeWindowedSerdeFrom(Serdes.serdeFrom(type), sizeMs);
    }

    /** Returns a serde of keys in sessions. */
    public static <T> Serde<Windowed<T>> sessionWindowedSerdeFrom(Serde<T> inner) {
        return new SessionWindowedSerde<>(inner);
    }

    /** Returns a serde of keys in sessions for a type with a standard serde, such as {@code String.class}. */
    public static <T> Serde<Windowed<T>> sessionWindowedSerdeFrom(Class<T> type) {
        return sessionWindowedSerdeFrom(Serdes.serdeFrom(type));
    }
}
