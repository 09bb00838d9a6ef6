package io.splashdam.broker.coordinator;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes the primitive types of Kafka's message schemas into a growing buffer. Each instance writes one value. */
public final class SchemaWriter {
    private ByteBuffer out = ByteBuffer.allocate(128);

    /** Writes an 8-bit integer. */
    public SchemaWriter int8(int value) {
        ensureCapacity(1).put((byte) value);
        return this;
    }

    /** Writes a big-endian 16-bit integer. */
    public SchemaWriter int16(int value) {
        ensureCapacity(2).putShort((short) value);
        return this;
    }

    /** Writes a big-endian 32-bit integer. */
    public SchemaWriter int32(int value) {
        ensureCapacity(4).putInt(value);
        return this;
    }

    /** Writes a big-endian 64-bit integer. */
    public SchemaWriter int64(long value) {
        ensureCapacity(8).putLong(value);
        return this;
    }

    /** Writes a 16-bit length and a string of at most 32767 bytes in UTF-8. */
    public SchemaWriter string(String value) {
        byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
        if (utf8.length > Short.MAX_VALUE) {
            throw new IllegalArgumentException("Expected a string of at most 32767 bytes, but got " + utf8.length);
        }
        int16(utf8.length);
        return raw(utf8);
    }

    /** Writes a string like {@link #string}, or the length -1 for null. */
    public SchemaWriter nullableString(@Nullable String value) {
        return value == null ? int16(-1) : string(value);
    }

    /** Writes a 32-bit length and the bytes. */
    public SchemaWriter bytes(byte[] value) {
        int32(value.length);
        return raw(value);
    }

    /** Writes a string of a flexible version: its length plus one as an unsigned varint, then its bytes. */
    public SchemaWriter compactString(String value) {
        byte[] utf8 = value.getBytes(StandardCharsets.UTF_8);
        unsignedVarint(utf8.length + 1);
        return raw(utf8);
    }

    /** Writes a byte array like {@link #bytes}, or the length -1 for null. */
    public SchemaWriter nullableBytes(byte @Nullable [] value) {
        return value == null ? int32(-1) : bytes(value);
    }

    /** Writes a string or null in the compact format of flexible versions. */
    public SchemaWriter compactNullableString(@Nullable String value) {
        return value == null ? unsignedVarint(0) : compactString(value);
    }

    /** Writes a byte array in the compact format of flexible versions. */
    public SchemaWriter compactBytes(byte[] value) {
        unsignedVarint(value.length + 1);
        return raw(value);
    }

    /** Writes the length of an array in a flexible version. The elements must follow. */
    public SchemaWriter compactArray(int length) {
        return unsignedVarint(length + 1);
    }

    /** Writes an array in a flexible version. Calls {@code write} to write each element. */
    public <T> SchemaWriter compactArray(Collection<T> elements, Consumer<T> write) {
        compactArray(elements.size());
        elements.forEach(write);
        return this;
    }

    /** Ends a structure of a flexible version without tagged fields. */
    public SchemaWriter noTags() {
        return unsignedVarint(0);
    }

    /** Ends a structure of a flexible version with one tagged field. */
    public SchemaWriter tag(int tag, SchemaWriter field) {
        byte[] bytes = field.toBytes();
        unsignedVarint(1).unsignedVarint(tag).unsignedVarint(bytes.length);
        return raw(bytes);
    }

    /** Ends a structure of a flexible version with any number of tagged fields. */
    public SchemaWriter tags(SortedMap<Integer, SchemaWriter> fields) {
        unsignedVarint(fields.size());
        fields.forEach((tag, field) -> {
            byte[] bytes = field.toBytes();
            unsignedVarint(tag).unsignedVarint(bytes.length).raw(bytes);
        });
        return this;
    }

    /** Writes a UUID as 16 bytes. */
    public SchemaWriter uuid(UUID value) {
        return int64(value.getMostSignificantBits()).int64(value.getLeastSignificantBits());
    }

    /** Writes an unsigned variable-length integer of at most 5 bytes. */
    public SchemaWriter unsignedVarint(int value) {
        ByteBuffer to = ensureCapacity(5);
        int rest = value;
        while ((rest & ~0x7f) != 0) {
            to.put((byte) (rest & 0x7f | 0x80));
            rest >>>= 7;
        }
        to.put((byte) rest);
        return this;
    }

    /** Returns a copy of the bytes that have been written. */
    public byte[] toBytes() {
        return Arrays.copyOf(out.array(), out.position());
    }

    private SchemaWriter raw(byte[] bytes) {
        ensureCapacity(bytes.length).put(bytes);
        return this;
    }

    private ByteBuffer ensureCapacity(int bytes) {
        if (out.remaining() < bytes) {
            ByteBuffer larger = ByteBuffer.allocate(Math.max(out.capacity() * 2, out.position() + bytes));
            larger.put(out.flip());
            out = larger;
        }
        return out;
    }
}
