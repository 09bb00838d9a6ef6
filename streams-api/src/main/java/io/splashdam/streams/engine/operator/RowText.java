package io.splashdam.streams.engine.operator;

import io.splashdam.broker.console.LookReport.Item;
import io.splashdam.broker.console.LookReport.Window;
import io.splashdam.streams.kstream.Windowed;
import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts a row to text for a look into a step. The row stays as it is, and no exception of a serde or of {@code toString} reaches the
 * task. Getters are not called, because they may compute or consume something. Each instance writes one key or value.
 */
final class RowText {
    /** A key or value is cut after this many characters. */
    static final int MAX_CHARS = 2_000;

    /** Larger keys and values are not deserialized only to be shown. */
    private static final int MAX_DESERIALIZED_BYTES = 1 << 20;

    private static final int MAX_DEPTH = 5;
    private static final String CUT = "...";

    private final StringBuilder text = new StringBuilder();

    private RowText() {}

    static Item of(Row row) {
        Object key = read(row.key());
        Window window = null;
        if (key instanceof Windowed<?> windowed) {
            window = new Window(windowed.window().start(), windowed.window().end());
            key = windowed.key();
        }
        return new Item(of(key), window, of(read(row.value())), row.timestampMs(), row.describeOrigin());
    }

    /** Reads a copy, because a field that has been read may be serialized again instead of copied. Falls back to the bytes. */
    private static @Nullable Object read(Field field) {
        if (field.isNull() || field.object() != null) {
            return field.object();
        }
        if (field.length() > MAX_DESERIALIZED_BYTES) {
            return bytesOf(field);
        }
        try {
            return field.copy().get();
        } catch (Throwable e) {
            // A repartitioning leaves out the values that no step reads.
            return field.length() <= 0 ? "(omitted)" : bytesOf(field);
        }
    }

    private static String bytesOf(Field field) {
        return textOrHex(field.bytes(), field.at(), field.length());
    }

    private static String textOrHex(byte[] bytes, int at, int length) {
        // A character has up to four bytes, so one that is split here is beyond the characters that are shown.
        int shownBytes = Math.min(length, 4 * (MAX_CHARS + 2));
        String decoded = new String(bytes, at, shownBytes, StandardCharsets.UTF_8);
        boolean isText = decoded.chars()
                .limit(MAX_CHARS)
                .noneMatch(each -> each == '\uFFFD' || (each < ' ' && !Character.isWhitespace(each)));
        return isText ? decoded : "0x" + HexFormat.of().formatHex(bytes, at, at + shownBytes);
    }

    private static @Nullable String of(@Nullable Object object) {
        if (object == null) {
            return null;
        }
        RowText writer = new RowText();
        try {
            writer.write(object, 0);
        } catch (Throwable e) {
            return "(a " + object.getClass().getName() + " that cannot be shown: "
                    + e.getClass().getName() + ")";
        }
        return writer.isFull() ? writer.text.substring(0, MAX_CHARS) + CUT : writer.text.toString();
    }

    private boolean isFull() {
        return text.length() > MAX_CHARS;
    }

    private void write(@Nullable Object object, int depth) throws ReflectiveOperationException {
        if (object == null) {
            text.append("null");
        } else if (depth > MAX_DEPTH) {
            text.append(CUT);
        } else if (object instanceof byte[] bytes) {
            text.append(textOrHex(bytes, 0, bytes.length));
        } else if (object instanceof Map.Entry<?, ?> entry) {
            write(entry.getKey(), depth);
            text.append('=');
            write(entry.getValue(), depth);
        } else if (object instanceof Map<?, ?> map) {
            writeAll("{", map.entrySet().iterator(), "}", depth);
        } else if (object instanceof Collection<?> elements) {
            writeAll("[", elements.iterator(), "]", depth);
        } else if (object.getClass().isArray()) {
            var elements = IntStream.range(0, Array.getLength(object)).mapToObj(i -> Array.get(object, i));
            writeAll("[", elements.iterator(), "]", depth);
        } else if (object.getClass().getMethod("toString").getDeclaringClass() == Object.class) {
            writeAll(object.getClass().getSimpleName() + "[", fieldsOf(object).iterator(), "]", depth);
        } else {
            String own = object.toString();
            text.append(own, 0, Math.min(own.length(), MAX_CHARS + 1));
        }
    }

    /** Stops at the limit, so that a large aggregate takes no longer than a small one. */
    private void writeAll(String open, Iterator<?> elements, String close, int depth)
            throws ReflectiveOperationException {
        text.append(open);
        while (elements.hasNext() && !isFull()) {
            write(elements.next(), depth + 1);
            text.append(elements.hasNext() ? ", " : "");
        }
        text.append(close);
    }

    private static List<Map.Entry<String, Object>> fieldsOf(Object object) throws IllegalAccessException {
        List<Map.Entry<String, Object>> fields = new ArrayList<>();
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            for (var field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && field.trySetAccessible()) {
                    Object value = field.get(object);
                    fields.add(Map.entry(field.getName(), value == null ? "null" : value));
                }
            }
        }
        return fields;
    }
}
