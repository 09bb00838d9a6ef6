package io.splashdam.streams.engine.serde;

import io.splashdam.state.ByteSink;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.BooleanDeserializer;
import org.apache.kafka.common.serialization.BooleanSerializer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.BytesDeserializer;
import org.apache.kafka.common.serialization.BytesSerializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.DoubleDeserializer;
import org.apache.kafka.common.serialization.DoubleSerializer;
import org.apache.kafka.common.serialization.FloatDeserializer;
import org.apache.kafka.common.serialization.FloatSerializer;
import org.apache.kafka.common.serialization.IntegerDeserializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.ShortDeserializer;
import org.apache.kafka.common.serialization.ShortSerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.serialization.UUIDDeserializer;
import org.apache.kafka.common.serialization.UUIDSerializer;
import org.apache.kafka.common.serialization.VoidDeserializer;
import org.apache.kafka.common.serialization.VoidSerializer;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;

/** Holds the codecs that replace Kafka's standard serdes. They write the same bytes. Thread-safe. */
public final class StandardCodecs {
    public static final Codec<String> STRING = new StringCodec();
    public static final Codec<Long> LONG = new LongCodec();
    public static final Codec<Integer> INTEGER = new IntegerCodec();
    public static final Codec<Short> SHORT = new ShortCodec();
    public static final Codec<Double> DOUBLE = new DoubleCodec();
    public static final Codec<Float> FLOAT = new FloatCodec();
    private static final Codec<Boolean> BOOLEAN = new BooleanCodec();
    private static final Codec<UUID> UUID_TEXT = new UUIDCodec();
    public static final Codec<byte[]> BYTE_ARRAY = new ByteArrayCodec();
    private static final Codec<Bytes> BYTES = new BytesCodec();
    private static final Codec<Void> VOID = new VoidCodec();

    private static final Map<Class<?>, Codec<?>> BY_CLASS = Map.ofEntries(
            Map.entry(StringSerializer.class, STRING),
            Map.entry(StringDeserializer.class, STRING),
            Map.entry(LongSerializer.class, LONG),
            Map.entry(LongDeserializer.class, LONG),
            Map.entry(IntegerSerializer.class, INTEGER),
            Map.entry(IntegerDeserializer.class, INTEGER),
            Map.entry(ShortSerializer.class, SHORT),
            Map.entry(ShortDeserializer.class, SHORT),
            Map.entry(DoubleSerializer.class, DOUBLE),
            Map.entry(DoubleDeserializer.class, DOUBLE),
            Map.entry(FloatSerializer.class, FLOAT),
            Map.entry(FloatDeserializer.class, FLOAT),
            Map.entry(BooleanSerializer.class, BOOLEAN),
            Map.entry(BooleanDeserializer.class, BOOLEAN),
            Map.entry(UUIDSerializer.class, UUID_TEXT),
            Map.entry(UUIDDeserializer.class, UUID_TEXT),
            Map.entry(ByteArraySerializer.class, BYTE_ARRAY),
            Map.entry(ByteArrayDeserializer.class, BYTE_ARRAY),
            Map.entry(BytesSerializer.class, BYTES),
            Map.entry(BytesDeserializer.class, BYTES),
            Map.entry(VoidSerializer.class, VOID),
            Map.entry(VoidDeserializer.class, VOID));

    /** A text whose bytes differ between UTF-8 and the other encodings. */
    private static final String SAMPLE_TEXT = "a\u20ac";

    private static final UUID SAMPLE_UUID = new UUID(1, 2);

    private StandardCodecs() {}

    /** Returns the codec that replaces a serializer or deserializer, or null. Subclasses are not replaced. */
    static @Nullable Codec<?> of(Object side) {
        Codec<?> codec = BY_CLASS.get(side.getClass());
        if (STRING.equals(codec)) {
            return usesUtf8(side, SAMPLE_TEXT) ? codec : null;
        }
        return !UUID_TEXT.equals(codec) || usesUtf8(side, SAMPLE_UUID) ? codec : null;
    }

    // The encoding can be configured, but not read.
    @SuppressWarnings("unchecked")
    private static boolean usesUtf8(Object side, Object sample) {
        byte[] bytes = sample.toString().getBytes(StandardCharsets.UTF_8);
        try {
            return side instanceof Serializer<?> serializer
                    ? Arrays.equals(bytes, ((Serializer<Object>) serializer).serialize("", sample))
                    : sample.equals(((Deserializer<?>) side).deserialize("", bytes));
        } catch (SerializationException e) {
            return false;
        }
    }

    /** Returns true if a codec replaces one of Kafka's standard serdes. */
    public static boolean isStandard(Codec<?> codec) {
        return codec instanceof Standard;
    }

    /** Returns the name of the format that stores keep on disk, such as "long". Null if nothing is known about it. */
    static @Nullable String format(Codec<?> codec) {
        return codec instanceof Standard<?> standard ? standard.format : null;
    }

    static boolean contains(Codec<?> codec) {
        return codec instanceof Standard;
    }

    private abstract static class Standard<T> implements Codec<T> {
        private final String name;
        private final @Nullable String format;

