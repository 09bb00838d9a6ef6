package io.splashdam.engine.operator;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Represents a header of a record. The value's bytes must not be changed. */
// The array is not copied because that would cost time for each record.
@SuppressWarnings("ArrayRecordComponent")
public record Header(String key, byte @Nullable [] value) {
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Header header && header.key.equals(key) && Arrays.equals(header.value, value);
    }

    @Override
    public int hashCode() {
        return Objects.hash(key, Arrays.hashCode(value));
    }

    @Override
    public String toString() {
        return "Header(" + key + ", " + Arrays.toString(value) + ")";
    }
}
