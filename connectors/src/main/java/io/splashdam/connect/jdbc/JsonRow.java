package io.splashdam.connect.jdbc;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a JSON object that the sink writes to columns. Immutable and thread-safe.
 *
 * <p>A value is a {@link String}, a {@link Literal}, null for JSON's null, or {@link #ABSENT} if the object has no such
 * field.
 */
final class JsonRow {
    static final Object ABSENT = new Object();

    /** Has no limits for single values, because the size of a record is already limited. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private static final String NO_OBJECT = "the value is not a JSON object";

    /** A number, true or false, exactly as written in the object. */
    record Literal(String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    private final List<String> fields;
    private final Map<String, Integer> indexes = new HashMap<>();
    private final Map<String, Integer> indexesInLowerCase = new HashMap<>();
    private final Map<String, Integer> indexesWithoutUnderscores = new HashMap<>();
    private final boolean isComplete;

    /** @param isComplete true to reject an object with other fields, instead of ignoring them */
    JsonRow(List<String> fields, boolean isComplete) {
        this.fields = List.copyOf(fields);
        this.isComplete = isComplete;
        for (int i = 0; i < fields.size(); i++) {
            String lowerCase = fields.get(i).toLowerCase(Locale.ROOT);
            indexes.put(fields.get(i), i);
            indexesInLowerCase.merge(lowerCase, i, (first, second) -> -1);
            indexesWithoutUnderscores.merge(withoutUnderscores(lowerCase), i, (first, second) -> -1);
        }
    }

    /** Keeps a leading underscore, because {@code _id} is not {@code id}. */
    private static String withoutUnderscores(String name) {
        return (name.startsWith("_") ? "_" : "") + name.replace("_", "");
    }

    /** Returns the values of an object without fields. */
    @Nullable
    Object[] absent() {
        @Nullable Object[] values = new Object[fields.size()];
        Arrays.fill(values, ABSENT);
        return values;
    }

    /**
     * Returns the value of each field. If there is no field with the exact name, one is used that differs only in case
     * or in underscores, as {@code maxDepth} does from {@code max_depth}.
     *
     * @throws BadRowException if the value is not a JSON object, has none of the fields, or contains a string that is
     *     not valid Unicode
     */
    @Nullable
    Object[] read(byte[] value) throws BadRowException {
        if (value.length > 0 && value[0] == 0) {
            throw new BadRowException(NO_OBJECT + "; if it has a schema, set schema.registry.url for the pipeline");
        }
        try (JsonParser in = JSON.createParser(value)) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw new BadRowException(NO_OBJECT);
            }
            @Nullable Object[] values = absent();
            boolean isEmpty = true;
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                int index = index(in.currentName(), values);
                JsonToken token = in.nextToken();
                if (index < 0) {
                    in.skipChildren();
                } else {
                    values[index] = value(in, token, value);
                    isEmpty = false;
                }
            }
            if (in.nextToken() != null) {
                throw new BadRowException("the value has more text after its JSON object");
            }
            if (isEmpty) {
                throw new BadRowException("the value has none of the fields " + String.join(", ", fields));
            }
            return values;
        } catch (IOException e) {
            throw new BadRowException(NO_OBJECT);
        }
    }

    /** Returns the index of a field, or -1 to ignore it. */
    private int index(String name, @Nullable Object[] values) throws BadRowException {
        Integer exact = indexes.get(name);
        int index = exact != null ? exact : similarIndex(name.toLowerCase(Locale.ROOT));
        if (isComplete && index < 0) {
            throw new BadRowException("the field " + name + " has no column among " + String.join(", ", fields)
                    + "; add one to the table and start again, or set columns to those that are to be written");
        }
        if (isComplete && values[index] != ABSENT) {
            throw new BadRowException("the field " + name + " is the second one for the column " + fields.get(index));
        }
        return exact != null || (index >= 0 && values[index] == ABSENT) ? index : -1;
    }

    private int similarIndex(String lowerCase) {
        Integer index = indexesInLowerCase.get(lowerCase);
        return index != null ? index : indexesWithoutUnderscores.getOrDefault(withoutUnderscores(lowerCase), -1);
    }

    private static @Nullable Object value(JsonParser in, JsonToken token, byte[] object)
            throws IOException, BadRowException {
        if (token == JsonToken.VALUE_NULL) {
            return null;
        }
        if (token.isStructStart()) {
            // Copies the original text, because parsed numbers could lose digits.
            int start = (int) in.currentTokenLocation().getByteOffset();
            in.skipChildren();
            int end = (int) in.currentLocation().getByteOffset();
            return new String(object, start, end - start, StandardCharsets.UTF_8);
        }
        if (token != JsonToken.VALUE_STRING) {
            return new Literal(in.getText());
        }
        String text = in.getText();
        if (hasUnpairedSurrogate(text)) {
            // JDBC drivers would replace it with a question mark without reporting an error.
            throw new BadRowException("the text of " + in.currentName() + " contains an unpaired surrogate");
        }
        return text;
    }

    private static boolean hasUnpairedSurrogate(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isSurrogate(c)) {
                boolean isPair = i + 1 < text.length() && Character.isSurrogatePair(c, text.charAt(i + 1));
                if (!isPair) {
                    return true;
                }
                i++;
            }
        }
        return false;
    }
}
