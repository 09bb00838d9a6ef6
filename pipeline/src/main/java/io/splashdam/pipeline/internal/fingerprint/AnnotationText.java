package io.splashdam.pipeline.internal.fingerprint;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;

/** Describes annotations with their values, and reaches the classes that they name. */
final class AnnotationText {
    private AnnotationText() {}

    static String of(@Nullable List<AnnotationNode> annotations, ReachedCode code) {
        if (annotations == null) {
            return "";
        }
        StringBuilder text = new StringBuilder();
        for (AnnotationNode annotation : annotations) {
            // Kotlin's metadata lists all declarations and lines of a file.
            if (!annotation.desc.startsWith("Lkotlin/")) {
                text.append(value(annotation, code));
            }
        }
        return text.toString();
    }

    private static String value(@Nullable Object value, ReachedCode code) {
        return switch (value) {
            case AnnotationNode annotation -> "@" + code.descriptor(annotation.desc) + value(annotation.values, code);
            case List<?> values -> {
                StringBuilder text = new StringBuilder("(");
                for (Object each : values) {
                    text.append(value(each, code)).append(',');
                }
                yield text.append(')').toString();
            }
            case String[] enumConstant -> enumConstant[1];
            case Type type -> code.descriptor(type.getDescriptor());
            case null, default -> value == null ? "" : PlainValues.quoted(value);
        };
    }

    /** Returns true if one of some annotations belongs to Jackson. */
    static boolean hasJacksons(@Nullable List<AnnotationNode> annotations) {
        return annotations != null && annotations.stream().anyMatch(each -> each.desc.contains("/jackson/"));
    }
}
