package io.splashdam.streams.engine.values;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.deser.impl.SetterlessProperty;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.type.TypeBindings;
import tools.jackson.databind.type.TypeFactory;

/** Compares the fields of a class with the properties that Jackson converts. Thread-safe. */
public final class FieldTypes {
    /** Resolves the declared types of fields. */
    public static final TypeFactory TYPES = TypeFactory.createDefaultInstance();

    private FieldTypes() {}

    /** Returns the {@link ClassFields} of a type with their resolved types, or null if its state is hidden. */
    static @Nullable Map<Field, JavaType> of(JavaType type) {
        List<Field> fields = ClassFields.of(type.getRawClass());
        if (fields == null) {
            return null;
        }
        Map<Field, JavaType> types = new LinkedHashMap<>();
        for (Field field : fields) {
            TypeBindings bindings =
                    type.findSuperType(field.getDeclaringClass()).getBindings();
            types.put(field, TYPES.resolveMemberType(field.getGenericType(), bindings));
        }
        return types;
    }

    /**
     * Returns null if Jackson writes each field, reads it with its declared type, and reads nothing else. Otherwise
     * returns the path of a field that it converts in another way, or an empty path.
     */
    static @Nullable String doubt(JavaType type, Map<Field, JavaType> fields, ObjectMapper mapper) {
        try {
            BeanDeserializer reader = reader(type, mapper);
            if (reader == null
                    || !(mapper._serializationContext().findValueSerializer(type) instanceof BeanSerializerBase)) {
                return "";
            }
            Map<String, JavaType> converted = new HashMap<>();
            for (BeanPropertyDefinition property : mapper._serializationContext()
                    .introspectBeanDescription(type)
                    .findProperties()) {
                SettableBeanProperty target = reader.findProperty(property.getFullName());
                // Without a setter, Jackson adds the elements to those that the constructor has added.
                if (property.couldSerialize() && target != null && !(target instanceof SetterlessProperty)) {
                    converted.put(property.getInternalName(), target.getType());
                }
            }
            for (Map.Entry<Field, JavaType> field : fields.entrySet()) {
                if (!field.getValue().equals(converted.get(field.getKey().getName()))) {
                    return "/" + field.getKey().getName();
                }
            }
            return reader.getPropertyCount() == fields.size() ? null : "";
        } catch (RuntimeException e) {
            // The first write reports the failure.
            return "";
        }
    }

    /** Returns the getters that Jackson calls instead of reading the fields. */
    static Map<Field, AnnotatedMethod> getters(JavaType type, Set<Field> fields, ObjectMapper mapper) {
        Map<Field, AnnotatedMethod> getters = new LinkedHashMap<>();
        for (BeanPropertyDefinition property :
                mapper._serializationContext().introspectBeanDescription(type).findProperties()) {
            for (Field field : fields) {
                if (property.hasGetter() && field.getName().equals(property.getInternalName())) {
                    property.getGetter().fixAccess(true);
                    getters.put(field, property.getGetter());
                }
            }
        }
        return getters;
    }

    /** Returns null unless Jackson can create the object from its fields. */
    private static @Nullable BeanDeserializer reader(JavaType type, ObjectMapper mapper) {
        ValueDeserializer<?> checked = mapper._deserializationContext().findContextualValueDeserializer(type, null);
        if (!(checked.getDelegatee() instanceof BeanDeserializer reader)) {
            return null;
        }
        var creator = reader.getValueInstantiator();
        return creator.canCreateUsingDefault() || creator.canCreateFromObjectWith() ? reader : null;
    }
}
