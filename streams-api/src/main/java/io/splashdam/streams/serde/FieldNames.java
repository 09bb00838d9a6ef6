package io.splashdam.streams.serde;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Finds the fields of a class that a name fits apart from case and separators: {@code unit_price}, {@code Unit Price} and
 * {@code UNIT_PRICE} fit {@code unitPrice}. Thread-safe.
 */
public final class FieldNames {
    /** Keeps the separators that have a meaning: {@code _id} is not {@code id}, and {@code q1_1} is not {@code q11}. */
    private static final Pattern SEPARATOR = Pattern.compile("(?<=\\D)[-_ ]|(?<=\\d)[-_ ](?!\\d)");

    private static final int MAX_CACHED_NAMES = 1_000;
    private static final int MAX_CACHED_CHARACTERS = 200;

    private final Map<String, List<Integer>> bySimplifiedName = new HashMap<>();
    private final Map<String, List<Integer>> cache = new ConcurrentHashMap<>();

    /** @param indexes the index of the field for each exact name and alias; names with a negative index are left out */
    FieldNames(Map<String, Integer> indexes) {
        indexes.forEach((name, index) -> {
            List<Integer> fields = bySimplifiedName.computeIfAbsent(simplify(name), any -> new ArrayList<>());
            if (index >= 0 && !fields.contains(index)) {
                fields.add(index);
            }
        });
    }

    /** Returns the indexes of the fields that a name fits. */
    List<Integer> fitting(String name) {
        List<Integer> fields = cache.get(name);
        if (fields == null) {
            fields = bySimplifiedName.getOrDefault(simplify(name), List.of());
            if (cache.size() < MAX_CACHED_NAMES && name.length() <= MAX_CACHED_CHARACTERS) {
                cache.put(name, fields);
            }
        }
        return fields;
    }

    /** Returns the name that a field of a class has in an object of the input, or else the name of the field. */
    static String spellingIn(JsonNode object, String field) {
        if (object.has(field)) {
            return field;
        }
        String wanted = simplify(field);
        return object.properties().stream()
                .map(Map.Entry::getKey)
                .filter(name -> simplify(name).equals(wanted))
                .findFirst()
                .orElse(field);
    }

    /** Returns the text that all spellings of a name have in common. A source can use it to find a column as a reader does. */
    public static String simplify(String name) {
        return SEPARATOR.matcher(name.strip()).replaceAll("").toLowerCase(Locale.ROOT);
    }
}
