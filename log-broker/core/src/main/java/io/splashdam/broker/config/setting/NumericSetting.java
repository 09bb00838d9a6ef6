package io.splashdam.broker.config.setting;

import org.jspecify.annotations.Nullable;

/**
 * Parses the numeric settings of applications and connectors. They have the same notation and messages as the settings
 * of the broker.
 */
public final class NumericSetting {
    private NumericSetting() {}

    /**
     * Returns a setting without a unit.
     *
     * @param value the number or its text, or null if the setting is not set
     * @throws IllegalArgumentException if the value is not a whole number
     */
    public static long number(String key, @Nullable Object value, long defaultValue) {
        return parse(key, Unit.NONE, value, defaultValue);
    }

    /**
     * Returns a setting without a unit that fits into an {@code int}.
     *
     * @param value the number or its text, or null if the setting is not set
     * @throws IllegalArgumentException if the value is not a whole number, or too large
     */
    public static int int32(String key, @Nullable Object value, int defaultValue) {
        long parsed = number(key, value, defaultValue);
        if (parsed != (int) parsed) {
            throw new IllegalArgumentException(
                    key + "=" + value + ": expected a whole number up to " + Integer.MAX_VALUE);
        }
        return (int) parsed;
    }

    /**
     * Returns a size in bytes. The text can have a unit, such as {@code 64mb}.
     *
     * @param value the number or its text, or null if the setting is not set
     * @throws IllegalArgumentException if the value is not a size
     */
    public static long bytes(String key, @Nullable Object value, long defaultValue) {
        return parse(key, Unit.BYTES, value, defaultValue);
    }

    private static long parse(String key, Unit unit, @Nullable Object value, long defaultValue) {
        if (value == null) {
            return defaultValue;
        }
        Long parsed = unit.parse(value.toString().strip());
        if (parsed == null) {
            String example = unit.example().isEmpty() ? "" : ", such as " + unit.example();
            throw new IllegalArgumentException(key + "=" + value + ": expected " + unit.phrase() + example);
        }
        return parsed;
    }
}
