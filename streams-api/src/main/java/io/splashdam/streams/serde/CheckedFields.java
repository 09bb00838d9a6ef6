package io.splashdam.streams.serde;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.SerializableString;
import tools.jackson.core.sym.PropertyNameMatcher;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.bean.BeanDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.util.NameTransformer;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Matches the fields of a JSON object with those of its class (docs/internals/design/serialization.md). An unknown
 * field is ignored, unless it {@linkplain FieldNames fits the name} of a missing one. A missing field is like null, so
 * a primitive one is refused if the reader has {@code FAIL_ON_NULL_FOR_PRIMITIVES}. A field that occurs twice is always
 * refused. Thread-safe.
 */
// A mapper's deserializers are never serialized.
@SuppressWarnings("serial")
final class CheckedFields extends DelegatingDeserializer {
    /** The index of a name that the class knows, but does not read. */
    private static final int IGNORED = -1;

    private static final String CHOOSE = "; give the field its exact name with @JsonProperty";

    private final BeanDescription bean;

    private volatile @Nullable Fields fields;

    /** Receives each field of each class that is read. A reader has it as the attribute {@code Listener.class}. */
    interface Listener {
        /** @param unknown the names in the object that the class does not have */
        void onField(Class<?> owner, Field field, boolean isPresent, List<String> unknown);
    }

    /** @param isOptional true if the class declares that the field may be missing */
    record Field(String name, boolean isPrimitive, boolean isOptional) {}

    private record Fields(
            List<Field> all,
            Map<String, Integer> indexes,
            FieldNames similar,
            Map<SettableBeanProperty, AnnotatedMember> optionals) {}

    private CheckedFields(ValueDeserializer<?> plain, BeanDescription bean) {
        super(plain);
        this.bean = bean;
    }

