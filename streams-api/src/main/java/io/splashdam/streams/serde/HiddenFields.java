package io.splashdam.streams.serde;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Refuses to write a class with a field that Jackson would leave out, because it is not public and has no getter. */
// A mapper's modifiers are never serialized.
@SuppressWarnings("serial")
final class HiddenFields extends BeanSerializerModifier {
    @Override
    public List<BeanPropertyWriter> changeProperties(
            SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> written) {
        if (bean.getClassAnnotations().has(JsonAutoDetect.class) || bean.findAnyGetter() != null) {
            return written;
        }
        Set<String> hidden = new TreeSet<>();
        for (AnnotatedField field : bean.getClassInfo().fields()) {
            // An annotation such as JsonIgnore shows that the author has decided.
            if (!field.isTransient()
                    && field.getAllAnnotations().size() == 0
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
