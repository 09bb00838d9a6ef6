package io.splashdam.streams.engine.values;

import static java.lang.invoke.MethodType.methodType;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.splashdam.state.ByteSink;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.UndeclaredThrowableException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reduces an id of {@code deduplicate} to 128 bits: the first half of the SHA-256 of its classes and fields
 * (docs/internals/design/operators.md). Objects of different classes, such as {@code Deposit(a, 5)} and
 * {@code Withdrawal(a, 5)}, are different ids.
 *
 * <p>Stores contain digests, so the hashed bytes must not change. Owned by one thread.
 */
public final class IdDigest {
    public static final int BYTES = 16;

    // Each value begins with one of these bytes.
    private static final int NULL = 0;
    private static final int TEXT = 1;
    private static final int INTEGER = 2;
    private static final int INSTANT = 3;
    private static final int CONSTANT = 4;
    private static final int SEQUENCE = 5;
    private static final int OBJECT = 6;
    private static final int JSON = 7;

    private static final MethodType WRITER = methodType(void.class, IdDigest.class, Object.class, ByteSink.class);

    private static final ThreadLocal<MessageDigest> SHA_256 = ThreadLocal.withInitial(IdDigest::newSha256);

    /** The types of fields that need no test of their class, and the parameter of the method that writes them. */
    private static final Map<Class<?>, Class<?>> PLAIN_FIELDS = Map.of(
            int.class, long.class,
            long.class, long.class,
            Integer.class, Number.class,
            Long.class, Number.class,
            String.class, String.class,
            Instant.class, Instant.class);

    private final Function<Class<?>, String> names;
    private final Function<Object, byte[]> json;
    private final ByteSink bytes = new ByteSink(64);
    private final Map<Class<?>, Shape> shapes = new HashMap<>();
    private @Nullable Class<?> lastType;
    private Shape lastShape = new Shape(0, null);
    private boolean normalizesDecimals;

    /** The objects whose fields are being written. Jackson's annotations allow cycles. */
    private final Set<Object> owners = Collections.newSetFromMap(new IdentityHashMap<>(4));

    /** @param fields writes all fields, and has the type {@link #WRITER}. Null if the state of the class is hidden */
    private record Shape(long nameHash, @Nullable MethodHandle fields) {}

    /**
     * Creates an instance.
     *
     * @param names returns the name of a class in stored data
     * @param json writes the values that have no readable fields, such as decimals
     */
    public IdDigest(Function<Class<?>, String> names, Function<Object, byte[]> json) {
        this.names = names;
        this.json = json;
    }

    /** Returns the function that names a class in stored data. */
    public Function<Class<?>, String> names() {
        return names;
    }

    /** Returns the function that writes a value as JSON. */
    public Function<Object, byte[]> json() {
        return json;
    }

