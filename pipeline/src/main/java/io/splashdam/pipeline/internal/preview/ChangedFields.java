package io.splashdam.pipeline.internal.preview;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.Preview.FieldChange;
import io.splashdam.pipeline.internal.row.BadRowException;
import io.splashdam.pipeline.internal.row.JsonRow;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Compares two JSON objects field by field. The field {@code city} of the object {@code address} has the name {@code address.city}. */
final class ChangedFields {
    private ChangedFields() {}

    /** Returns no fields unless both values are objects. */
    static List<FieldChange> of(byte[] live, byte[] candidate) {
        Map<String, String> before = new LinkedHashMap<>();
        Map<String, String> after = new LinkedHashMap<>();
        try {
            addFields("", live, before);
            addFields("", candidate, after);
        } catch (BadRowException isNoObject) {
            return List.of();
        }
        return Stream.concat(after.keySet().stream(), before.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(before.get(name), after.get(name)))
                .map(name -> new FieldChange(name, before.get(name), after.get(name)))
                .toList();
    }

    private static void addFields(String prefix, byte[] object, Map<String, String> fields) throws BadRowException {
        JsonRow.forEachField(object, (name, value) -> {
            if (value instanceof JsonRow.Nested(String text) && text.startsWith("{") && !text.equals("{}")) {
                addFields(prefix + name + ".", text.getBytes(UTF_8), fields);
            } else {
                // The quotes tell the text "1" from the number.
                fields.put(prefix + name, value instanceof String text ? '"' + text + '"' : String.valueOf(value));
            }
        });
    }
}
