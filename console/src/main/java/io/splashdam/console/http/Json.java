package io.splashdam.console.http;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import io.splashdam.broker.console.Page;
import java.io.StringWriter;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Converts records from and to JSON. Fractions are rounded to three places, and NaN becomes null. Thread-safe. */
public final class Json {
    private static final int MAX_PAGE_CHARS = 4 << 20;

    /** A token of four bytes can become an object of sixty. */
    private static final long MAX_REQUEST_TOKENS = Runtime.getRuntime().maxMemory() / 1_024;

    private static final ObjectMapper MAPPER =
            builder(StreamReadConstraints.defaults()).build();

    private static final ObjectReader STRICT = builder(StreamReadConstraints.builder()
                    .maxTokenCount(MAX_REQUEST_TOKENS)
                    .build())
            .annotationIntrospector(new RequiredPrimitives())
            .build()
            .reader()
            .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .with(
                    DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private static final class Rounding extends ValueSerializer<Double> {
        @Override
        public void serialize(Double value, JsonGenerator out, SerializationContext unused) {
            if (!Double.isFinite(value)) {
                out.writeNull();
            } else if (value == value.longValue() || Math.abs(value) >= 1_000) {
                out.writeNumber(Math.round(value));
            } else {
                out.writeNumber(Math.rint(value * 1_000) / 1_000);
            }
        }
    }

    /** Ends the conversion before a page takes too much memory. */
    private static final class PageWriter extends StringWriter {
        @Override
        public void write(char[] chars, int from, int count) {
            if (getBuffer().length() + count > MAX_PAGE_CHARS) {
                throw Refusal.badRequest("The response would have more than " + MAX_PAGE_CHARS
                        + " characters; request fewer rows with limit or filter, or use the command line.");
            }
            super.write(chars, from, count);
        }
    }

    /** Jackson would read a missing primitive as 0. */
    // A mapper's introspectors are never serialized.
    @SuppressWarnings("serial")
    private static final class RequiredPrimitives extends JacksonAnnotationIntrospector {
        @Override
        public @Nullable Boolean hasRequiredMarker(MapperConfig<?> config, AnnotatedMember field) {
            return field.getRawType().isPrimitive() ? Boolean.TRUE : super.hasRequiredMarker(config, field);
        }
    }

    private Json() {}

    private static JsonMapper.Builder builder(StreamReadConstraints limits) {
        return JsonMapper.builder(JsonFactory.builderWithJackson2Defaults()
                        .streamReadConstraints(limits)
                        .build())
                .configureForJackson2()
                .changeDefaultVisibility(usual -> usual.withIsGetterVisibility(JsonAutoDetect.Visibility.NONE))
                // Another node may have a newer version.
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                .addModule(new SimpleModule()
                        .addSerializer(double.class, new Rounding())
                        .addSerializer(Double.class, new Rounding()));
    }

    /** Returns a value as a response, or throws a {@link Refusal} if that would be too large. */
    static Page page(Object value) {
        var text = new PageWriter();
        try {
            MAPPER.writeValue(text, value);
            return Page.of("application/json", text.append('\n').toString());
        } catch (JacksonException e) {
            if (!(e.getCause() instanceof Refusal refusal)) {
                throw e;
            }
            // The large rows of one user must not hide those of the others.
            if (value instanceof Listing<?> listing && listing.rows().size() > 1) {
                return page(listing.firstHalf());
            }
            throw refusal;
        }
    }

    /** Returns a value as JSON. */
    public static String write(Object value) {
        return MAPPER.writeValueAsString(value);
    }

    /** Reads what a console has written. */
    public static <T> T read(String json, Class<T> type) {
        return MAPPER.readValue(json, type);
    }

    static <T extends Record> T readStrictly(byte[] json, Class<T> type) {
        try {
            T value = STRICT.forType(type).readValue(json);
            if (value != null) {
                requireComponents(value);
                return value;
            }
        } catch (UnrecognizedPropertyException e) {
            throw Refusal.badRequest("The field " + e.getPropertyName() + " is unknown; expected one of "
                    + e.getKnownPropertyIds() + ".");
        } catch (StreamConstraintsException e) {
            throw tooComplex();
        } catch (JacksonException e) {
            if (e.getCause() instanceof StreamConstraintsException) {
                throw tooComplex();
            }
            if (e.getCause() instanceof Refusal refusal) {
                throw refusal;
            }
            String field = e.getPath().stream()
                    .map(JacksonException.Reference::getPropertyName)
                    .filter(Objects::nonNull)
                    .collect(Collectors.joining("."));
            if (!field.isEmpty()) {
                throw Refusal.badRequest("The field " + field + " is missing or has an invalid value.");
            }
        }
        throw Refusal.badRequest("Expected a JSON object with the fields "
                + Stream.of(type.getRecordComponents())
                        .map(RecordComponent::getName)
                        .toList() + ".");
    }

    private static Refusal tooComplex() {
        return Refusal.badRequest("The request has too many or too long values; use the command line for this.");
    }

    private static void requireComponents(Record value) {
        for (RecordComponent component : value.getClass().getRecordComponents()) {
            try {
                Method accessor = component.getAccessor();
                accessor.setAccessible(true);
                require(accessor.invoke(value), component.getAnnotatedType(), component.getName());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("Expected a readable record, but got " + value.getClass(), e);
            }
        }
    }

    private static void require(@Nullable Object value, AnnotatedType type, String field) {
        if (value == null && !type.isAnnotationPresent(Nullable.class)) {
            throw Refusal.badRequest("The field " + field + " is missing or contains null.");
        } else if (value instanceof Record nested) {
            requireComponents(nested);
        } else if (value != null && type instanceof AnnotatedParameterizedType generic) {
            AnnotatedType[] arguments = generic.getAnnotatedActualTypeArguments();
            Collection<?> elements = value instanceof Map<?, ?> map ? map.values() : (Collection<?>) value;
            elements.forEach(element -> require(element, arguments[arguments.length - 1], field));
        }
    }
}
