package io.splashdam.streams.serde;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.SerializedString;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.CreatorProperty;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.introspect.AnnotatedConstructor;

/**
 * Reads a record with Jackson's parser and the deserializers of its components, but without the general code for beans
 * ("JSON" in docs/internals/performance-notes.md). It is fastest if the fields have the declared order. Its exceptions explain nothing,
 * so the caller reads the JSON again without it. Thread-safe.
 */
final class RecordReader {
    /** The attribute of the readers that may use this class. */
    static final Object ALLOWED = new Object();

    /** Jackson adapts a method handle for each call, which takes longer than reading a small record. */
    private final Constructor<?> constructor;

    private final SettableBeanProperty[] components;
    private final SerializableString[] names;
    private final Map<String, Integer> indexes;
    private final FieldNames similar;

    private RecordReader(
            Constructor<?> constructor, List<SettableBeanProperty> components, Map<String, Integer> indexes) {
        this.constructor = constructor;
        this.components = components.toArray(SettableBeanProperty[]::new);
        this.names = components.stream()
                .map(component -> new SerializedString(component.getName()))
                .toArray(SerializableString[]::new);
        this.indexes = indexes;
        this.similar = new FieldNames(indexes);
    }

    /** Returns null unless the deserializer only passes each field to the constructor of a record. */
    static @Nullable RecordReader of(ValueDeserializer<?> general, DeserializationConfig config) {
        Class<?> type = general.handledType();
        if (!(general instanceof BeanDeserializer bean)
                || !type.isRecord()
                || !(bean.getValueInstantiator().getWithArgsCreator() instanceof AnnotatedConstructor creator)
                || !creator.getAnnotated().trySetAccessible()
                || JacksonAnnotations.firstWithEffect(type).isPresent()) {
            return null;
        }
        List<SettableBeanProperty> components = new ArrayList<>();
        bean.creatorProperties().forEachRemaining(components::add);
        components.sort(Comparator.comparingInt(SettableBeanProperty::getCreatorIndex));
        Map<String, Integer> indexes = new HashMap<>();
        for (SettableBeanProperty component : components) {
            boolean hasOwnNames = Stream.concat(
                            Stream.of(component.getFullName()), component.findAliases(config).stream())
                    .allMatch(name -> indexes.put(name.getSimpleName(), component.getCreatorIndex()) == null);
            // The id of a subtype or of an object may be in another field.
            if (!hasOwnNames || !(component instanceof CreatorProperty) || component.hasValueTypeDeserializer()) {
                return null;
            }
        }
        return components.size() == bean.getPropertyCount()
                ? new RecordReader(creator.getAnnotated(), components, indexes)
                : null;
    }

    /** Reads the object at whose start the parser is. */
    Object read(JsonParser in, DeserializationContext context) {
        Object[] values = new Object[components.length];
        int inOrder = 0;
        while (inOrder < names.length && in.nextName(names[inOrder])) {
            in.nextToken();
            values[inOrder] = components[inOrder].deserialize(in, context);
            inOrder++;
        }
        if (inOrder < names.length || in.nextToken() != JsonToken.END_OBJECT) {
            readRest(in, context, values, inOrder);
        }
        return create(values);
    }

    private void readRest(JsonParser in, DeserializationContext context, Object[] values, int inOrder) {
        boolean[] isPresent = new boolean[values.length];
        Arrays.fill(isPresent, 0, inOrder, true);

        for (; !in.hasToken(JsonToken.END_OBJECT); in.nextToken()) {
            expect(in.hasToken(JsonToken.PROPERTY_NAME));
            Integer index = indexOf(in.currentName());
            in.nextToken();
            if (index == null) {

                // The general code may copy the value too, which finds more damage than skipping it.
                context.bufferAsCopyOfValue(in);
            } else {
                expect(!isPresent[index]);
                isPresent[index] = true;
                values[index] = components[index].deserialize(in, context);
            }
        }
        for (int i = 0; i < values.length; i++) {
            if (!isPresent[i]) {
                expect(mayLack(i, context.isEnabled(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)));
                values[i] = components[i].getNullValueProvider().getAbsentValue(context);
            }
        }
    }

    /** Returns the components in the order of the constructor's parameters. */
    List<SettableBeanProperty> components() {
        return Arrays.asList(components);
    }

    /** Returns true if an object may lack a component. */
    boolean mayLack(int component, boolean needsPrimitives) {
        return !components[component].isRequired()
                && !(needsPrimitives && components[component].getType().isPrimitive());
    }

    /** Calls the constructor of the record. */
    Object create(Object[] values) {
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("Expected a record, but its constructor has failed", e);
        }
    }

    /** Returns null for an unknown name. Only the general code decides between names that compete. */
    @Nullable
    Integer indexOf(String name) {
        Integer exact = indexes.get(name);
        if (exact != null) {
            return exact;
        }
        List<Integer> fitting = similar.fitting(name);
        expect(fitting.size() <= 1);
        return fitting.isEmpty() ? null : fitting.get(0);
    }

    private static void expect(boolean isValid) {
        if (!isValid) {
            throw new IllegalArgumentException("Expected each field once, but one is missing or repeated");
        }
    }
}
