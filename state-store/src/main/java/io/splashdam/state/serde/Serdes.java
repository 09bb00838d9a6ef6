package io.splashdam.state.serde;

import io.splashdam.state.ByteSink;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The serdes of common types, in the forms of Kafka's serdes of the same names. */
@SuppressWarnings("MethodName") // Kafka's names, which users have in their fingers
public final class Serdes {
    private static final Serde<String> STRING = new StringSerde();
    private static final Serde<Long> LONG = new LongSerde();
    private static final Serde<Integer> INTEGER = new IntegerSerde();
    private static final Serde<Short> SHORT = new ShortSerde();
    private static final Serde<Double> DOUBLE = new DoubleSerde();
    private static final Serde<Float> FLOAT = new FloatSerde();
    private static final Serde<Boolean> BOOLEAN = new BooleanSerde();
    private static final Serde<UUID> UUID_SERDE = new UUIDSerde();
    private static final Serde<byte[]> BYTE_ARRAY = new ByteArraySerde();
    private static final Serde<ByteBuffer> BYTE_BUFFER = new ByteBufferSerde();
    private static final Serde<Bytes> BYTES = new BytesSerde();
    private static final Serde<Void> VOID = new VoidSerde();

    private static final Map<Class<?>, Serde<?>> BY_CLASS = Map.ofEntries(
            Map.entry(String.class, STRING),
            Map.entry(Long.class, LONG),
            Map.entry(Integer.class, INTEGER),
            Map.entry(Short.class, SHORT),
            Map.entry(Double.class, DOUBLE),
            Map.entry(Float.class, FLOAT),
            Map.entry(Boolean.class, BOOLEAN),
            Map.entry(UUID.class, UUID_SERDE),
            Map.entry(byte[].class, BYTE_ARRAY),
            Map.entry(ByteBuffer.class, BYTE_BUFFER),
            Map.entry(Bytes.class, BYTES),
            Map.entry(Void.class, VOID));

    private Serdes() {}

    /** UTF-8. */
    public static Serde<String> String() {
        return STRING;
    }

    /** Eight bytes, big endian. */
    public static Serde<Long> Long() {
        return LONG;
    }

    /** Four bytes, big endian. */
    public static Serde<Integer> Integer() {
        return INTEGER;
    }

    /** Eight bytes, big endian, of the IEEE 754 form. */
    public static Serde<Double> Double() {
        return DOUBLE;
    }

    /** The bytes themselves, copied. */
    public static Serde<byte[]> ByteArray() {
        return BYTE_ARRAY;
    }

    /** The bytes themselves, copied, as something that can be compared. */
    public static Serde<Bytes> Bytes() {
        return BYTES;
    }

    /** The usual 36 characters. */
    public static Serde<UUID> UUID() {
        return UUID_SERDE;
    }

    /** Two bytes, big endian. */
    public static Serde<Short> Short() {
        return SHORT;
    }

    /** Four bytes, big endian, of the IEEE 754 form. */
    public static Serde<Float> Float() {
        return FLOAT;
    }

    /** One byte, 0 or 1. */
    public static Serde<Boolean> Boolean() {
        return BOOLEAN;
    }

    /** The bytes from the buffer's position to its limit, copied. */
    public static Serde<ByteBuffer> ByteBuffer() {
        return BYTE_BUFFER;
    }

    /** For keys or values that are always null. */
    public static Serde<Void> Void() {
        return VOID;
    }

    /**
     * Lists, whose elements may be null: {@code Serdes.ListSerde(ArrayList.class, Serdes.Integer())}.
     *
     * @param listClass what is made when a list is read; it has a public constructor without parameters
     */
    public static <L extends List<T>, T> Serde<List<T>> ListSerde(Class<L> listClass, Serde<T> innerSerde) {
        return new ListForm<>(listClass, innerSerde);
    }

    /** A serde out of its two sides, of Kafka's shape. */
    public static <T> Serde<T> serdeFrom(Serializer<T> serializer, Deserializer<T> deserializer) {
        Serde<T> written = whole(serializer);
        return written != null && written.equals(Serdes.<T>whole(deserializer))
                ? written
                : new JoinedSerde<>(serializer, deserializer);
    }

