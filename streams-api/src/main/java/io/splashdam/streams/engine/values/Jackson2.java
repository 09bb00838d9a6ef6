package io.splashdam.streams.engine.values;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.util.ClassUtil;

/**
 * Refuses the classes that were written for Jackson 2, because Jackson 3 would silently convert them in another way. It
 * recognizes them by names. As a rule of a mapper, it finds the classes that no field declares. Thread-safe.
 */
// A mapper's introspectors are never serialized.
@SuppressWarnings("serial")
public final class Jackson2 extends NopAnnotationIntrospector {
    private static final String TREE = "com.fasterxml.jackson.databind.JsonNode";
    private static final String ANNOTATIONS = "Lcom/fasterxml/jackson/databind/annotation/";
    private static final String SUCCESSORS = "Ltools/jackson/databind/annotation/";
    private static final String KOTLIN_MODULE = "com/fasterxml/jackson/module/kotlin/KotlinModule.class";
    private static final String IMPORT = "; import tools.jackson.databind instead of com.fasterxml.jackson.databind";

    private static final ClassValue<Optional<String>> REFUSALS = new ClassValue<>() {
        @Override
        protected Optional<String> computeValue(Class<?> type) {
            return ClassUtil.findRawSuperTypes(type, null, true).stream()
                    .filter(each -> !ClassFields.isOfJdk(each))
                    .flatMap(Jackson2::reasons)
                    .findFirst();
        }
    };

    Jackson2() {}

    /** Throws an {@link IllegalArgumentException} if a class, or one that its fields or subtypes declare, needs Jackson 2. */
    public static void refuseIn(Class<?> type) {
        refuseIn(type, type.getSimpleName(), new HashSet<>());
    }

    private static void refuseIn(Type type, String place, Set<Type> seen) {
        if (!seen.add(type)) {
            return;
        }
        if (type instanceof Class<?> raw) {
            refuse(raw, place);
            for (var field : Optional.ofNullable(ClassFields.of(raw)).orElse(List.of())) {
                if (!field.isAnnotationPresent(JsonIgnore.class)) {
                    refuseIn(field.getGenericType(), raw.getSimpleName() + "." + field.getName(), seen);
                }
            }
        }
        parts(type).forEach(part -> refuseIn(part, place, seen));
    }

    private static Stream<Type> parts(Type type) {
        return switch (type) {
            case Class<?> raw when raw.isArray() -> Stream.of(raw.componentType());
            case Class<?> raw
            when !ClassFields.isOfJdk(raw) ->
                Stream.concat(
                        Stream.ofNullable(raw.getPermittedSubclasses()).flatMap(Stream::of),
                        Stream.ofNullable(raw.getAnnotation(JsonSubTypes.class))
                                .flatMap(all -> Stream.of(all.value()))
                                .map(JsonSubTypes.Type::value));
            case ParameterizedType generic ->
                Stream.concat(Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments()));
            case GenericArrayType array -> Stream.of(array.getGenericComponentType());
            case WildcardType wildcard -> Stream.of(wildcard.getUpperBounds());
            default -> Stream.empty();
        };
    }

    /** Refuses a tree of Jackson 2, for callers that read the fields of objects and ignore annotations. */
    static void refuseTree(Class<?> type) {
        if (ClassUtil.findRawSuperTypes(type, null, true).stream().anyMatch(Jackson2::isTree)) {
            refuse(type, type.getSimpleName());
        }
    }

    private static void refuse(Class<?> type, String place) {
        REFUSALS.get(type).ifPresent(reason -> {
            throw new IllegalArgumentException(place + " cannot be converted with Jackson 3: " + reason);
        });
    }

    @Override
    public @Nullable Object findSerializer(MapperConfig<?> config, Annotated annotated) {
        if (annotated instanceof AnnotatedClass) {
            refuse(annotated.getRawType(), annotated.getRawType().getSimpleName());
        }
        return null;
    }

    @Override
    public @Nullable Object findDeserializer(MapperConfig<?> config, Annotated annotated) {
        return findSerializer(config, annotated);
    }

    private static Stream<String> reasons(Class<?> type) {
        if (isTree(type)) {
            return Stream.of("it is a JsonNode of Jackson 2" + IMPORT);
        }
        if (Kotlin.isKotlin(type)
                && type.getClassLoader().getResource(KOTLIN_MODULE) != null
                && Kotlin.modules().isEmpty()) {
            return Stream.of("the module for Kotlin is that of Jackson 2" + Kotlin.advice(type));
        }
        return Stream.concat(Stream.of(type), bundles(type))
                .flatMap(Jackson2::annotationsWithoutSuccessor)
                .map(name -> type.getSimpleName() + " has @" + name + " of Jackson 2" + IMPORT);
    }

    private static boolean isTree(Class<?> type) {
        return type.getName().equals(TREE);
    }

    /** Returns the annotations of a class and its fields that stand for several annotations of Jackson. */
    private static Stream<Class<?>> bundles(Class<?> type) {
        return Stream.<AnnotatedElement>concat(
                        Stream.of(type), Stream.ofNullable(ClassFields.of(type)).flatMap(List::stream))
                .flatMap(element -> Stream.of(element.getDeclaredAnnotations()))
                .<Class<?>>map(Annotation::annotationType)
                .filter(annotation -> annotation.isAnnotationPresent(JacksonAnnotationsInside.class));
    }

    /** A class that is shared with users of Jackson 2 may have an annotation of both versions. */
    private static Stream<String> annotationsWithoutSuccessor(Class<?> type) {
        Set<String> descriptors = constantsOf(type);
        return descriptors.stream()
                .filter(each -> each.startsWith(ANNOTATIONS) && each.endsWith(";"))
                .map(each -> each.substring(ANNOTATIONS.length(), each.length() - 1))
                .filter(name -> !name.contains("$") && !descriptors.contains(SUCCESSORS + name + ";"));
    }

    /** Reads the class file, because reflection leaves out an annotation whose library is not on the class path. */
    private static Set<String> constantsOf(Class<?> type) {
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            Set<String> texts = new TreeSet<>();
            if (file != null) {
                for (PoolEntry entry : ClassFile.of().parse(file.readAllBytes()).constantPool()) {
                    if (entry instanceof Utf8Entry text) {
                        texts.add(text.stringValue());
                    }
                }
            }
            return texts;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
