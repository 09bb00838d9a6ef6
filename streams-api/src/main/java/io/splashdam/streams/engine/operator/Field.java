package io.splashdam.streams.engine.operator;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.SerdeMismatch;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.engine.serde.UnreadableState;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The key or a value of a {@link Row}: an object, bytes with their codec, or null. Bytes are deserialized when the
 * object is requested for the first time, so bytes that no function reads are only copied.
 *
 * <p>Owned by the task's thread. A field is valid until the receiving operator returns, unless it is {@linkplain #copy
 * copied}.
 */
public final class Field {
    private static final byte[] NO_BYTES = {};
    /** An absent key or value. */
    public static final Field NULL = new Field(null, null, 0, -1, null);

    private byte[] bytes;
    private int at;
    private int length;

    /** Null if the field has no serialized form, or if its bytes may differ from what the object would be written as. */
    private @Nullable Codec<?> codec;

    private @Nullable Object object;

    private boolean isHandedOver;

    /** What the codec will return for the bytes, or null if that is unknown. Until it is requested, the field counts as unread. */
    private @Nullable Object ahead;

    private Field(@Nullable Object object, byte @Nullable [] bytes, int at, int length, @Nullable Codec<?> codec) {
        this.object = object;
        this.bytes = bytes == null ? NO_BYTES : bytes;
        this.at = at;
        this.length = length;
        this.codec = codec;
    }

    /** Returns a field with an object, which is serialized only if its bytes are needed. */
    public static Field of(@Nullable Object object) {
        return object == null ? NULL : new Field(object, null, 0, -1, null);
    }

    /** Returns a field that refers to an array, or {@link #NULL} if the array is null. */
    public static Field of(byte @Nullable [] bytes, Codec<?> codec) {
        return bytes == null ? NULL : of(bytes, 0, bytes.length, codec);
    }

    /** Returns a field that refers to a part of an array, or {@link #NULL} if the length is negative. */
    public static Field of(byte[] bytes, int at, int length, Codec<?> codec) {
        return length < 0 ? NULL : new Field(null, bytes, at, length, codec);
    }

    /** Returns a field with a copy of a part of an array, or {@link #NULL} if the length is negative. */
    public static Field copyOf(byte[] bytes, int at, int length, Codec<?> codec) {
        return length < 0 ? NULL : of(Arrays.copyOfRange(bytes, at, at + length), codec);
    }

    /** Returns a field that its creator reuses with {@link #wrap}, so that it allocates nothing for each record. */
    public static Field reusable() {
        return new Field(null, null, 0, -1, null);
    }

    /** Makes a {@link #reusable} field refer to a part of an array. It is null if the length is negative. */
    // References are written only if they change, because the garbage collector has to track each write.
    @SuppressWarnings("ReferenceEquality")
    public Field wrap(byte[] array, int from, int count, Codec<?> reader) {
        if (bytes != array) {
            bytes = array;
        }
        if (count < 0) {
            codec = null;
        } else if (codec != reader) {
            codec = reader;
        }
        object = null;
        ahead = null;
        isHandedOver = false;
        at = from;
        length = Math.max(-1, count);
        return this;
    }

    /** Makes a {@link #reusable} field refer to bytes that are already serialized, like {@link #wrap}. */
    public void wrapBytes(byte[] array, int from, int count) {
        wrap(array, from, count, StandardCodecs.BYTE_ARRAY);
    }

    /** Makes a {@link #reusable} field refer to a whole array, or makes it null. */
    public void wrapBytes(byte @Nullable [] array) {
        wrapBytes(array == null ? NO_BYTES : array, 0, array == null ? -1 : array.length);
    }

    /**
     * Like {@link #wrap(byte[], int, int, Codec)}, for an object that the codec {@linkplain Codec#canKeep can keep}.
     *
     * @param count negative if the object has not been written
     * @param source the object of which these are the bytes, or null if it is unknown
     */
    public Field wrap(byte[] array, int from, int count, Codec<?> reader, @Nullable Object source) {
        wrap(array, from, count, reader);
        if (source != null) {
            object = source;
            codec = reader;
        }
        return this;
    }