    /** The serde that something is a side of, if it knows one. */
    @SuppressWarnings("unchecked") // a side of T's is one of a serde of T's
    private static <T> @Nullable Serde<T> whole(Object side) {
        return side instanceof SerdeSide<?> known ? (Serde<T>) known.whole() : null;
    }

    /** The serde that a deserializer is a side of; or one that only reads. */
    public static <T> Serde<T> reading(Deserializer<T> deserializer) {
        Serde<T> whole = whole(deserializer);
        return whole != null
                ? whole
                : new JoinedSerde<>(
                        (topic, data) -> {
                            throw new UnsupportedOperationException("Expected only to read with " + deserializer);
                        },
                        deserializer);
    }

    /** The serde that a serializer is a side of; or one that only writes. */
    public static <T> Serde<T> writing(Serializer<T> serializer) {
        Serde<T> whole = whole(serializer);
        return whole != null
                ? whole
                : new JoinedSerde<>(serializer, (topic, data) -> {
                    throw new UnsupportedOperationException("Expected only to write with " + serializer);
                });
    }

    /**
     * The serde of a common type: {@code Serdes.serdeFrom(String.class)}.
     *
     * @throws IllegalArgumentException for any other
     */
    @SuppressWarnings("unchecked") // the map says so
    public static <T> Serde<T> serdeFrom(Class<T> type) {
        Serde<?> found = BY_CLASS.get(type);
        if (found == null) {
            throw new IllegalArgumentException(
                    "Unknown class for a built-in serde: " + type.getName() + "; make one with Serde.of(write, read)");
        }
        return (Serde<T>) found;
    }

    /**
     * Returns the name of the format that a common serde writes, such as "long" or "string". Null for all other serdes, and for those that
     * read any bytes: nothing can be said about their format.
     */
    public static @Nullable String format(Serde<?> serde) {
        return serde instanceof CommonSerde<?> common ? common.format() : null;
    }

    /** See {@link #String()}. */
    public static final class StringSerde extends CommonSerde<String> {
        @Override
        public void serialize(String value, ByteSink into) {
            into.writeUtf8(value);
        }

        @Override
        public String deserialize(byte[] bytes, int at, int length) {
            return new String(bytes, at, length, StandardCharsets.UTF_8);
        }
    }

    /** See {@link #Long()}. */
    public static final class LongSerde extends CommonSerde<Long> {
        @Override
        int fixedBytes() {
            return Long.BYTES;
        }

        @Override
        public void serialize(Long value, ByteSink into) {
            into.writeLong(value);
        }

        @Override
        public Long deserialize(byte[] bytes, int at, int length) {
            expect("long", Long.BYTES, length);
            return ByteBuffer.wrap(bytes).getLong(at);
        }
    }

    /** See {@link #Integer()}. */
    public static final class IntegerSerde extends CommonSerde<Integer> {
        @Override
        int fixedBytes() {
            return Integer.BYTES;
        }

        @Override
        public void serialize(Integer value, ByteSink into) {
            into.writeInt(value);
        }

        @Override
        public Integer deserialize(byte[] bytes, int at, int length) {
            expect("integer", Integer.BYTES, length);
            return ByteBuffer.wrap(bytes).getInt(at);
        }
    }

    /** See {@link #Short()}. */
    public static final class ShortSerde extends CommonSerde<Short> {
        @Override
        int fixedBytes() {
            return Short.BYTES;
        }

        @Override
        public void serialize(Short value, ByteSink into) {
            into.writeByte(value >> Byte.SIZE);
            into.writeByte(value);
        }

        @Override
        public Short deserialize(byte[] bytes, int at, int length) {
            expect("short", Short.BYTES, length);
            return ByteBuffer.wrap(bytes).getShort(at);
        }
    }

    /** See {@link #Double()}. */
    public static final class DoubleSerde extends CommonSerde<Double> {
        @Override
        int fixedBytes() {
            return Double.BYTES;
        }

