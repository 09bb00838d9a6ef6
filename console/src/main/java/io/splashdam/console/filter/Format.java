package io.splashdam.console.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Lists the ways to convert a key or a value to text and back. Numbers are big-endian, as in Kafka's serializers. */
public enum Format {
    AUTO,
    TEXT,
    JSON,
    LONG,
    INT,
    DOUBLE,
    HEX;

    /** Returns the format with this name, or {@link #AUTO} if there is no name. */
    public static Format named(@Nullable String name) {
        for (Format format : values()) {
            if (name == null || name.isEmpty() || format.toString().equals(name)) {
                return format;
            }
        }
        throw new IllegalArgumentException("The format must be one of " + Arrays.toString(values()) + ".");
    }

    /** Returns this format if the bytes can be shown in it, and otherwise the most likely one. */
    public Format resolve(byte[] bytes, int from, int to) {
        if (this == HEX || this == TEXT) {
            return this;
        }
        Format number = numberFormat(bytes, from, to);
        if (number != null) {
            return number;
        }
        if (!isText(bytes, from, to)) {
            return HEX;
        }
        return JsonPath.isJson(bytes, from, to) ? JSON : TEXT;
    }

    /** Returns the format if the bytes are a binary number. No text begins with the first byte of a small integer. */
    @Nullable
    Format numberFormat(byte[] bytes, int from, int to) {
        Format integer = to - from == Long.BYTES ? LONG : to - from == Integer.BYTES ? INT : null;
        if (integer == null || this == HEX || this == TEXT) {
            return null;
        }
        if (this == integer || (this == DOUBLE && integer == LONG)) {
            return this;
        }
        return bytes[from] == 0 || bytes[from] == -1 ? integer : null;
    }

    /** Returns whether the bytes are UTF-8 without control characters, except for white space. */
    static boolean isText(byte[] bytes, int from, int to) {
        for (int at = from; at < to; ) {
            int character = Utf8.decode(bytes, at, to);
            if (character < ' ' && "\n\r\t".indexOf(character) < 0) {
                return false;
            }
            at += Utf8.size(character);
        }
        return true;
    }

    /** Converts bytes for which {@link #resolve} has returned this format. */
    public String print(byte[] bytes, int from, int to) {
        return switch (this) {
            case AUTO, TEXT, JSON -> new String(bytes, from, to - from, UTF_8);
            case HEX -> HexFormat.of().formatHex(bytes, from, to);
            case LONG, INT, DOUBLE ->
                appendNumber(bytes, from, to, new StringBuilder()).toString();
        };
    }

    StringBuilder appendNumber(byte[] bytes, int from, int to, StringBuilder text) {
        long bits = bytes[from];
        for (int at = from + 1; at < to; at++) {
            bits = bits << 8 | (bytes[at] & 0xff);
        }
        return this == DOUBLE ? text.append(Double.longBitsToDouble(bits)) : text.append(bits);
    }

    /** Returns the bytes that the text represents, or null if it does not have this format. */
    public byte @Nullable [] parse(String text) {
        try {
            byte[] bytes = switch (this) {
                case AUTO, TEXT, JSON -> text.getBytes(UTF_8);
                case HEX -> HexFormat.of().parseHex(text.replaceAll("\\s", ""));
                case LONG ->
                    ByteBuffer.allocate(Long.BYTES)
                            .putLong(Long.parseLong(text.strip()))
                            .array();
                case INT ->
                    ByteBuffer.allocate(Integer.BYTES)
                            .putInt(Integer.parseInt(text.strip()))
                            .array();
                case DOUBLE ->
                    ByteBuffer.allocate(Double.BYTES)
                            .putDouble(Double.parseDouble(text))
                            .array();
            };
            return this != JSON || JsonPath.isJson(bytes, 0, bytes.length) ? bytes : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
