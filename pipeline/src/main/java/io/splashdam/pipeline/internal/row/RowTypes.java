package io.splashdam.pipeline.internal.row;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.FieldType.Kind;
import io.splashdam.pipeline.internal.row.JsonRow.Literal;
import io.splashdam.pipeline.internal.row.JsonRow.Nested;
import io.splashdam.pipeline.internal.row.RowClass.Field;
import io.splashdam.streams.engine.pipeline.SerdeFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Gives the JSON objects of a topic the types of their class (docs/internals/design/databases.md). Owned by the thread
 * of a sink.
 *
 * <p>An application with {@code withTypes} can write any of its classes to a topic. An object then has the declared class
 * with exactly its fields. If several classes are possible, only the fields on which they agree have a type.
 */
public final class RowTypes {
    private static final int MAX_CACHED_SHAPES = 1000;
    private static final int MAX_CHARS_SHOWN = 60;
    private static final int SAFE_DIGITS_OF_INT = 9;
    private static final int SAFE_DIGITS_OF_LONG = 18;
    private static final Pattern NESTED = Pattern.compile("[\\[{]");

    private final List<RowClass> classes = new ArrayList<>();
    private final boolean isChosenByFields;
    private final Map<List<String>, Shape> shapes = new HashMap<>();
    private final Map<String, FieldType> typesInTopic = new LinkedHashMap<>();

    /** Consecutive rows often have the same day or constant, and Jackson then converts it once. */
    private final Map<Field, Conversion> lastConversions = new IdentityHashMap<>();

    private record Conversion(Object value, Object result) {}

    /** Holds a key or a value in the form that a sink gets, and the types of its fields. */
    // Instances are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    public record Typed(byte[] bytes, Map<String, FieldType> types) {}

    /**
     * Holds what is known about the objects with one list of names.
     *
     * @param ofSiblings the fields that only the other members of a sealed type have
     */
    private record Shape(Map<String, Field> fields, Map<String, FieldType> types, List<String> ofSiblings) {}

    /** Creates the types for what some serdes write. There are none if the class of any serde is unknown. */
    public RowTypes(List<SerdeFormat> writers) {
        isChosenByFields = writers.stream().anyMatch(SerdeFormat::hasDeclaredTypes);
        if (writers.stream().noneMatch(writer -> writer.classes().isEmpty())) {
            writers.forEach(writer ->
                    writer.classes().forEach(each -> classes.addAll(RowClass.of(each, writer.mapper()))));
        }
        if (!isChosenByFields) {
            List<String> names =
                    classes.stream().flatMap(each -> each.names().stream()).toList();
            typesInTopic.putAll(shape(names).types());
            // Jackson writes bytes as Base64.
            typesInTopic.replaceAll((name, type) -> type.kind() == Kind.BYTES ? FieldType.of(Kind.TEXT) : type);
        }
    }

    /** Returns the fields that {@link #convert(byte[])} gives a value, or none if only the values reveal them. */
    public Map<String, FieldType> columns() {
        return isChosenByFields
                ? Map.of()
                : shape(classes.stream().flatMap(each -> each.names().stream()).toList())
                        .types();
    }

    /** Returns a value unchanged, with the types that are known without reading it. */
    public Typed unchanged(byte[] value) {
        return new Typed(value, Collections.unmodifiableMap(typesInTopic));
    }

    /**
     * Returns an object whose fields have the forms of their kinds. A topology may have copied the texts of a CSV file,
     * so the field {@code "paid":"true"} becomes {@code "paid":true}, for example. Fields that the class lacks are kept.
     * A member of a sealed type gets null for the fields of the other members, so that it replaces their whole row.
     *
     * @throws BadRowException if a field does not fit its class
     */
    public Typed convert(byte[] object) throws BadRowException {
        return convert(object, false);
    }

    /** Converts an object like {@link #convert(byte[])}, but adds no fields. */
    Typed convertKey(byte[] object) throws BadRowException {
        return convert(object, true);
    }

