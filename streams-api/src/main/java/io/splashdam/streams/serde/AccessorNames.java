package io.splashdam.streams.serde;

import com.fasterxml.jackson.annotation.JsonGetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AccessorNamingStrategy;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.DefaultAccessorNamingStrategy;

/**
 * Derives the name of a field from its getter or setter, as stored JSON has it: {@code getURL()} gives {@code url}, and {@code
 * geteTag()} gives {@code eTag}.
 *
 * <p>The component {@code amount} of a record is written with {@code amount()}. Jackson would prefer {@code getAmount()}, whose
 * result may not be what the constructor takes. A getter with an annotation is still used. Thread-safe.
 */
// A mapper's providers are never serialized.
@SuppressWarnings("serial")
final class AccessorNames extends AccessorNamingStrategy.Provider {
    private static final AccessorNamingStrategy.Provider USUAL =
            new DefaultAccessorNamingStrategy.Provider().withFirstCharAcceptance(true, true);

    @Override
    public AccessorNamingStrategy forPOJO(MapperConfig<?> config, AnnotatedClass type) {
        return new Names(USUAL.forPOJO(config, type), List.of());
    }

    @Override
    public AccessorNamingStrategy forBuilder(MapperConfig<?> config, AnnotatedClass builder, BeanDescription built) {
        return new Names(USUAL.forBuilder(config, builder, built), List.of());
    }

    @Override
    public AccessorNamingStrategy forRecord(MapperConfig<?> config, AnnotatedClass record) {
        List<String> components = Stream.of(record.getRawType().getRecordComponents())
                .map(RecordComponent::getName)
                .toList();
        return new Names(USUAL.forRecord(config, record), components);
    }

    private static final class Names extends AccessorNamingStrategy {
        private final AccessorNamingStrategy usual;
        private final List<String> components;

        Names(AccessorNamingStrategy usual, List<String> components) {
            this.usual = usual;
            this.components = components;
        }

        @Override
        public @Nullable String findNameForRegularGetter(AnnotatedMethod getter, String name) {
            return components.contains(name) ? name : ofGetter(getter, usual.findNameForRegularGetter(getter, name));
        }

        @Override
        public @Nullable String findNameForIsGetter(AnnotatedMethod getter, String name) {
            return ofGetter(getter, usual.findNameForIsGetter(getter, name));
        }

        @Override
        public @Nullable String findNameForMutator(AnnotatedMethod setter, String name) {
            return withoutLeadingCapitals(usual.findNameForMutator(setter, name));
        }

        @Override
        public String modifyFieldName(AnnotatedField field, String name) {
            return usual.modifyFieldName(field, name);
        }

        private @Nullable String ofGetter(AnnotatedMethod getter, @Nullable String usualName) {
            String property = withoutLeadingCapitals(usualName);
            boolean hidesAccessor = property != null && components.contains(property);
            boolean isChosen = getter.hasAnnotation(JsonProperty.class) || getter.hasAnnotation(JsonGetter.class);
            return hidesAccessor && !isChosen ? null : property;
        }

        private static @Nullable String withoutLeadingCapitals(@Nullable String name) {
            if (name == null) {
                return null;
            }
            char[] letters = name.toCharArray();
            for (int i = 0; i < letters.length && letters[i] != Character.toLowerCase(letters[i]); i++) {
                letters[i] = Character.toLowerCase(letters[i]);
            }
            return new String(letters);
        }
    }
}
