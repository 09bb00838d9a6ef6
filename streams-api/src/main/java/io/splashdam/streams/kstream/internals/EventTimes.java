package io.splashdam.streams.kstream.internals;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Instant;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Refuses the event times that no timestamp can represent. */
public final class EventTimes {
    private EventTimes() {}

    /**
     * Returns the timestamp for the event time of a value.
     *
     * @throws IllegalArgumentException if the time is null or before 1970
     */
    public static long toTimestamp(@Nullable Instant time, Object value) {
        if (time == null) {
            throw new IllegalArgumentException(
                    "the event time is null" + nullFields(value)
                            + "; add @JsonAlias if the input has another name for the field, or let withEventTime return a time");
        }
        if (time.isBefore(Instant.EPOCH)) {
            throw tooEarly(time);
        }
        return time.toEpochMilli();
    }

    /** Returns the failure for a negative timestamp. */
    public static IllegalArgumentException tooEarly(long timestampMs) {
        return tooEarly(Instant.ofEpochMilli(timestampMs));
    }

    private static IllegalArgumentException tooEarly(Instant time) {
        return new IllegalArgumentException("the event time " + time
                + " is before 1970; correct it, or let the function that extracts the time return a later one");
    }

    /** Only the function knows which field has the time, so all fields without a value are named. */
    private static String nullFields(Object value) {
        String names = Arrays.stream(value.getClass().getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && isNull(field, value))
                .map(Field::getName)
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : ", and " + value.getClass().getSimpleName() + " has no value in " + names;
    }

    private static boolean isNull(Field field, Object value) {
        try {
            return field.trySetAccessible() && field.get(value) == null;
        } catch (IllegalAccessException e) {
            return false;
        }
    }
}
