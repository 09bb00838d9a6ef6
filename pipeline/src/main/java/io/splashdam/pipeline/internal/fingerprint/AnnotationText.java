package io.splashdam.pipeline.internal.fingerprint;

import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationElement;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.classfile.attribute.RuntimeVisibleParameterAnnotationsAttribute;
import java.util.List;

/** Describes the annotations that are visible at run time with their values, and reaches the classes that they name. */
final class AnnotationText {
    private AnnotationText() {}

    static String of(AttributedElement annotated, ReachedCode code) {
        return of(annotations(annotated), code);
    }

    /** Returns an empty text if no parameter has an annotation. */
    static String ofParameters(MethodModel method, ReachedCode code) {
        List<List<Annotation>> parameters = method.findAttribute(Attributes.runtimeVisibleParameterAnnotations())
                .map(RuntimeVisibleParameterAnnotationsAttribute::parameterAnnotations)
                .orElse(List.of());
        if (parameters.stream().allMatch(List::isEmpty)) {
            return "";
        }
        StringBuilder text = new StringBuilder();
        // The attribute can omit the parameters that the compiler has added.
        for (int i = 0; i < method.methodTypeSymbol().parameterCount(); i++) {
            text.append(',').append(i < parameters.size() ? of(parameters.get(i), code) : "");
        }
        return text.toString();
    }

    /** Returns true if an element has an annotation of Jackson. */
    static boolean hasJacksons(AttributedElement annotated) {
        return annotations(annotated).stream()
                .anyMatch(each -> each.className().stringValue().contains("/jackson/"));
    }

    private static List<Annotation> annotations(AttributedElement annotated) {
        return annotated
                .findAttribute(Attributes.runtimeVisibleAnnotations())
                .map(RuntimeVisibleAnnotationsAttribute::annotations)
                .orElse(List.of());
    }

    private static String of(List<Annotation> annotations, ReachedCode code) {
        StringBuilder text = new StringBuilder();
        for (Annotation annotation : annotations) {
            // Kotlin's metadata lists all declarations and lines of a file.
            if (!annotation.className().stringValue().startsWith("Lkotlin/")) {
                text.append(of(annotation, code));
            }
        }
        return text.toString();
    }

    private static String of(Annotation annotation, ReachedCode code) {
        StringBuilder text = new StringBuilder("@");
        text.append(code.descriptor(annotation.className().stringValue()));
        if (annotation.elements().isEmpty()) {
            return text.toString();
        }
        text.append('(');
        for (AnnotationElement element : annotation.elements()) {
            text.append(PlainValues.quoted(element.name().stringValue())).append(',');
            text.append(value(element.value(), code)).append(',');
        }
        return text.append(')').toString();
    }

    private static String value(AnnotationValue value, ReachedCode code) {
        return switch (value) {
            case AnnotationValue.OfAnnotation nested -> of(nested.annotation(), code);
            case AnnotationValue.OfArray array -> {
                StringBuilder text = new StringBuilder("(");
                for (AnnotationValue each : array.values()) {
                    text.append(value(each, code)).append(',');
                }
                yield text.append(')').toString();
            }
            case AnnotationValue.OfEnum constant -> constant.constantName().stringValue();
            case AnnotationValue.OfClass type ->
                code.descriptor(type.className().stringValue());
            case AnnotationValue.OfConstant constant -> PlainValues.quoted(constant.resolvedValue());
        };
    }
}