        Standard(String name, @Nullable String format) {
            this.name = name;
            this.format = format;
        }

        final void expect(int expectedBytes, int foundBytes) {
            if (expectedBytes != foundBytes) {
                throw new SerializationException(
                        "Expected " + expectedBytes + " bytes for a " + format + ", but found " + foundBytes);
            }
        }

        @Override
        public final String name() {
            return name;
        }

        @Override
        public final boolean hasImmutableObjects() {
            return !(this instanceof ByteArrayCodec || this instanceof BytesCodec);
        }
    }

    private static final class StringCodec extends Standard<String> {
        /** A longer text is copied faster than it is examined. */
        private static final int MAX_KEPT_CHARACTERS = 64;

        StringCodec() {
            super("StringSerde", "string");
        }

        @Override
        public void serialize(String value, ByteSink into) {
            into.writeUtf8(value);
        }

        @Override
        public String deserialize(byte[] bytes, int at, int length) {
            return new String(bytes, at, length, StandardCharsets.UTF_8);
        }

        /** UTF-8 replaces a surrogate without a partner. */
        @Override
        public boolean canKeep(Object value) {
            if (!(value instanceof String text) || text.length() > MAX_KEPT_CHARACTERS) {
                return false;
            }
            for (int i = 0; i < text.length(); i++) {
                if (Character.isSurrogate(text.charAt(i))) {
                    return false;
                }
            }
            return true;
        }
    }

    private static final class LongCodec extends Standard<Long> {
        LongCodec() {
            super("LongSerde", "long");
        }

        @Override
        public void serialize(Long value, ByteSink into) {
            into.writeLong(value);
        }

        @Override
        public Long deserialize(byte[] bytes, int at, int length) {
            expect(Long.BYTES, length);
            return ByteBuffer.wrap(bytes).getLong(at);
        }
    }

    private static final class IntegerCodec extends Standard<Integer> {
        IntegerCodec() {
            super("IntegerSerde", "integer");
        }

        @Override
        public void serialize(Integer value, ByteSink into) {
            into.writeInt(value);
        }

        @Override
        public Integer deserialize(byte[] bytes, int at, int length) {
            expect(Integer.BYTES, length);
            return ByteBuffer.wrap(bytes).getInt(at);
        }
    }

    private static final class ShortCodec extends Standard<Short> {
        ShortCodec() {
            super("ShortSerde", "short");
        }

        @Override
        public void serialize(Short value, ByteSink into) {
            into.writeByte(value >> Byte.SIZE);
            into.writeByte(value);
        }

        @Override
        public Short deserialize(byte[] bytes, int at, int length) {
            expect(Short.BYTES, length);
            return ByteBuffer.wrap(bytes).getShort(at);
        }
    }

    private static final class DoubleCodec extends Standard<Double> {
        DoubleCodec() {
            super("DoubleSerde", "double");
        }

        @Override
        public void serialize(Double value, ByteSink into) {
            into.writeLong(Double.doubleToLongBits(value));
        }

        @Override
        public Double deserialize(byte[] bytes, int at, int length) {
            expect(Double.BYTES, length);
            return ByteBuffer.wrap(bytes).getDouble(at);
        }
    }

    private static final class FloatCodec extends Standard<Float> {
        FloatCodec() {
            super("FloatSerde", "float");
        }

        @Override
        public void serialize(Float value, ByteSink into) {
            into.writeInt(Float.floatToRawIntBits(value));
        }

        @Override
        public Float deserialize(byte[] bytes, int at, int length) {
            expect(Float.BYTES, length);
            return ByteBuffer.wrap(bytes).getFloat(at);
        }
    }

    private static final class BooleanCodec extends Standard<Boolean> {
        BooleanCodec() {
            super("BooleanSerde", "boolean");
        }

        @Override
        public void serialize(Boolean value, ByteSink into) {
            into.writeByte(value ? 1 : 0);
        }

        @Override
        public Boolean deserialize(byte[] bytes, int at, int length) {
            expect(1, length);
            if (bytes[at] != 0 && bytes[at] != 1) {
                throw new SerializationException("Expected 0 or 1 for a boolean, but found " + bytes[at]);
            }
            return bytes[at] == 1;
        }
    }

    private static final class UUIDCodec extends Standard<UUID> {
        UUIDCodec() {
            super("UUIDSerde", "string");
        }

        @Override
        public void serialize(UUID value, ByteSink into) {
            into.writeUtf8(value.toString());
        }

        @Override
        public UUID deserialize(byte[] bytes, int at, int length) {
            String text = new String(bytes, at, length, StandardCharsets.UTF_8);
            try {
                return UUID.fromString(text);
            } catch (IllegalArgumentException e) {
                throw new SerializationException("Expected a UUID, but found " + text, e);
            }
        }
    }

    private static final class ByteArrayCodec extends Standard<byte[]> {
        ByteArrayCodec() {
            super("ByteArraySerde", null);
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

    private static final class BytesCodec extends Standard<Bytes> {
        BytesCodec() {
            super("BytesSerde", null);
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

    private static final class VoidCodec extends Standard<Void> {
        VoidCodec() {
            super("VoidSerde", null);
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
