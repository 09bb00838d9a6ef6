package io.splashdam.streams.engine.values;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.util.ClassUtil;

/**
 * Describes one of the {@link ClassFields} of a class. Immutable.
 *
 * @param names the name in JSON, followed by its aliases
 * @param isRequired true if Jackson refuses JSON without the field, as for a property of Kotlin without a default value
 */
public record StoredField(Field field, JavaType type, List<String> names, boolean isRequired) {
    /** Returns the fields of a type, or null if its state is hidden. */
    public static @Nullable List<StoredField> of(JavaType owner, ObjectMapper mapper) {
        Map<Field, JavaType> types = FieldTypes.of(owner);
        if (types == null) {
            return null;
        }
        DeserializationConfig config = mapper.deserializationConfig();
        Map<String, BeanPropertyDefinition> properties = properties(owner, mapper);
        List<StoredField> fields = new ArrayList<>();
        types.forEach((field, type) -> {
            BeanPropertyDefinition property = properties.get(field.getName());
            fields.add(
                    property == null || property.getPrimaryMember() == null
                            ? new StoredField(field, type, List.of(field.getName()), false)
                            : new StoredField(
                                    field,
                                    type,
                                    names(property, config),
                                    property.hasConstructorParameter() && property.isRequired()));
        });
        return fields;
    }

    private static Map<String, BeanPropertyDefinition> properties(JavaType owner, ObjectMapper mapper) {
        Map<String, BeanPropertyDefinition> properties = new HashMap<>();
        try {
            mapper._deserializationContext()
                    .introspectBeanDescription(owner)
                    .findProperties()
                    .forEach(each -> properties.put(each.getInternalName(), each));
            // For reading, Jackson gives an unwrapped parameter a name that depends on its position.
            for (BeanPropertyDefinition written : mapper._serializationContext()
                    .introspectBeanDescription(owner)
                    .findProperties()) {
                if (written.getAccessor() != null && written.getAccessor().hasAnnotation(JsonUnwrapped.class)) {
                    properties.put(written.getInternalName(), written);
                }
            }
            return properties;
        } catch (RuntimeException e) {
            // A class that Jackson rejects can still be stored field by field.
            return Map.of();
        }
    }

    private static List<String> names(BeanPropertyDefinition property, DeserializationConfig config) {
        List<String> names = new ArrayList<>(List.of(property.getName()));
        List<PropertyName> aliases =
                config.getAnnotationIntrospector().findPropertyAliases(config, property.getPrimaryMember());
        if (aliases != null) {
            aliases.forEach(alias -> names.add(alias.getSimpleName()));
        }
        return List.copyOf(names);
    }

    /** Returns the value of a component that a stored record does not have: 0, false, an empty {@code Optional}, or null. */
    public static @Nullable Object initialValue(Class<?> type) {
        return type == Optional.class ? Optional.empty() : type.isPrimitive() ? ClassUtil.defaultValue(type) : null;
    }
}
