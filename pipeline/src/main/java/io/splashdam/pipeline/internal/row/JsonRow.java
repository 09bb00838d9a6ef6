package io.splashdam.pipeline.internal.row;

import io.splashdam.streams.engine.pipeline.SerdeFormat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads the fields of a JSON object that the sink writes to columns. Immutable and thread-safe.
 *
 * <p>A value is a {@link String}, a {@link Literal}, a {@link Nested}, null for JSON's null, or {@link #ABSENT} if the object has no such
 * field.
 */
public final class JsonRow {
    public static final Object ABSENT = new Object();

    /** The field that names the member of a sealed type. */
    public static final String CLASS_FIELD = SerdeFormat.CLASS_FIELD;

    /** Has no limits for single values, because the size of a record is already limited. */
    private static final JsonFactory JSON = SerdeFormat.JSON
            .rebuild()
            .streamReadConstraints(SerdeFormat.JSON
                    .streamReadConstraints()
                    .rebuild()
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private static final Pattern SEPARATOR = Pattern.compile("(?<=\\D)_|(?<=\\d)_(?!\\d)");
    private static final String NO_OBJECT = "the value is not a JSON object";

    /** A number, true or false, exactly as written in the object. */
    public record Literal(String text) {
        public boolean isBoolean() {
            return text.equals("true") || text.equals("false");
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** An object or an array, exactly as written in the object. */
    public record Nested(String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    private final List<String> fields;
    private final Map<String, Integer> indexes = new HashMap<>();
    private final Map<String, Integer> indexesInLowerCase = new HashMap<>();
    private final Map<String, Integer> indexesWithoutUnderscores = new HashMap<>();

    public JsonRow(List<String> fields) {
        this.fields = List.copyOf(fields);
        for (int i = 0; i < fields.size(); i++) {
            String lowerCase = fields.get(i).toLowerCase(Locale.ROOT);
            indexes.put(fields.get(i), i);
            indexesInLowerCase.merge(lowerCase, i, (first, second) -> -1);
            indexesWithoutUnderscores.merge(withoutUnderscores(lowerCase), i, (first, second) -> -1);
        }
    }

    /** Keeps the underscores that have a meaning: {@code _id} is not {@code id}, and {@code q1_1} is not {@code q11}. */
    private static String withoutUnderscores(String name) {
        return name.indexOf('_') < 0 ? name : SEPARATOR.matcher(name).replaceAll("");
    }

    /** Returns the values of an object without fields. */
    @Nullable
    public Object[] absent() {
        @Nullable Object[] values = new Object[fields.size()];
        Arrays.fill(values, ABSENT);
        return values;
    }

    /** Returns the values of an object, without its other fields. A field with the exact name takes precedence. */
    @Nullable
    public Object[] read(byte[] object) throws BadRowException {
        @Nullable Object[] values = absent();
        FieldVisitor keep = (name, value) -> {
            int index = index(name);
            if (index >= 0 && (values[index] == ABSENT || indexes.containsKey(name))) {
                values[index] = value;
            }
        };
        forEachField(object, name -> index(name) >= 0, keep);
        return values;
    }

    /** Receives the fields of an object in their order. */
    public interface FieldVisitor {
        void visit(String name, @Nullable Object value) throws BadRowException;
    }

    /**
     * Reads the fields of an object.
     *
     * @throws BadRowException if the value is not a JSON object, or contains a string that is not valid Unicode
     */
    public static void forEachField(byte[] value, FieldVisitor visitor) throws BadRowException {
        forEachField(value, name -> true, visitor);
    }

    /** @param isNeeded returns false for a field that the visitor would ignore */
    private static void forEachField(byte[] value, Predicate<String> isNeeded, FieldVisitor visitor)
            throws BadRowException {
        var plain = new PlainObject();
        if (!plain.read(value)) {
            parseFields(value, visitor);
            return;
        }
        for (int field = 0; field < plain.count(); field++) {
            String name = plain.name(field);
            if (isNeeded.test(name)) {
                visitor.visit(name, value(plain, field));
            }
        }
    }

    /** Returns a field of a plain object in the form of a value. */
    static @Nullable Object value(PlainObject object, int field) {
        return switch (object.token(field)) {
            case VALUE_NULL -> null;
            case VALUE_STRING -> object.text(field);
            case START_OBJECT, START_ARRAY -> new Nested(object.text(field));
            default -> new Literal(object.text(field));
        };
    }

    /** Does the same with Jackson, for any JSON. */
    static void parseFields(byte[] value, FieldVisitor visitor) throws BadRowException {
        if (value.length > 0 && value[0] == 0) {
            throw new BadRowException(NO_OBJECT + "; if it has a schema, set schema.registry.url for the pipeline");
        }
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), value)) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw new BadRowException(NO_OBJECT);
            }
            while (in.nextToken() == JsonToken.PROPERTY_NAME) {
                visitor.visit(in.currentName(), value(in, in.nextToken(), value));
            }
            if (in.nextToken() != null) {
                throw new BadRowException("the value has more text after its JSON object");
            }
        } catch (JacksonException e) {
            throw new BadRowException(NO_OBJECT);
        }
    }

    /** Returns the elements of an array, in the forms of values. */
    public static List<@Nullable Object> elements(Nested array) throws BadRowException {
        byte[] bytes = array.text().getBytes(StandardCharsets.UTF_8);
        List<@Nullable Object> elements = new ArrayList<>();
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), bytes)) {
            in.nextToken();
            while (in.nextToken() != JsonToken.END_ARRAY) {
                elements.add(value(in, in.currentToken(), bytes));
            }
            return elements;
        } catch (JacksonException e) {
            throw new IllegalStateException("Expected an array that has been parsed before, but it is " + array, e);
        }
    }

    /**
     * Returns the index of the field with this name, or else of the only one that differs in case or in underscores, as
     * {@code maxDepth} does from {@code max_depth}. Returns -1 if there is none.
     */
    public int index(String name) {
        Integer exact = indexes.get(name);
        return exact != null ? exact : similarIndex(name.toLowerCase(Locale.ROOT));
    }

    private int similarIndex(String lowerCase) {
        Integer index = indexesInLowerCase.get(lowerCase);
        return index != null ? index : indexesWithoutUnderscores.getOrDefault(withoutUnderscores(lowerCase), -1);
    }

    private static @Nullable Object value(JsonParser in, JsonToken token, byte[] object) throws BadRowException {
        if (token == JsonToken.VALUE_NULL) {
            return null;
        }
        if (token.isStructStart()) {
            // Copies the original text, because parsed numbers could lose digits.
            int start = (int) in.currentTokenLocation().getByteOffset();
            in.skipChildren();
            int end = (int) in.currentLocation().getByteOffset();
            return new Nested(new String(object, start, end - start, StandardCharsets.UTF_8));
        }
        if (token != JsonToken.VALUE_STRING) {
            return new Literal(in.getString());
        }
        String text = in.getString();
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
