package io.splashdam.broker.coordinator;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the primitive types of Kafka's message schemas. Throws {@link IllegalArgumentException} if the data is
 * malformed.
 */
public final class SchemaReader {
    private final ByteBuffer in;
    private boolean isFlexible;

    /** Creates a reader at the start of the array, which is not copied. */
    public SchemaReader(byte[] bytes) {
        in = ByteBuffer.wrap(bytes);
    }

    /** Switches to the compact format of flexible versions for all following strings, bytes and arrays. */
    public void useFlexibleFormat() {
        isFlexible = true;
    }

    /** Reads an 8-bit integer. */
    public byte int8() {
        expect(1);
        return in.get();
    }

    /** Reads a big-endian 16-bit integer. */
    public short int16() {
        expect(2);
        return in.getShort();
    }

    /** Reads a big-endian 32-bit integer. */
    public int int32() {
        expect(4);
        return in.getInt();
    }

    /** Reads a big-endian 64-bit integer. */
    public long int64() {
        expect(8);
        return in.getLong();
    }

    /** Reads a UTF-8 string that must not be null. */
    public String string() {
        String value = nullableString();
        if (value == null) {
            throw new IllegalArgumentException("Expected a string, but it is null");
        }
        return value;
    }

    /** Reads a UTF-8 string, or returns null if the field is null. */
    @Nullable
    public String nullableString() {
        int length = isFlexible ? unsignedVarint() - 1 : int16();
        return length < 0 ? null : new String(raw(length), StandardCharsets.UTF_8);
    }

    /** Reads a byte array that must not be null. */
    public byte[] bytes() {
        return raw(isFlexible ? unsignedVarint() - 1 : int32());
    }

    /** Reads a byte array, or returns null if the field is null. */
    public byte @Nullable [] nullableBytes() {
        int length = isFlexible ? unsignedVarint() - 1 : int32();
        return length < 0 ? null : raw(length);
    }

    /** Reads a nullable array of int32 in a flexible version. Returns an empty array for null. */
    public int[] nullableInt32s() {
        return isAtNull() ? new int[0] : int32s();
    }

    /** Reads an array of int32. */
    public int[] int32s() {
        int[] numbers = new int[arrayLength()];
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = int32();
        }
        return numbers;
    }

    /** Reads an array of strings. */
    public List<String> strings() {
        return array(this::string);
    }

    /** Reads an array. Calls {@code element} to read each element. */
    public <T> List<T> array(Supplier<T> element) {
        int count = arrayLength();
        List<T> elements = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            elements.add(element.get());
        }
        return elements;
    }

    /** Reads an array like {@link #array}. Returns an empty list for null. */
    public <T> List<T> nullableArray(Supplier<T> element) {
        int start = in.position();
        if ((isFlexible ? unsignedVarint() - 1 : int32()) < 0) {
            return List.of();
        }
        in.position(start);
        return array(element);
    }

    /** Reads an array of structures. Calls {@code fields} to read each one, and skips its tagged fields. */
    public <T> List<T> structures(Supplier<T> fields) {
        return array(() -> {
            T structure = fields.get();
            skipTags();
            return structure;
        });
    }

    /** Returns whether the next string or array of a flexible version is null, without reading it. */
    public boolean isAtNull() {
        return in.hasRemaining() && in.get(in.position()) == 0;
    }

    /** Reads the tagged fields at the end of a structure. Returns the field with this tag, or null if there is none. */
    @Nullable
    public SchemaReader tagged(int tag) {
        return tags().get(tag);
    }

    /** Reads the tagged fields at the end of a structure, and returns them by tag. */
    public Map<Integer, SchemaReader> tags() {
        Map<Integer, SchemaReader> fields = new HashMap<>();
        int tags = unsignedVarint();
        for (int i = 0; i < tags; i++) {
            int tag = unsignedVarint();
            SchemaReader field = new SchemaReader(raw(unsignedVarint()));
            field.useFlexibleFormat();
            fields.put(tag, field);
        }
        return fields;
    }

    /** Reads a UUID of 16 bytes. */
    public UUID uuid() {
        return new UUID(int64(), int64());
    }

    /** Reads an unsigned variable-length integer of at most 5 bytes. */
    public int unsignedVarint() {
        int value = 0;
        for (int shift = 0; shift < 35; shift += 7) {
            expect(1);
            byte next = in.get();
            value |= (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new IllegalArgumentException("Expected a varint of at most 5 bytes, but it is longer");
    }

    /** Skips the tagged fields at the end of a structure. Other than flexible versions have none. */
    public void skipTags() {
        int tags = isFlexible ? unsignedVarint() : 0;
        for (int i = 0; i < tags; i++) {
            unsignedVarint();
            skip(unsignedVarint());
        }
    }

    /** Skips the given number of bytes. */
    public void skip(int bytes) {
        expect(bytes);
        in.position(in.position() + bytes);
    }

    /** Reads the length of an array. Throws if it is greater than the number of remaining bytes. */
    public int arrayLength() {
        int length = isFlexible ? unsignedVarint() - 1 : int32();
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException(
                    "Expected an array within " + in.remaining() + " bytes, but its length is " + length);
        }
        return length;
    }

    private byte[] raw(int length) {
        expect(length);
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private void expect(int bytes) {
        if (bytes < 0 || in.remaining() < bytes) {
            throw new IllegalArgumentException(
                    "Expected " + bytes + " more bytes, but " + in.remaining() + " are left");
        }
    }
}
