package io.splashdam.schemas.format;

import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The place of a field, such as {@code lines[2].price}. Its text is only built for a message. */
final class FieldPath {
    static final FieldPath ROOT = new FieldPath(null, "");

    private static final int MAX_STEPS_SHOWN = 12;

    private final @Nullable FieldPath parent;
    private final String step;

    private FieldPath(@Nullable FieldPath parent, String step) {
        this.parent = parent;
        this.step = step;
    }

    FieldPath field(String name) {
        return new FieldPath(this, name);
    }

    FieldPath item(Object index) {
        return new FieldPath(this, "[" + index + "]");
    }

    /** Returns a sentence with this field as its subject. */
    String says(String predicate) {
        Deque<String> steps = new ArrayDeque<>();
        FieldPath at = this;
        for (; at.parent != null && steps.size() < MAX_STEPS_SHOWN; at = at.parent) {
            steps.push(Json.shorten(at.step));
        }
        String path = (at.parent == null ? "" : "...") + String.join(".", steps).replace(".[", "[");
        return (parent == null ? "The value " : "The field " + path + " ") + predicate + ".";
    }

    SerializationException refuse(String predicate) {
        return new SerializationException(says(predicate));
    }

    /** Refuses the value unless it is valid. */
    void expect(boolean isValid, String expected, JsonNode value) {
        if (!isValid) {
            throw mismatch(expected, value);
        }
    }

    SerializationException mismatch(String expected, JsonNode value) {
        String found = value.isObject() ? "an object" : value.isArray() ? "an array" : Json.shorten(value.toString());
        return refuse("must be " + expected + ", but is " + found);
    }
}
