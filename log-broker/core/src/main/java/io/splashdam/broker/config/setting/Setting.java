package io.splashdam.broker.config.setting;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a setting: its name, type, default, valid values and description. Values must be passed through
 * {@link #canonical} first, which validates them and converts them to Kafka's notation.
 *
 * @param unit the unit of a numeric value, or {@link Unit#NONE}
 * @param defaultText the default, or null if there is none
 * @param min the minimum of a numeric value
 * @param max the maximum of a numeric value
 * @param choices the valid values of a string or of the elements of a list; empty if all values are valid
 * @param documentation a description in whole sentences, which docs/reference/configuration.md and DescribeConfigs contain
 */
public record Setting(
        String name,
        ConfigType type,
        Unit unit,
        @Nullable String defaultText,
        double min,
        double max,
        List<String> choices,
        String documentation) {

    public Setting {
        choices = List.copyOf(choices);
        if (defaultText != null) {
            defaultText = canonicalOf(name, type, unit, min, max, choices, defaultText);
        }
    }

    public static Setting bool(String name, boolean defaultValue, String documentation) {
        return new Setting(
                name, ConfigType.BOOLEAN, Unit.NONE, String.valueOf(defaultValue), 0, 0, List.of(), documentation);
    }

    public static Setting int32(
            String name, Unit unit, String defaultText, double min, double max, String documentation) {
        return new Setting(name, ConfigType.INT, unit, defaultText, min, max, List.of(), documentation);
    }

    public static Setting int64(
            String name, Unit unit, @Nullable String defaultText, double min, double max, String documentation) {
        return new Setting(name, ConfigType.LONG, unit, defaultText, min, max, List.of(), documentation);
    }

    public static Setting choice(String name, String defaultText, List<String> choices, String documentation) {
        return new Setting(name, ConfigType.STRING, Unit.NONE, defaultText, 0, 0, choices, documentation);
    }

    public static Setting list(String name, @Nullable String defaultText, List<String> choices, String documentation) {
        return new Setting(name, ConfigType.LIST, Unit.NONE, defaultText, 0, 0, choices, documentation);
    }

    /** Returns the same setting with another name. Used for the broker settings that contain the defaults of topics. */
    public Setting named(String otherName) {
        return new Setting(otherName, type, unit, defaultText, min, max, choices, documentation);
    }

    public Setting withDefault(@Nullable String text) {
        return new Setting(name, type, unit, text, min, max, choices, documentation);
    }

    public Setting in(Unit otherUnit, ConfigType otherType) {
        return new Setting(name, otherType, otherUnit, null, min, max, choices, documentation);
    }

    public boolean isSensitive() {
        return type == ConfigType.PASSWORD;
    }

    /**
     * Validates a value, and returns it in Kafka's notation: numbers without a unit, lists without spaces.
     *
     * @throws ConfigException if the value is invalid
     */
    public String canonical(String text) {
        return canonicalOf(name, type, unit, min, max, choices, text);
    }

    /**
     * Appends elements to a list or subtracts them, and returns the result.
     *
     * @throws ConfigException if the setting is not a list, or an appended element is invalid
     */
    public String changedList(String current, ConfigChange.Op op, @Nullable String value) {
        if (type != ConfigType.LIST || value == null) {
            throw new ConfigException(
                    name, String.valueOf(value), "only lists can be appended to or subtracted from; set it instead");
        }
        Set<String> elements = new LinkedHashSet<>(Settings.elements(current));
        if (op == ConfigChange.Op.APPEND) {
            elements.addAll(Settings.elements(canonical(value)));
        } else {
            // As in Kafka, an element that is not in the list need not be a valid one.
            Settings.elements(value).forEach(elements::remove);
        }
        return String.join(",", elements);
    }

    /** Returns a short description of the valid values. */
    public String allowed() {
        switch (type) {
            case BOOLEAN:
                return "true or false";
            case SHORT, INT, LONG:
                return unit.phrase() + range(min, max);
            case DOUBLE:
                return "a number" + range(min, max);
            default:
                String list = type == ConfigType.LIST ? "a list" : "a string";
                return choices.isEmpty()
                        ? list
                        : type == ConfigType.LIST ? list + " of " + oneOf(choices) : oneOf(choices);
        }
    }

    private static String canonicalOf(
            String name, ConfigType type, Unit unit, double min, double max, List<String> choices, String text) {
        String trimmed = text.strip();
        switch (type) {
            case BOOLEAN:
                return bool(name, trimmed);
            case SHORT, INT, LONG:
                return number(name, type, unit, min, max, trimmed);
            case DOUBLE:
                return real(name, min, max, trimmed);
            case LIST:
                return String.join(",", elements(name, choices, trimmed));
            default:
                if (!choices.isEmpty() && !choices.contains(trimmed)) {
                    throw new ConfigException(name, text, "expected " + oneOf(choices));
                }
                return trimmed;
        }
    }

    private static String bool(String name, String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        if (!lower.equals("true") && !lower.equals("false")) {
            throw new ConfigException(name, text, "expected true or false");
        }
        return lower;
    }

    private static String number(String name, ConfigType type, Unit unit, double min, double max, String text) {
        Long value = unit.parse(text);
        long most =
                type == ConfigType.LONG ? Long.MAX_VALUE : type == ConfigType.INT ? Integer.MAX_VALUE : Short.MAX_VALUE;
        if (value == null || value < min || value > Math.min(max, most) || value > most || value < -most - 1) {
            String like = unit.example().isEmpty() ? "" : ", such as " + unit.example();
            throw new ConfigException(name, text, "expected " + unit.phrase() + range(min, Math.min(max, most)) + like);
        }
        return value.toString();
    }

    private static String real(String name, double min, double max, String text) {
        try {
            double value = Double.parseDouble(text);
            if (value >= min && value <= max) {
                return Double.toString(value);
            }
        } catch (NumberFormatException e) {
            // The exception is thrown below.
        }
        throw new ConfigException(name, text, "expected a number" + range(min, max));
    }

    private static List<String> elements(String name, List<String> choices, String text) {
        LinkedHashSet<String> elements = new LinkedHashSet<>();
        for (String part : text.split(",", -1)) {
            String element = part.strip();
            if (element.isEmpty() && text.isEmpty()) {
                break;
            }
            if (element.isEmpty()) {
                throw new ConfigException(name, text, "remove the empty element between the commas");
            }
            if (!choices.isEmpty() && !choices.contains(element)) {
                throw new ConfigException(name, text, "'" + element + "' is not " + oneOf(choices));
            }
            // Like Kafka, ignores duplicate elements if the valid elements are fixed.
            if (!elements.add(element) && choices.isEmpty()) {
                throw new ConfigException(name, text, "name '" + element + "' only once");
            }
        }
        return new ArrayList<>(elements);
    }

    private static String oneOf(List<String> choices) {
        int last = choices.size() - 1;
        return last == 0 ? choices.get(0) : String.join(", ", choices.subList(0, last)) + " or " + choices.get(last);
    }

    private static String range(double min, double max) {
        boolean hasMin = min > -Double.MAX_VALUE;
        boolean hasMax = max < Integer.MAX_VALUE - 8;
        return hasMin && hasMax
                ? " from " + plain(min) + " to " + plain(max)
                : hasMin ? ", at least " + plain(min) : hasMax ? ", at most " + plain(max) : "";
    }

    private static String plain(double bound) {
        return bound == Math.rint(bound) ? String.valueOf((long) bound) : String.valueOf(bound);
    }
}
