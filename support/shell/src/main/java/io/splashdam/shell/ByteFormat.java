package io.splashdam.shell;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import tools.jackson.core.JacksonException;

/** Lists the formats in which the bytes of keys and values are printed and parsed. Stateless. */
public enum ByteFormat implements Notation {
    /** The bytes as they are, usually text in UTF-8. */
    UTF8 {
        @Override
        public byte[] print(byte[] bytes) {
            return bytes;
        }

        @Override
        public byte[] parse(byte[] text) {
            return text;
        }

        @Override
        public Object value(byte[] bytes) {
            try {
                return StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(bytes))
                        .toString();
            } catch (CharacterCodingException e) {
                return new Binary(Base64.getEncoder().encodeToString(bytes));
            }
        }
    },
    /** Hexadecimal digits. */
    HEX {
        @Override
        public Object value(byte[] bytes) {
            return HexFormat.of().formatHex(bytes);
        }

        @Override
        public byte[] parse(byte[] text) {
            return orMismatch(() -> HexFormat.of().parseHex(string(text)), text);
        }
    },
    /** Base64. */
    BASE64 {
        @Override
        public Object value(byte[] bytes) {
            return Base64.getEncoder().encodeToString(bytes);
        }

        @Override
        public byte[] parse(byte[] text) {
            return orMismatch(() -> Base64.getDecoder().decode(string(text)), text);
        }
    },
    /** One line of JSON. With {@code -o json}, it is printed as an object instead of a string. */
    JSON {
        @Override
        public byte[] print(byte[] bytes) {
            return Json.line(value(bytes)).getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Object value(byte[] bytes) {
            try {
                return Json.read(string(bytes));
            } catch (JacksonException e) {
                throw mismatch(bytes);
            }
        }

        @Override
        public byte[] parse(byte[] text) {
            value(text);
            return text;
        }
    },
    /** Four bytes, as written by Kafka's IntegerSerializer. */
    INT {
        @Override
        public Object value(byte[] bytes) {
            return sized(bytes, Integer.BYTES).getInt();
        }

        @Override
        public byte[] parse(byte[] text) {
            return orMismatch(
                    () -> ByteBuffer.allocate(Integer.BYTES)
                            .putInt(Integer.parseInt(string(text).strip()))
                            .array(),
                    text);
        }
    },
    /** Eight bytes, as written by Kafka's LongSerializer, for example the counts of a topology. */
    LONG {
        @Override
        public Object value(byte[] bytes) {
            return sized(bytes, Long.BYTES).getLong();
        }

        @Override
        public byte[] parse(byte[] text) {
            return orMismatch(
                    () -> ByteBuffer.allocate(Long.BYTES)
                            .putLong(Long.parseLong(string(text).strip()))
                            .array(),
                    text);
        }
    },
    /** Eight bytes, as written by Kafka's DoubleSerializer. */
    DOUBLE {
        @Override
        public Object value(byte[] bytes) {
            return sized(bytes, Double.BYTES).getDouble();
        }

        @Override
        public byte[] parse(byte[] text) {
            return orMismatch(
                    () -> ByteBuffer.allocate(Double.BYTES)
                            .putDouble(Double.parseDouble(string(text).strip()))
                            .array(),
                    text);
        }
    };

    /** The names of all formats, for help texts and error messages. */
    public static final String NAMES = "utf8, hex, base64, json, int, long or double";

    private static final Map<String, ByteFormat> BY_CLASS_PREFIX =
            Map.of("String", UTF8, "ByteArray", UTF8, "Bytes", UTF8, "Integer", INT, "Long", LONG, "Double", DOUBLE);

    /** Represents bytes that are not valid UTF-8 in JSON. */
    public record Binary(String base64) {}

    /** Thrown when bytes or text do not have the expected format. */
    public static final class Mismatch extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Creates the exception. */
        public Mismatch(String message) {
            super(message);
        }
    }

    /** Lets picocli accept the names of the formats and of Kafka's serializers. */
    public static final class Converter implements CommandLine.ITypeConverter<ByteFormat> {
        @Override
        public ByteFormat convert(String name) {
            return of(name).orElseThrow(() ->
                    new CommandLine.TypeConversionException("unknown format '" + name + "'; use " + NAMES));
        }
    }

    /** Returns the format with this name. Also accepts the class names of Kafka's serializers and deserializers. */
    public static Optional<ByteFormat> of(String name) {
        for (ByteFormat byteFormat : values()) {
            if (byteFormat.name().equals(name.toUpperCase(Locale.ROOT))) {
                return Optional.of(byteFormat);
            }
        }
        String simple = name.substring(name.lastIndexOf('.') + 1).replaceFirst("(Des|S)erializer$", "");
        return Optional.ofNullable(BY_CLASS_PREFIX.get(simple));
    }

    @Override
    public byte[] print(byte[] bytes) {
        return String.valueOf(value(bytes)).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the bytes that {@code text} represents. */
    public abstract byte[] parse(byte[] text);

    ByteBuffer sized(byte[] bytes, int size) {
        if (bytes.length != size) {
            throw mismatch(bytes);
        }
        return ByteBuffer.wrap(bytes);
    }

    byte[] orMismatch(java.util.function.Supplier<byte[]> parse, byte[] text) {
        try {
            return parse.get();
        } catch (IllegalArgumentException e) {
            throw mismatch(text);
        }
    }

    Mismatch mismatch(byte[] bytes) {
        String start = HexFormat.ofDelimiter(" ").formatHex(bytes, 0, Math.min(bytes.length, 12));
        return new Mismatch(bytes.length + " bytes (" + start + (bytes.length > 12 ? " …" : "") + ") are not a valid "
                + name().toLowerCase(Locale.ROOT) + " value");
    }

    static String string(byte[] text) {
        return new String(text, StandardCharsets.UTF_8);
    }
}