    /** Sets the result of {@link Codec#deserializeAhead} for the bytes that have been wrapped. */
    Field withAhead(@Nullable Object deserialized) {
        ahead = deserialized;
        return this;
    }

    /** Returns the object if the field has one already. */
    public @Nullable Object object() {
        return object;
    }

    /** Returns an equal field that stays valid after the operator has returned. */
    public Field copy() {
        return new Field(object, length < 0 ? null : copyOfBytes(), 0, length, codec);
    }

    /** Returns true if the field is null. Does not deserialize it. */
    public boolean isNull() {
        return object == null && codec == null;
    }

    /** Deserializes bytes that may stand for null, so that {@link #isNull} is right. */
    public void detectNull() {
        if (object == null && codec != null && codec.mayBeNull(bytes, at, length)) {
            get();
        }
    }

    /**
     * Returns the object, or null if the field is null.
     *
     * @throws UnreadableRecord if the codec cannot read the bytes
     */
    public @Nullable Object get() {
        Codec<?> reader = codec;
        if (object == null && reader != null) {
            try {
                object = ahead != null ? ahead : reader.deserialize(bytes, at, length);
            } catch (UnreadableState e) {
                throw e;
            } catch (Exception e) {
                throw new UnreadableRecord(reader, length, e);
            }
            if (object == null || !reader.hasImmutableObjects()) {
                codec = null;
            }
        }
        return object;
    }

    /** Returns true if the field has bytes that {@code wanted} would write in the same way. The caller may then copy them. */
    public boolean hasBytes(Codec<?> wanted) {
        Codec<?> own = codec;
        if (length < 0 || own == null) {
            return false;
        }
        boolean fitsOther = own != wanted && wanted.format().equals(own.format());
        isHandedOver |= fitsOther;
        return own == wanted || fitsOther;
    }

    /** Returns true if {@link #hasBytes} has accepted another codec, which will read the bytes by its own rules. */
    public boolean isHandedOver() {
        return isHandedOver;
    }

    /**
     * Appends the bytes that {@code wanted} writes. The field must not be null.
     *
     * @throws SerdeMismatch if {@code wanted} cannot write the object's type
     */
    public void serialize(Codec<?> wanted, ByteSink into) {
        if (hasBytes(wanted)) {
            into.write(bytes, at, length);
            return;
        }
        Object value = get();
        if (value == null) {
            throw new IllegalStateException("Expected a key or value to serialize, but found null");
        }
        SerdeMismatch.write(wanted, value, into);
    }

    /**
     * Returns a field with the bytes that {@code wanted} writes: this one if it has them, or one that is valid until
     * {@code buffer} is used again. The field must not be null.
     */
    public Field serialized(Codec<?> wanted, ByteSink buffer) {
        if (hasBytes(wanted)) {
            return this;
        }
        buffer.clear();
        serialize(wanted, buffer);
        return of(buffer.array(), 0, buffer.size(), wanted);
    }

    /** Returns a new array with the bytes that {@code wanted} writes. The field must not be null. */
    public byte[] toArray(Codec<?> wanted, ByteSink buffer) {
        Field written = serialized(wanted, buffer);
        return Arrays.copyOfRange(written.bytes, written.at, written.at + written.length);
    }

    /** Returns a copy of the bytes as they were read. Null if the field was created without a codec. */
    public byte @Nullable [] copyOfBytes() {
        if (length >= 0) {
            return Arrays.copyOfRange(bytes, at, at + length);
        }
        return codec == null ? null : toArray(codec, new ByteSink(0));
    }

    /** Returns the array that contains the bytes. */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns the position of the bytes in {@link #bytes}. */
    public int at() {
        return at;
    }

    /** Returns the number of bytes, or -1 if the field was not created from bytes. */
    public int length() {
        return length;
    }
}
