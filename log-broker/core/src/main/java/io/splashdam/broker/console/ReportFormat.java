package io.splashdam.broker.console;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts the records of reports to bytes, in the encodings of {@link DataOutputStream}. A record is its components in order,
 * an enum its ordinal, and a list or map its size followed by its entries. The bytes never choose a class.
 */
public final class ReportFormat {
    private static final int MAX_TEXT_CHARS = 2_000;

    /** JSON takes six characters for each of these, so one report could make a list of the console too large. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\\n\\t]]");

    /** The size of a small object, or of an entry of a map. */
    private static final int OBJECT_BYTES = 48;

    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            Class<?>[] types = Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new);
            try {
                return new Shape(List.of(type.getRecordComponents()), type.getConstructor(types));
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException("Expected a public record, but found " + type, e);
            }
        }
    };

    private record Shape(List<RecordComponent> components, Constructor<?> constructor) {}

    private ReportFormat() {}

    /** Returns an estimate of the memory that a report or a part of it occupies. */
    public static long heapBytes(Object value) {
        if (value instanceof String text) {
            return OBJECT_BYTES + 2L * text.length();
        } else if (value instanceof Record || value instanceof List || value instanceof Map) {
            long entryBytes = value instanceof Map<?, ?> map ? (long) OBJECT_BYTES * map.size() : 0;
            return OBJECT_BYTES
                    + entryBytes
                    + parts(value).stream().mapToLong(ReportFormat::heapBytes).sum();
        }
        return Long.BYTES;
    }

    private static List<?> parts(Object value) {
        if (value instanceof List<?> list) {
            return list;
        }
        List<Object> parts = new ArrayList<>();
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, entry) -> Collections.addAll(parts, key, entry));
            return parts;
        }
        try {
            for (RecordComponent component : SHAPES.get(value.getClass()).components()) {
                parts.add(component.getAccessor().invoke(value));
            }
            return parts;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Expected a public record, but found " + value.getClass(), e);
        }
    }

    static byte[] write(Record report) {
        var bytes = new ByteArrayOutputStream();
        try {
            write(report, new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static void write(Object value, DataOutputStream out) throws IOException {
        switch (value) {
            case String text -> out.writeUTF(truncated(text));
            case Long number -> out.writeLong(number);
            case Integer number -> out.writeInt(number);
            case Boolean isOn -> out.writeBoolean(isOn);
            case Enum<?> constant -> out.writeByte(constant.ordinal());
            default -> {
                List<?> parts = parts(value);
                if (!(value instanceof Record)) {
                    out.writeInt(value instanceof Map<?, ?> map ? map.size() : parts.size());
                }
                for (Object part : parts) {
                    write(part, out);
                }
            }
        }
    }

    static <R extends Record> R read(byte[] bytes, Class<R> type) {
        try {
            return type.cast(read(type, new DataInputStream(new ByteArrayInputStream(bytes))));
        } catch (IOException | ReflectiveOperationException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("The reports are malformed: " + e, e);
        }
    }

    private static Object read(Type generic, DataInputStream in) throws IOException, ReflectiveOperationException {
        if (!(generic instanceof Class<?> type)) {
            return readCollection(((ParameterizedType) generic).getActualTypeArguments(), in);
        } else if (type == String.class) {
            return CONTROL.matcher(truncated(in.readUTF())).replaceAll(" ");
        } else if (type == long.class || type == Long.class) {
            return in.readLong();
        } else if (type == int.class || type == Integer.class) {
            return in.readInt();
        } else if (type == boolean.class) {
            return in.readBoolean();
        } else if (type.isEnum()) {
            return type.getEnumConstants()[in.readByte()];
        } else {
            Shape shape = SHAPES.get(type);
            Object[] values = new Object[shape.components().size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = read(shape.components().get(i).getGenericType(), in);
            }
            return shape.constructor().newInstance(values);
        }
    }

    /** The size is not trusted, so nothing is allocated for it in advance. */
    private static Object readCollection(Type[] types, DataInputStream in)
            throws IOException, ReflectiveOperationException {
        boolean isList = types.length == 1;
        List<Object> list = new ArrayList<>();
        Map<Object, Object> map = new TreeMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            if (isList) {
                list.add(read(types[0], in));
            } else {
                map.put(read(types[0], in), read(types[1], in));
            }
        }
        return isList ? List.copyOf(list) : Collections.unmodifiableMap(map);
    }

    private static String truncated(String text) {
        return text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS));
    }
}