        @Override
        public void serialize(Double value, ByteSink into) {
            into.writeLong(Double.doubleToLongBits(value));
        }

        @Override
        public Double deserialize(byte[] bytes, int at, int length) {
            expect("double", Double.BYTES, length);
            return Double.longBitsToDouble(ByteBuffer.wrap(bytes).getLong(at));
        }
    }

    /** See {@link #Float()}. */
    public static final class FloatSerde extends CommonSerde<Float> {
        @Override
        int fixedBytes() {
            return Float.BYTES;
        }

        @Override
        public void serialize(Float value, ByteSink into) {
            into.writeInt(Float.floatToIntBits(value));
        }

        @Override
        public Float deserialize(byte[] bytes, int at, int length) {
            expect("float", Float.BYTES, length);
            return Float.intBitsToFloat(ByteBuffer.wrap(bytes).getInt(at));
        }
    }

    /** See {@link #Boolean()}. */
    public static final class BooleanSerde extends CommonSerde<Boolean> {
        @Override
        public void serialize(Boolean value, ByteSink into) {
            into.writeByte(value ? 1 : 0);
        }

        @Override
        public Boolean deserialize(byte[] bytes, int at, int length) {
            expect("boolean", 1, length);
            if (bytes[at] != 0 && bytes[at] != 1) {
                throw new IllegalArgumentException("Expected 0 or 1 for a boolean, but found " + bytes[at]);
            }
            return bytes[at] == 1;
        }
    }

    /** See {@link #UUID()}. */
    public static final class UUIDSerde extends CommonSerde<UUID> {
        private static final int CHARACTERS = 36;

        @Override
        String format() {
            return "string";
        }

        @Override
        int fixedBytes() {
            return CHARACTERS;
        }

        @Override
        public void serialize(UUID value, ByteSink into) {
            into.writeUtf8(value.toString());
        }

        @Override
        public UUID deserialize(byte[] bytes, int at, int length) {
            return UUID.fromString(new String(bytes, at, length, StandardCharsets.UTF_8));
        }
    }

    /** See {@link #ByteArray()}. */
    public static final class ByteArraySerde extends CommonSerde<byte[]> {
        @Override
        @Nullable
        String format() {
            return null;
        }

        @Override
        public void serialize(byte[] value, ByteSink into) {
            into.write(value, 0, value.length);
        }

        @Override
        public byte[] deserialize(byte[] bytes, int at, int length) {
            return Arrays.copyOfRange(bytes, at, at + length);
        }
    }

    /** See {@link #Bytes()}. */
    public static final class BytesSerde extends CommonSerde<Bytes> {
        @Override
        @Nullable
        String format() {
            return null;
        }

        @Override
        public void serialize(Bytes value, ByteSink into) {
            into.write(value.get(), 0, value.get().length);
        }

        @Override
        public Bytes deserialize(byte[] bytes, int at, int length) {
            return Bytes.wrap(Arrays.copyOfRange(bytes, at, at + length));
        }
    }

    /** See {@link #ByteBuffer()}. */
    public static final class ByteBufferSerde extends CommonSerde<ByteBuffer> {
        @Override
        @Nullable
        String format() {
            return null;
        }

        @Override
        public void serialize(ByteBuffer value, ByteSink into) {
            byte[] bytes = new byte[value.remaining()];
            value.duplicate().get(bytes);
            into.write(bytes, 0, bytes.length);
        }

        @Override
        public ByteBuffer deserialize(byte[] bytes, int at, int length) {
            return ByteBuffer.wrap(Arrays.copyOfRange(bytes, at, at + length));
        }
    }

    /** See {@link #Void()}. */
    public static final class VoidSerde extends CommonSerde<Void> {
        @Override
        @Nullable
        String format() {
            return null;
        }

        @Override
        public void serialize(Void value, ByteSink into) {
            throw new IllegalArgumentException("Expected null, but found " + value);
        }

        @Override
        public Void deserialize(byte[] bytes, int at, int length) {
            throw new IllegalArgumentException("Expected null, but found " + length + " bytes");
        }
    }
}