    private Typed convert(byte[] object, boolean isKey) throws BadRowException {
        if (classes.isEmpty()) {
            return new Typed(object, Map.of());
        }
        List<String> names = new ArrayList<>();
        List<@Nullable Object> values = new ArrayList<>();
        try {
            JsonRow.forEachField(object, (name, value) -> {
                names.add(name);
                values.add(value);
            });
        } catch (BadRowException e) {
            // The sink reports this, with the remedy for its target.
            return new Typed(object, Map.of());
        }
        if (shapes.size() > MAX_CACHED_SHAPES) {
            shapes.clear();
        }
        Shape shape = shapes.computeIfAbsent(names, this::shape);
        StringBuilder json = new StringBuilder(2 * object.length).append('{');
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            append(name, convert(name, values.get(i), shape.fields().get(name)), json);
        }
        if (!isKey) {
            shape.ofSiblings().forEach(name -> append(name, null, json));
        }
        json.append('}');
        return new Typed(json.toString().getBytes(UTF_8), shape.types());
    }

    private static void append(String name, @Nullable Object value, StringBuilder json) {
        appendValue(name, json.length() > 1 ? json.append(',') : json);
        appendValue(value, json.append(':'));
    }

    private Shape shape(List<String> names) {
        Set<String> own = new HashSet<>(names);
        boolean namesClass = own.remove(JsonRow.CLASS_FIELD);
        List<RowClass> possible = classes.stream()
                .filter(each -> !isChosenByFields || Set.copyOf(each.names()).equals(own))
                .toList();
        List<RowClass> siblings = namesClass ? siblingsOf(possible) : List.of();
        JsonRow present = new JsonRow(names);
        List<String> ofSiblings = siblings.stream()
                .flatMap(each -> each.names().stream())
                .filter(name -> present.index(name) < 0)
                .distinct()
                .toList();

        Map<String, Field> fields = fields(names, possible);
        fields.putAll(fields(ofSiblings, siblings));
        Map<String, FieldType> types = new LinkedHashMap<>();
        if (namesClass) {
            types.put(JsonRow.CLASS_FIELD, FieldType.of(Kind.TEXT));
        }
        fields.forEach((name, field) -> types.put(name, field.type()));
        return new Shape(fields, Collections.unmodifiableMap(types), ofSiblings);
    }

    private List<RowClass> siblingsOf(List<RowClass> members) {
        List<Class<?>> siblings = members.stream()
                .flatMap(member -> SerdeFormat.siblingsOf(member.type()).stream())
                .toList();
        return classes.stream().filter(each -> siblings.contains(each.type())).toList();
    }

    /** Returns the fields on whose classes all owners agree, in the order of the names. */
    private static Map<String, Field> fields(List<String> names, List<RowClass> owners) {
        Map<String, List<Optional<Field>>> candidates = new HashMap<>();
        for (RowClass each : owners) {
            JsonRow declared = new JsonRow(each.names());
            names.stream().filter(name -> declared.index(name) >= 0).forEach(name -> {
                Field field = each.typed().get(each.names().get(declared.index(name)));
                candidates.computeIfAbsent(name, any -> new ArrayList<>()).add(Optional.ofNullable(field));
            });
        }
        Map<String, Field> fields = new LinkedHashMap<>();
        for (String name : names) {
            agreed(candidates.getOrDefault(name, List.of())).ifPresent(field -> fields.put(name, field));
        }
        return fields;
    }

    private static Optional<Field> agreed(List<Optional<Field>> candidates) {
        long classCount = candidates.stream()
                .map(candidate -> candidate.map(Field::javaType))
                .distinct()
                .count();
        return classCount == 1 ? candidates.get(0) : Optional.empty();
    }

    /** Returns a value of {@link JsonRow}, or a literal with any JSON. */
    private @Nullable Object convert(String name, @Nullable Object value, @Nullable Field field)
            throws BadRowException {
        if (field == null || value == null || isInItsForm(value, field)) {
            return value;
        }
        if (value instanceof String text && isShortInteger(text, field)) {
            return new Literal(text);
        }
        Conversion last = lastConversions.get(field);
        if (last == null || !last.value.equals(value)) {
            last = new Conversion(value, convertWithJackson(name, value, field));
            lastConversions.put(field, last);
        }
        return last.result;
    }

    private static Object convertWithJackson(String name, Object value, Field field) throws BadRowException {
        String json = appendValue(value, new StringBuilder()).toString();
        try {
            boolean containsJson = field.type().kind() == Kind.JSON
                    && NESTED.matcher(value.toString()).lookingAt();
            Object read = field.reader().readValue(containsJson ? value.toString() : json);
            return read instanceof byte[] bytes
                    ? "\\x" + HexFormat.of().formatHex(bytes)
                    : new Literal(field.writer().writeValueAsString(read));
        } catch (JacksonException e) {
            String shown = json.length() <= MAX_CHARS_SHOWN ? json : json.substring(0, MAX_CHARS_SHOWN) + "…";
            throw new BadRowException("the field " + name + " has " + shown + ", which is no "
                    + field.javaType().getRawClass().getSimpleName()
                    + "; correct the value, or the class of the field");
        }
    }

    private static boolean isInItsForm(Object value, Field field) {
        if (value instanceof Literal literal) {
            return switch (field.type().kind()) {
                case BOOLEAN -> literal.isBoolean();
                // pandas writes 5.0, which PostgreSQL does not accept as an integer.
                case INT, LONG, BIGINTEGER -> isInteger(literal.text());
                case BIGDECIMAL -> !literal.isBoolean();
                default -> false;
            };
        }
        return value instanceof Nested || field.javaType().hasRawClass(String.class);
    }

    private static boolean isInteger(String literal) {
        for (int i = literal.startsWith("-") ? 1 : 0; i < literal.length(); i++) {
            if (literal.charAt(i) < '0' || literal.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    /** Returns true for digits without a leading zero that are too few to exceed the field, if that is an int or a long. */
    private static boolean isShortInteger(String text, Field field) {
        boolean isInt =
                field.javaType().hasRawClass(int.class) || field.javaType().hasRawClass(Integer.class);
        int maxDigits = field.type().kind() == Kind.LONG ? SAFE_DIGITS_OF_LONG : isInt ? SAFE_DIGITS_OF_INT : 0;
        boolean isInteger =
                !text.isEmpty() && text.length() <= maxDigits && (text.length() == 1 || text.charAt(0) != '0');
        for (int i = 0; isInteger && i < text.length(); i++) {
            isInteger = text.charAt(i) >= '0' && text.charAt(i) <= '9';
        }
        return isInteger;
    }

    private static StringBuilder appendValue(@Nullable Object value, StringBuilder json) {
        if (value instanceof String text) {
            JsonStringEncoder.getInstance().quoteAsString(text, json.append('"'));
            return json.append('"');
        }
        return json.append(value);
    }
}
