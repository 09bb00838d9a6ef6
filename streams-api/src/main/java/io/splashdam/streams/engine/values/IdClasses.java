package io.splashdam.streams.engine.values;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.lang.reflect.Field;
import java.time.Instant;
import java.time.temporal.Temporal;
import java.time.temporal.TemporalAmount;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Distinguishes objects that have the same JSON but are not equal, such as {@code Deposit(a, 5)} and {@code
 * Withdrawal(a, 5)}. Stores contain fingerprints, so they must not change. Owned by the thread that calls {@link #of}.
 */
public final class IdClasses {
    private final Function<Class<?>, String> names;

    /** The objects that are being described. Jackson's annotations allow cycles. */
    private final Set<Object> owners = Collections.newSetFromMap(new IdentityHashMap<>(4));

    private boolean hasClasses;

    private IdClasses(Function<Class<?>, String> names) {
        this.names = names;
    }

    /**
     * Returns a hash of the classes and the fields in an object. Returns null if the JSON is sufficient, because the
     * object contains no enum and no class of the application.
     */
    public static @Nullable UUID of(Object value, Function<Class<?>, String> names) {
        if (isScalar(value)) {
            return null;
        }
        var fingerprint = new IdClasses(names);
        String text = fingerprint.describe(value);
        return fingerprint.hasClasses ? UUID.nameUUIDFromBytes(text.getBytes(UTF_8)) : null;
    }

    /** The text of these classes depends only on their values. */
    private static boolean isScalar(Object value) {
        return value instanceof CharSequence
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof Character
                || value instanceof UUID
                || value instanceof Temporal
                || value instanceof TemporalAmount;
    }

    private String describe(@Nullable Object value) {
        if (value == null || value instanceof JsonNode) {
            return "";
        } else if (isScalar(value)) {
            String text = value instanceof Instant instant ? InstantText.format(instant) : value.toString();
            return text.length() + ":" + text;
        } else if (value instanceof Enum<?> constant) {
            hasClasses = true;
            return names.apply(constant.getDeclaringClass()) + "." + constant.name();
        } else if (value instanceof Map<?, ?> map) {
            return join(map.entrySet().stream()
                    .map(entry -> describe(entry.getKey()) + "=" + describe(entry.getValue()))
                    .sorted());
        } else if (value instanceof Collection<?> elements) {
            Stream<String> texts = elements.stream().map(this::describe);
            return join(value instanceof Set ? texts.sorted() : texts);
        } else if (value instanceof Object[] array) {
            return describe(Arrays.asList(array));
        } else if (value instanceof Optional<?> optional) {
            return describe(optional.orElse(null));
        }
        return describeFields(value);
    }

    private String describeFields(Object value) {
        List<Field> fields = ClassFields.of(value.getClass());
        if (fields == null || !owners.add(value)) {
            return "";
        }
        hasClasses = true;
        // The equals of a record also compares the components that Jackson ignores.
        StringBuilder text = new StringBuilder(names.apply(value.getClass())).append('(');
        String separator = "";
        for (Field field : fields) {
            if (value instanceof Record || !field.isAnnotationPresent(JsonIgnore.class)) {
                text.append(separator).append(describe(ClassFields.read(field, value)));
                separator = ",";
            }
        }
        owners.remove(value);
        return text.append(')').toString();
    }

    private static String join(Stream<String> parts) {
        return parts.collect(Collectors.joining(",", "(", ")"));
    }
}
