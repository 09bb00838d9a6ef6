package io.splashdam.pipeline.internal.row;

import io.splashdam.pipeline.connector.FieldType;
import io.splashdam.pipeline.connector.FieldType.Kind;
import io.splashdam.pipeline.internal.row.RowClass.Field;
import io.splashdam.streams.engine.pipeline.SerdeFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives the JSON objects of a topic the types of their class (docs/internals/design/databases.md). Owned by the thread
 * of a sink.
 *
 * <p>An application with {@code withTypes} can write any of its classes to a topic. An object then has the declared class
 * with exactly its fields. If several classes are possible, only the fields on which they agree have a type.
 */
public final class RowTypes {
    private static final int MAX_CACHED_SHAPES = 1000;

    private final List<RowClass> classes = new ArrayList<>();
    private final boolean isChosenByFields;
    private final Map<List<String>, Shape> shapes = new HashMap<>();
    private final Map<String, FieldType> typesInTopic = new LinkedHashMap<>();
    private final Map<Field, FieldConversion> conversions = new IdentityHashMap<>();
    private final PlainObject plain = new PlainObject();
    private final Layouts<Shape> layouts = new Layouts<>(plain, this::cachedShape);
    private final TextBuffer json = new TextBuffer();

    /** Holds a key or a value in the form that a sink gets, and the types of its fields. */
    // Instances are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    public record Typed(byte[] bytes, Map<String, FieldType> types) {}

    /**
     * Holds what is known about the objects with one list of names.
     *
     * @param conversions one for each name; null for a field without a type
     * @param ofSiblings the fields that only the other members of a sealed type have
     */
    private record Shape(
            List<String> names,
            List<@Nullable FieldConversion> conversions,
            Map<String, FieldType> types,
            List<String> ofSiblings) {
        String jsonOf(int index, @Nullable Object value) throws BadRowException {
            FieldConversion conversion = conversions.get(index);
            return FieldConversion.jsonOf(conversion == null ? value : conversion.convert(names.get(index), value));
        }
    }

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
        json.clear();
        return plain.read(object) ? convertPlain(object, isKey) : convertAny(object, isKey);
    }

    /** Most objects have been written by their class, and are returned as they are. */
    private Typed convertPlain(byte[] object, boolean isKey) throws BadRowException {
        Shape shape = layouts.current();
        int kept = 0;
        while (kept < plain.count() && isKept(kept, shape)) {
            kept++;
        }
        if (kept == plain.count() && !plain.hasSpaces() && (isKey || shape.ofSiblings.isEmpty())) {
            return new Typed(object, shape.types);
        }
        for (int i = 0; i < plain.count(); i++) {
            json.write(i == 0 ? '{' : ',');
            json.write(object, plain.nameFrom(i) - 1, plain.nameTo(i) - plain.nameFrom(i) + 2);
            json.write(':');
            if (i < kept || isKept(i, shape)) {
                int from = plain.valueFrom(i) - (plain.isString(i) ? 1 : 0);
                json.write(object, from, plain.end(i) - from);
            } else {
                json.write(shape.jsonOf(i, JsonRow.value(plain, i)));
            }
        }
        return finish(shape, isKey);
    }

    private boolean isKept(int index, Shape shape) {
        FieldConversion conversion = shape.conversions.get(index);
        return !plain.hasEscapes(index) && (conversion == null || conversion.keeps(plain, index));
    }

    private Typed convertAny(byte[] object, boolean isKey) throws BadRowException {
        List<String> names = new ArrayList<>();
        List<@Nullable Object> values = new ArrayList<>();
        try {
            JsonRow.parseFields(object, (name, value) -> {
                names.add(name);
                values.add(value);
            });
        } catch (BadRowException e) {
            // The sink reports this, with the remedy for its target.
            return new Typed(object, Map.of());
        }
        Shape shape = cachedShape(names);
        for (int i = 0; i < names.size(); i++) {
            append(names.get(i), shape.jsonOf(i, values.get(i)));
        }
        return finish(shape, isKey);
    }

    private Typed finish(Shape shape, boolean isKey) {
        if (!isKey) {
            shape.ofSiblings.forEach(name -> append(name, "null"));
        }
        json.write(json.size() == 0 ? "{}" : "}");
        return new Typed(json.toBytes(), shape.types);
    }

    private void append(String name, String value) {
        json.write(json.size() == 0 ? '{' : ',');
        json.write(FieldConversion.jsonOf(name) + ':' + value);
    }

    private Shape cachedShape(List<String> names) {
        if (shapes.size() > MAX_CACHED_SHAPES) {
            shapes.clear();
        }
        return shapes.computeIfAbsent(names, this::shape);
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
        List<@Nullable FieldConversion> ofNames = new ArrayList<>();
        for (String name : names) {
            Field field = fields.get(name);
            ofNames.add(field == null ? null : conversions.computeIfAbsent(field, FieldConversion::new));
        }
        return new Shape(names, ofNames, Collections.unmodifiableMap(types), ofSiblings);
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
}
