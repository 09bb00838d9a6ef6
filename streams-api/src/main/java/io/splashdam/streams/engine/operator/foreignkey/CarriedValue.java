package io.splashdam.streams.engine.operator.foreignkey;

import static java.util.Objects.requireNonNull;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.StoreValues;
import org.jspecify.annotations.Nullable;

/**
 * Holds the left or right value in a {@link ResultMessage}. An object that its codec {@linkplain Codec#canKeep can keep}
 * passes an exchange in memory without being serialized. Owned by the stream thread.
 */
final class CarriedValue {
    private byte @Nullable [] bytes;

    /** Writes the object if there are no bytes. */
    private final @Nullable Codec<?> writer;

    private @Nullable Object object;

    private CarriedValue(byte @Nullable [] bytes, @Nullable Codec<?> writer, @Nullable Object object) {
        this.bytes = bytes;
        this.writer = writer;
        this.object = object;
    }

    static CarriedValue of(byte[] bytes) {
        return new CarriedValue(bytes, null, null);
    }

    /** The field must not be null. */
    static CarriedValue of(Field value, Codec<?> codec, ByteSink buffer) {
        Object object = value.object();
        return object != null && !value.hasBytes(codec) && canKeep(codec, object)
                ? new CarriedValue(null, codec, object)
                : of(value.toArray(codec, buffer));
    }

    private static boolean canKeep(Codec<?> codec, @Nullable Object object) {
        return object != null && codec.whyConverted() == null && codec.canKeep(object);
    }

    byte[] bytes() {
        if (bytes == null) {
            bytes = Field.of(object).toArray(requireNonNull(writer), new ByteSink(128));
        }
        return bytes;
    }

    /** Returns the object. If it is immutable, all subscribers of a changed right row share it. */
    @Nullable
    Object read(Codec<?> codec) {
        if (object != null) {
            return object;
        }
        Object read = Field.of(bytes, codec).get();
        object = canKeep(codec, read) ? read : null;
        return read;
    }

    void putInto(StoreValues values, int slot, long timestampMs) {
        if (bytes != null) {
            values.put(slot, bytes, 0, bytes.length, timestampMs);
        } else {
            values.put(slot, requireNonNull(object), timestampMs);
        }
    }
}