    private static MessageDigest newSha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Expected every JDK to have SHA-256, but this one does not", e);
        }
    }

    /** Returns the digest of the {@linkplain #bytesOf bytes of an id}, as a new array of {@link #BYTES} bytes. Thread-safe. */
    public static byte[] hash(byte[] id, int at, int length) {
        MessageDigest sha256 = SHA_256.get();
        sha256.update(id, at, length);
        return Arrays.copyOf(sha256.digest(), BYTES);
    }

    /** Returns the classes and fields of an id in a new array. Equal ids have equal bytes. */
    public byte[] bytesOf(Object id) {
        return encode(id, false);
    }

    /** Does the same, but takes decimals with the same numeric value as equal, as keys do. */
    public byte[] normalizedBytesOf(Object id) {
        return encode(id, true);
    }

    private byte[] encode(Object id, boolean normalizes) {
        normalizesDecimals = normalizes;
        bytes.clear();
        write(id, bytes);
        return Arrays.copyOf(bytes.array(), bytes.size());
    }

    private void write(@Nullable Object value, ByteSink into) {
        if (value instanceof Record) {
            writeObject(value, into);
        } else if (value == null || value instanceof String) {
            writePlain((String) value, into);
        } else if (value instanceof Integer || value instanceof Long) {
            writePlain((Number) value, into);
        } else if (value instanceof Instant instant) {
            writePlain(instant, into);
        } else {
            writeOther(value, into);
        }
    }

    private void writeOther(Object value, ByteSink into) {
        switch (value) {
            case Enum<?> constant -> {
                into.writeByte(CONSTANT);
                into.writeLong(shapeOf(constant.getDeclaringClass()).nameHash);
                writePlain(constant.name(), into);
            }
            // Avro has its own class for strings.
            case CharSequence _, Character _, UUID _, Temporal _ -> writePlain(value.toString(), into);
            case Number number when isSmallInteger(number) -> writePlain(number, into);
            case BigDecimal number when normalizesDecimals -> writeJson(KeyDecimals.normalize(number), into);
            case JsonNode _ -> writeJson(value, into);
            case Map<?, ?> map -> writeSorted(map.entrySet(), into);
            case Set<?> set -> writeSorted(set, into);
            case Collection<?> elements -> writeSequence(elements, into);
            case Object[] array -> writeSequence(Arrays.asList(array), into);
            case Map.Entry<?, ?> entry -> writeSequence(Arrays.asList(entry.getKey(), entry.getValue()), into);
            case Optional<?> optional -> write(optional.orElse(null), into);
            default -> writeOnce(value, into);
        }
    }

    private static boolean isSmallInteger(Object value) {
        return value instanceof Short
                || value instanceof Byte
                || (value instanceof BigInteger number && number.bitLength() < Long.SIZE);
    }

    private static void writePlain(@Nullable String text, ByteSink into) {
        into.writeByte(text == null ? NULL : TEXT);
        if (text != null) {
            into.writeUnsignedVarint(text.length());
            into.writeUtf8(text);
        }
    }

    private static void writePlain(@Nullable Instant instant, ByteSink into) {
        into.writeByte(instant == null ? NULL : INSTANT);
        if (instant != null) {
            into.writeVarlong(instant.getEpochSecond());
            into.writeUnsignedVarint(instant.getNano());
        }
    }

    private static void writePlain(@Nullable Number integer, ByteSink into) {
        if (integer == null) {
            into.writeByte(NULL);
        } else {
            writePlain(integer.longValue(), into);
        }
    }

    private static void writePlain(long integer, ByteSink into) {
        into.writeByte(INTEGER);
        into.writeVarlong(integer);
    }

    private void writeSequence(Collection<?> elements, ByteSink into) {
        into.writeByte(SEQUENCE);
        into.writeUnsignedVarint(elements.size());
        elements.forEach(element -> write(element, into));
    }

    private void writeSorted(Set<?> elements, ByteSink into) {
        into.writeByte(SEQUENCE);
        into.writeUnsignedVarint(elements.size());
        elements.stream()
                .map(this::encodeElement)
                .sorted(Arrays::compareUnsigned)
                .forEach(element -> into.write(element, 0, element.length));
    }

    private byte[] encodeElement(@Nullable Object element) {
        ByteSink own = new ByteSink(32);
        write(element, own);
        return Arrays.copyOf(own.array(), own.size());
    }

    /** Writes a reference to an object that is being written as null. */
    private void writeOnce(Object value, ByteSink into) {
        if (!owners.add(value)) {
            into.writeByte(NULL);
            return;
        }
        try {
            writeObject(value, into);
        } finally {
            owners.remove(value);
        }
    }

    private void writeObject(Object value, ByteSink into) {
        Shape shape = shapeOf(value.getClass());
        MethodHandle fields = shape.fields;
        if (fields == null) {
            writeJson(value, into);
            return;
        }
        into.writeByte(OBJECT);
        into.writeLong(shape.nameHash);
        try {
            fields.invokeExact(this, value, into);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new UndeclaredThrowableException(e);
        }
    }

    private void writeJson(Object value, ByteSink into) {
        byte[] text = json.apply(value);
        into.writeByte(JSON);
        into.writeUnsignedVarint(text.length);
        into.write(text, 0, text.length);
    }

    private Shape shapeOf(Class<?> type) {
        if (type != lastType) {
            lastShape = shapes.computeIfAbsent(type, this::newShape);
            lastType = type;
        }
        return lastShape;
    }

    private Shape newShape(Class<?> type) {
        Jackson2.refuseTree(type);
        long nameHash = ByteBuffer.wrap(SHA_256.get().digest(names.apply(type).getBytes(UTF_8)))
                .getLong();
        List<Field> fields = ClassFields.of(type);
        if (fields == null) {
            return new Shape(nameHash, null);
        }
        MethodHandle all = MethodHandles.empty(WRITER);
        for (Field field : fields.reversed()) {
            // The equals of a record also compares the components that Jackson ignores.
            if (type.isRecord() || !field.isAnnotationPresent(JsonIgnore.class)) {
                all = MethodHandles.foldArguments(all, writerOf(field));
            }
        }
        return new Shape(nameHash, all);
    }

    private static MethodHandle writerOf(Field field) {
        try {
            MethodHandles.Lookup lookup = MethodHandles.lookup();
            Class<?> plain = PLAIN_FIELDS.get(field.getType());
            MethodHandle write = plain != null
                    ? MethodHandles.dropArguments(
                            lookup.findStatic(
                                    IdDigest.class, "writePlain", methodType(void.class, plain, ByteSink.class)),
                            0,
                            IdDigest.class)
                    : lookup.findVirtual(IdDigest.class, "write", WRITER.dropParameterTypes(0, 1));
            MethodHandle read =
                    lookup.unreflectGetter(field).asType(methodType(write.type().parameterType(1), Object.class));
            return MethodHandles.filterArguments(write, 1, read);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Expected an accessible field, but found " + field, e);
        }
    }
}
