package io.splashdam.streams.serde;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.annotation.JsonNaming;
import tools.jackson.databind.util.ClassUtil;

/** Finds the annotations of Jackson that do more than to name and order the fields of a record. */
final class JacksonAnnotations {
    private JacksonAnnotations() {}

    /** Describes the first such annotation of a record or its interfaces, as in "total of Order has @JsonIgnore". */
    static Optional<String> firstWithEffect(Class<?> record) {
        return ClassUtil.findRawSuperTypes(record, Record.class, true).stream()
                .flatMap(JacksonAnnotations::elements)
                .flatMap(element -> Stream.of(element.getDeclaredAnnotations())
                        .filter(annotation -> !isHarmless(annotation))
                        .map(annotation -> (element instanceof Member member ? member.getName() + " of " : "")
                                + record.getSimpleName() + " has @"
                                + annotation.annotationType().getSimpleName()))
                .findFirst();
    }

    /** Returns true for an enum whose JSON is the name of the constant, because it has neither annotations nor interfaces. */
    static boolean isPlainEnum(Class<?> type) {
        return type.isEnum()
                && type.getInterfaces().length == 0
                && elements(type)
                        .flatMap(element -> Stream.of(element.getDeclaredAnnotations()))
                        .noneMatch(annotation -> isOfJackson(annotation.annotationType()));
    }

    /** Returns true if a class has an annotation with which a field that is written may be read with another value. */
    static boolean mayLoseValues(Class<?> type) {
        return ClassUtil.findRawSuperTypes(type, Record.class, true).stream()
                .flatMap(JacksonAnnotations::elements)
                .flatMap(element -> Stream.of(element.getDeclaredAnnotations()))
                .anyMatch(annotation -> !isHarmless(annotation) && !keepsValues(annotation, type));
    }

    private static boolean keepsValues(Annotation annotation, Class<?> type) {
        if (annotation instanceof JsonInclude include) {
            // A missing field is null only in a record. In another class, it has its initial value.
            return type.isRecord()
                    && include.value() == JsonInclude.Include.NON_NULL
                    && include.content() == JsonInclude.Include.ALWAYS;
        }
        if (annotation instanceof JsonFormat format) {
            // A zone alone only applies to texts that have none.
            return format.pattern().isEmpty()
                    && format.shape() == JsonFormat.Shape.ANY
                    && format.with().length == 0
                    && format.without().length == 0;
        }
        return annotation instanceof JsonIgnore || annotation instanceof JsonCreator;
    }

    private static Stream<AnnotatedElement> elements(Class<?> type) {
        Stream<AnnotatedElement> code = Stream.<Executable[]>of(
                        type.getDeclaredMethods(), type.getDeclaredConstructors())
                .flatMap(Stream::of)
                .flatMap(each -> Stream.concat(Stream.of(each), Stream.of(each.getParameters())));
        return Stream.concat(Stream.concat(Stream.of(type), Stream.of(type.getDeclaredFields())), code);
    }

    private static boolean isHarmless(Annotation annotation) {
        if (annotation instanceof JsonProperty property) {
            return property.access() == JsonProperty.Access.AUTO;
        }
        if (annotation instanceof JsonIgnoreProperties ignored) {
            return ignored.value().length == 0;
        }
        Class<?> type = annotation.annotationType();
        return type == JsonAlias.class
                || type == JsonNaming.class
                || type == JsonPropertyOrder.class
                || !isOfJackson(type);
    }

    private static boolean isOfJackson(Class<?> annotation) {
        return annotation.isAnnotationPresent(JacksonAnnotation.class)
                || annotation.isAnnotationPresent(JacksonAnnotationsInside.class);
    }
}
