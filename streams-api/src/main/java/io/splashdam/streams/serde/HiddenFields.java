package io.splashdam.streams.serde;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;

/** Refuses to write a class with a field that Jackson would leave out, because it is not public and has no getter. */
// A mapper's modifiers are never serialized.
@SuppressWarnings("serial")
final class HiddenFields extends ValueSerializerModifier {
    @Override
    public List<BeanPropertyWriter> changeProperties(
            SerializationConfig config, BeanDescription.Supplier described, List<BeanPropertyWriter> written) {
        BeanDescription bean = described.get();
        if (bean.getClassAnnotations().has(JsonAutoDetect.class) || bean.findAnyGetter() != null) {
            return written;
        }
        Set<String> hidden = new TreeSet<>();
        for (AnnotatedField field : bean.getClassInfo().fields()) {
            // An annotation such as JsonIgnore shows that the author has decided.
            if (!field.isTransient()
                    && field.annotations().findAny().isEmpty()
                    && !field.getDeclaringClass().getName().startsWith("java.")) {
                hidden.add(field.getName());
            }
        }
        hidden.removeAll(bean.getIgnoredPropertyNames());
        hidden.removeAll(
                JsonIgnoreProperties.Value.from(bean.getClassAnnotations().get(JsonIgnoreProperties.class))
                        .getIgnored());
        // The accessors of a field may have another name, as isActive and setActive do for the field isActive.
        int withOtherNames = 0;
        for (BeanPropertyDefinition property : bean.findProperties()) {
            if (property.couldSerialize() && !hidden.remove(property.getInternalName()) && !property.hasField()) {
                withOtherNames += property.couldDeserialize() ? 1 : 0;
            }
        }
        if (hidden.size() > withOtherNames) {
            throw new IllegalArgumentException("the fields " + hidden + " of "
                    + bean.getBeanClass().getSimpleName() + " would be lost; make them public or transient, add getters"
                    + " or @JsonProperty, or use a record");
        }
        return written;
    }
}
