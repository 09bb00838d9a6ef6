package io.splashdam.streams.engine.values;

import com.fasterxml.jackson.databind.Module;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Recognizes the classes of Kotlin, and loads Jackson's module for them, without a dependency on either. Thread-safe. */
public final class Kotlin {
    private static final String MODULE_BUILDER = "com.fasterxml.jackson.module.kotlin.KotlinModule$Builder";

    private Kotlin() {}

    /** Returns jackson-module-kotlin if it is on the class path, and otherwise an empty list. */
    public static List<Module> modules() {
        try {
            Class<?> builder = Class.forName(MODULE_BUILDER);
            return List.of((Module)
                    builder.getMethod("build").invoke(builder.getConstructor().newInstance()));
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
                ? "; for classes of Kotlin, add the dependency com.fasterxml.jackson.module:jackson-module-kotlin"
                : "";
    }

    private static boolean isKotlin(Class<?> type) {
        return Stream.of(type.getDeclaredAnnotations())
                .anyMatch(each -> each.annotationType().getName().equals("kotlin.Metadata"));
    }
}