    /** Adds the check to all classes that are read field by field, and {@link ExactScalars} to booleans and numbers. */
    static final class Modifier extends ValueDeserializerModifier {
        @Override
        public ValueDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> plain) {
            boolean hasFields = plain instanceof BeanDeserializerBase base
                    && !base.getValueInstantiator().canCreateUsingDelegate();
            return hasFields ? new CheckedFields(plain, bean.get()) : ExactScalars.extend(plain);
        }
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> plain) {
        return plain instanceof BeanDeserializerBase ? new CheckedFields(plain, bean) : plain;
    }

    /** The fields of a {@code JsonUnwrapped} object are mixed with those of its owner, so they cannot be checked. */
    @Override
    @SuppressWarnings("unchecked")
    public ValueDeserializer<Object> unwrappingDeserializer(DeserializationContext context, NameTransformer names) {
        return (ValueDeserializer<Object>) _delegatee.unwrappingDeserializer(context, names);
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) {
        if (ColumnTexts.hasJson(in)
                && !((BeanDeserializerBase) _delegatee).getValueInstantiator().canCreateFromString()) {
            return ColumnTexts.readJson(in, this, context);
        }
        JsonToken first = in.currentToken();
        // The object is already open if its first field has named its type.
        if (first != JsonToken.START_OBJECT && first != JsonToken.PROPERTY_NAME && first != JsonToken.END_OBJECT) {
            return super.deserialize(in, context);
        }
        Fields known = fields(context.getConfig());
        Object read = super.deserialize(new CheckingParser(in, known, context), context);
        for (var optional : known.optionals().entrySet()) {
            if (optional.getValue().getValue(read) == null) {
                optional.getKey().set(context, read, Optional.empty());
            }
        }
        return read;
    }

    private Fields fields(DeserializationConfig config) {
        Fields known = fields;
        if (known == null) {
            known = describe(config);
            fields = known;
        }
        return known;
    }

    /** Must be called after Jackson has resolved the deserializer. Synchronized, because the description is lazy. */
    private Fields describe(DeserializationConfig config) {
        synchronized (bean) {
            JsonIgnoreProperties.Value ignored =
                    config.getDefaultPropertyIgnorals(bean.getBeanClass(), bean.getClassInfo());
            Map<String, Integer> indexes = new HashMap<>();
            // The member of a sealed type can also be read by its own class.
            indexes.put("@type", IGNORED);
            bean.findProperties().forEach(property -> indexes.put(property.getName(), IGNORED));
            bean.getIgnoredPropertyNames().forEach(name -> indexes.put(name, IGNORED));
            if (ignored != null) {
                ignored.getIgnored().forEach(name -> indexes.put(name, IGNORED));
            }
            List<Field> all = new ArrayList<>();
            ((BeanDeserializerBase) _delegatee).properties().forEachRemaining(property -> {
                if (!property.isIgnorable()) {
                    indexes.put(property.getName(), all.size());
                    property.findAliases(config).forEach(alias -> indexes.put(alias.getSimpleName(), all.size()));
                    all.add(new Field(
                            property.getName(),
                            property.getType().isPrimitive(),
                            property.getType().hasRawClass(Optional.class) || mayBeMissing(property)));
                }
            });
            return new Fields(
                    all,
                    indexes,
                    // A class with a setter for unknown fields expects them there.
                    new FieldNames(bean.findAnySetterAccessor() == null ? indexes : Map.of()),
                    optionals());
        }
    }

    /** Returns the setters and getters of the {@code Optional} fields that Jackson leaves alone if they are missing. */
    private Map<SettableBeanProperty, AnnotatedMember> optionals() {
        Map<SettableBeanProperty, AnnotatedMember> found = new HashMap<>();
        for (BeanPropertyDefinition property : bean.findProperties()) {
            // A class with a builder has another deserializer.
            var setter =
                    _delegatee instanceof BeanDeserializer plain ? plain.findProperty(property.getFullName()) : null;
            AnnotatedMember getter = property.getAccessor();
            if (setter != null
                    && getter != null
                    && setter.getType().hasRawClass(Optional.class)
                    && !property.hasConstructorParameter()) {
                getter.fixAccess(true);
                found.put(setter, getter);
            }
        }
        return found;
    }

    /** Returns true if the field is not written when it is 0 or false, or if it has a default value. */
    private boolean mayBeMissing(SettableBeanProperty field) {
        if (JsonCodec.hasDefaultValue(bean.getBeanClass(), field)) {
            return true;
        }
        JsonInclude.Value inclusion = bean.findPropertyInclusion(JsonInclude.Value.empty());
        for (BeanPropertyDefinition property : bean.findProperties()) {
            if (property.getName().equals(field.getName())) {
                inclusion = inclusion.withOverrides(property.findInclusion());
            }
        }
        return inclusion.getValueInclusion() == JsonInclude.Include.NON_DEFAULT;
    }

    /** Notes the fields of one object while Jackson reads it, and checks them at its end, before it is created. */
    private final class CheckingParser extends JsonParserDelegate {
        private final Fields known;
        private final DeserializationContext context;
        private final boolean[] isPresent;
        private final @Nullable Listener listener;
        private final List<String> unknown = new ArrayList<>();
        private int depth = 1;
        private boolean isRenamed;

        CheckingParser(JsonParser in, Fields known, DeserializationContext context) {
            super(in);
            this.known = known;
            this.context = context;
            this.listener = (Listener) context.getAttribute(Listener.class);
            this.isPresent = new boolean[known.all().size()];
            if (!in.hasToken(JsonToken.START_OBJECT)) {
                note(in.currentToken());
            }
        }

        @Override
        public @Nullable JsonToken nextToken() {
            JsonToken token = delegate.nextToken();
            if (token != null) {
                note(token);
            }
            return token;
        }

        @Override
        public @Nullable JsonToken nextValue() {
            JsonToken token = nextToken();
            return token == JsonToken.PROPERTY_NAME ? nextToken() : token;
        }

        @Override
        public @Nullable String nextName() {
            return nextToken() == JsonToken.PROPERTY_NAME ? currentName() : null;
        }

        @Override
        public boolean nextName(SerializableString name) {
            return name.getValue().equals(nextName());
        }

        @Override
        public int nextNameMatch(PropertyNameMatcher matcher) {
            nextToken();
            return currentNameMatch(matcher);
        }

        @Override
        public JsonParser skipChildren() {
            if (hasToken(JsonToken.START_OBJECT) || hasToken(JsonToken.START_ARRAY)) {
                depth--;
            }
            return super.skipChildren();
        }

        private void note(JsonToken token) {
            if (token.isStructStart()) {
                depth++;
            } else if (token.isStructEnd()) {
                if (--depth == 0) {
                    checkMissing();
                }
            } else if (token == JsonToken.PROPERTY_NAME && depth == 1) {
                noteField(currentName());
            }
        }

        private void noteField(String name) {
            Integer index = known.indexes().get(name);
            if (index == null && !isRenamed && !known.similar().fitting(name).isEmpty()) {
                isRenamed = true;
                renameRest();
                noteField(currentName());
            } else if (index == null) {
                if (listener != null) {
                    unknown.add(name);
                }
            } else if (index != IGNORED) {
                if (isPresent[index]) {
                    refuse("the field " + known.all().get(index).name() + " occurs twice");
                }
                isPresent[index] = true;
            }
        }

        /** Continues in a copy of the rest of the object. It must be read ahead, because a later exact name wins. */
        private void renameRest() {
            List<String> names = new ArrayList<>();
            List<TokenBuffer> values = new ArrayList<>();
            for (; delegate.hasToken(JsonToken.PROPERTY_NAME); delegate.nextToken()) {
                names.add(delegate.currentName());
                delegate.nextToken();
                values.add(context.bufferAsCopyOfValue(delegate));
            }
            Map<String, String> renamed = match(names);
            TokenBuffer rest = context.bufferForInputBuffering(delegate);
            rest.writeStartObject();
            for (int i = 0; i < names.size(); i++) {
                rest.writeName(renamed.getOrDefault(names.get(i), names.get(i)));
                rest.append(values.get(i));
            }
            rest.writeEndObject();
            delegate = rest.asParser(context, delegate);
            delegate.nextToken();
            delegate.nextToken();
        }

        /** Returns the name in the class for each of the remaining names that fits a field without an exact name. */
        private Map<String, String> match(List<String> names) {
            Set<Integer> exact = new HashSet<>();
            names.forEach(name -> exact.add(known.indexes().getOrDefault(name, IGNORED)));
            Map<String, String> renamed = new HashMap<>();
            Map<String, String> nameByField = new HashMap<>();
            for (String name : names) {
                List<String> fitting = known.similar().fitting(name).stream()
                        .filter(index -> !isPresent[index] && !exact.contains(index))
                        .map(index -> known.all().get(index).name())
                        .toList();
                if (fitting.isEmpty() || known.indexes().containsKey(name)) {
                    continue;
                }
                if (fitting.size() > 1) {
                    refuse(name + " fits the fields " + String.join(" and ", fitting) + CHOOSE);
                }
                String field = fitting.get(0);
                String other = nameByField.put(field, name);
                if (other != null && !other.equals(name)) {
                    refuse("both " + other + " and " + name + " fit the field " + field + CHOOSE);
                }
                renamed.put(name, field);
            }
            return renamed;
        }

        private void checkMissing() {
            boolean needsPrimitives = context.isEnabled(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
            for (int i = 0; i < isPresent.length; i++) {
                Field field = known.all().get(i);
                if (!isPresent[i] && needsPrimitives && field.isPrimitive() && !field.isOptional()) {
                    refuse("the primitive field " + field.name() + " is missing; use a class such as Long if it is"
                            + " optional, or add @JsonAlias if it has another name");
                }
                if (listener != null) {
                    listener.onField(handledType(), field, isPresent[i], unknown);
                }
            }
        }

        private void refuse(String reason) {
            context.reportInputMismatch(CheckedFields.this, "%s", reason);
        }
    }
}
