package io.splashdam.streams.serde;

import com.fasterxml.jackson.annotation.JsonGetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AccessorNamingStrategy;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.DefaultAccessorNamingStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Writes the component {@code amount} of a record with {@code amount()}. Jackson would prefer {@code getAmount()}, whose
 * result may not be what the constructor takes. A getter with an annotation is still used. Thread-safe.
 */
// A mapper's providers are never serialized.
@SuppressWarnings("serial")
final class RecordAccessors extends DefaultAccessorNamingStrategy.Provider {
    @Override
    public AccessorNamingStrategy forRecord(MapperConfig<?> config, AnnotatedClass record) {
        return new DefaultAccessorNamingStrategy.RecordNaming(config, record) {
            @Override
            public @Nullable String findNameForRegularGetter(AnnotatedMethod getter, String name) {
                return unlessOfComponent(getter, super.findNameForRegularGetter(getter, name));
            }

            @Override
            public @Nullable String findNameForIsGetter(AnnotatedMethod getter, String name) {
                return unlessOfComponent(getter, super.findNameForIsGetter(getter, name));
            }

            private @Nullable String unlessOfComponent(AnnotatedMethod getter, @Nullable String property) {
                boolean hidesAccessor =
                        _fieldNames.contains(property) && !getter.getName().equals(property);
                boolean isChosen = getter.hasAnnotation(JsonProperty.class) || getter.hasAnnotation(JsonGetter.class);
                return hidesAccessor && !isChosen ? null : property;
            }
        };
    }
}
