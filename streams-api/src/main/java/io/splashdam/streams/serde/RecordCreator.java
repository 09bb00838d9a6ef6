package io.splashdam.streams.serde;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.CreatorProperty;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.introspect.AnnotatedConstructor;

/** Holds the constructor of a record and the names of its components, as Jackson has found them. Thread-safe. */
final class RecordCreator {
    /** Jackson adapts a method handle for each call, which takes longer than reading a small record. */
    private final Constructor<?> constructor;

    private final List<SettableBeanProperty> components;
    private final Map<String, Integer> indexes;
    private final FieldNames similar;

    private RecordCreator(
            Constructor<?> constructor, List<SettableBeanProperty> components, Map<String, Integer> indexes) {
        this.constructor = constructor;
        this.components = components;
        this.indexes = indexes;
        this.similar = new FieldNames(indexes);
    }

    /** Returns null unless Jackson only passes each field to the constructor of the record. */
    static @Nullable RecordCreator of(Class<?> record, DeserializationContext context) {
        if (!(context.findRootValueDeserializer(context.constructType(record)) instanceof CheckedFields checked)
                || !(checked.getDelegatee() instanceof BeanDeserializer bean)
                || !(bean.getValueInstantiator().getWithArgsCreator() instanceof AnnotatedConstructor creator)
                || !creator.getAnnotated().trySetAccessible()
                || JacksonAnnotations.firstWithEffect(record).isPresent()) {
            return null;
        }
        List<SettableBeanProperty> components = new ArrayList<>();
        bean.creatorProperties().forEachRemaining(components::add);
        components.sort(Comparator.comparingInt(SettableBeanProperty::getCreatorIndex));
        Map<String, Integer> indexes = new HashMap<>();
        for (SettableBeanProperty component : components) {
            boolean hasOwnNames = Stream.concat(
                            Stream.of(component.getFullName()), component.findAliases(context.getConfig()).stream())
                    .allMatch(name -> indexes.put(name.getSimpleName(), component.getCreatorIndex()) == null);
            // The id of a subtype or of an object may be in another field.
            if (!hasOwnNames || !(component instanceof CreatorProperty) || component.hasValueTypeDeserializer()) {
                return null;
            }
        }
        return components.size() == bean.getPropertyCount()
                ? new RecordCreator(creator.getAnnotated(), components, indexes)
                : null;
    }

    /** Returns the components in the order of the constructor's parameters. */
    List<SettableBeanProperty> components() {
        return components;
    }

    /** Calls the constructor of the record. */
    Object create(Object[] values) {
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("Expected a record, but its constructor has failed", e);
        }
    }

    /** Returns null for an unknown name. Throws an exception if the name fits several components, because Jackson has to decide. */
    @Nullable
    Integer indexOf(String name) {
        Integer exact = indexes.get(name);
        if (exact != null) {
            return exact;
        }
        List<Integer> fitting = similar.fitting(name);
        if (fitting.size() > 1) {
            throw new IllegalArgumentException("Expected the name of one component, but found " + name);
        }
        return fitting.isEmpty() ? null : fitting.get(0);
    }
}
