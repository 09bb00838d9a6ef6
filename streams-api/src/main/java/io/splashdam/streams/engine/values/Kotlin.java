package io.splashdam.streams.engine.values;

import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JacksonModule;

/** Recognizes the classes of Kotlin, and loads Jackson's module for them, without a dependency on either. Thread-safe. */
public final class Kotlin {
    private static final String MODULE_BUILDER = "tools.jackson.module.kotlin.KotlinModule$Builder";
    private static final String FEATURE = "tools.jackson.module.kotlin.KotlinFeature";

    /** These features would refuse stored values, or rename their fields. */
    private static final List<String> DISABLED = List.of("StrictNullChecks", "KotlinPropertyNameAsImplicitName");

    private Kotlin() {}

    /** Returns jackson-module-kotlin if it is on the class path, and otherwise an empty list. */
    public static List<JacksonModule> modules() {
        try {
            Class<?> builder = Class.forName(MODULE_BUILDER);
            Class<?> feature = Class.forName(FEATURE);
            Object options = builder.getConstructor().newInstance();
            for (String name : DISABLED) {
                builder.getMethod("disable", feature)
                        .invoke(options, feature.getField(name).get(null));
            }
            return List.of((JacksonModule) builder.getMethod("build").invoke(options));
        } catch (ClassNotFoundException | NoClassDefFoundError absent) {
            return List.of();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("jackson-module-kotlin cannot be loaded; use the version of Jackson", e);
        }
    }

    /** Returns true for a data class with at least one component. */
    public static boolean isDataClass(Class<?> type) {
        return isKotlin(type)
                && Stream.of(type.getDeclaredMethods())
                        .map(Method::getName)
                        .anyMatch(name -> name.startsWith("component1"));
    }

    /** Replaces the natural and the reverse order of Kotlin with those of the JDK. */
    static Comparator<?> withJdkOrder(Comparator<?> comparator) {
        return switch (comparator.getClass().getName()) {
            case "kotlin.comparisons.NaturalOrderComparator" -> Comparator.naturalOrder();
            case "kotlin.comparisons.ReverseOrderComparator" -> Comparator.reverseOrder();
            default -> comparator;
        };
    }

    /** Returns the advice for a class that Jackson cannot read for lack of the module, or else an empty string. */
    public static String advice(Class<?> type) {
        return isKotlin(type) && modules().isEmpty()
                ? "; for classes of Kotlin, add the dependency tools.jackson.module:jackson-module-kotlin"
                : "";
    }

    static boolean isKotlin(Class<?> type) {
        return Stream.of(type.getDeclaredAnnotations())
                .anyMatch(each -> each.annotationType().getName().equals("kotlin.Metadata"));
    }
}
