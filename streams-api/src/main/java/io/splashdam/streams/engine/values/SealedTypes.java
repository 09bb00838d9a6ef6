package io.splashdam.streams.engine.values;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.util.ClassUtil;

/** Finds and names the members of sealed interfaces and of abstract sealed classes. Thread-safe. */
public final class SealedTypes {
    /** The property of JSON that names the member. No component of a record can have this name. */
    public static final String PROPERTY = "@type";

    private SealedTypes() {}

    /** Returns true for an abstract sealed type of the application, unless annotations tell Jackson how to convert it. */
    public static boolean isSealed(Class<?> type) {
        return isAbstractSealed(type) && !ClassFields.isOfJdk(type) && !hasOwnFormat(type);
    }

    /** An enum is also sealed if its constants have bodies. */
    private static boolean isAbstractSealed(Class<?> type) {
        return type.isSealed() && Modifier.isAbstract(type.getModifiers()) && !type.isEnum();
    }

    private static boolean hasOwnFormat(Class<?> type) {
        return ClassUtil.findRawSuperTypes(type, null, true).stream()
                .anyMatch(each -> each.isAnnotationPresent(JsonTypeInfo.class)
                        || each.isAnnotationPresent(JsonSerialize.class)
                        || each.isAnnotationPresent(JsonDeserialize.class)
                        || Stream.of(each.getDeclaredMethods()).anyMatch(method -> isFormat(method, each))
                        || Stream.of(each.getDeclaredFields()).anyMatch(field -> isFormat(field, each)));
    }

    private static boolean isFormat(AnnotatedElement member, Class<?> owner) {
        return member.isAnnotationPresent(JsonValue.class)
                || (isAbstractSealed(owner) && member.isAnnotationPresent(JsonCreator.class));
    }

    /** Returns the permitted classes of a sealed type. A permitted type that is sealed too is replaced by its members. */
    public static List<Class<?>> members(Class<?> sealed) {
        return Stream.of(sealed.getPermittedSubclasses())
                .<Class<?>>flatMap(each -> isAbstractSealed(each) ? members(each).stream() : Stream.of(each))
                .distinct()
                .toList();
    }

    /** Returns a sealed type whose JSON names this class, or null. */
    public static @Nullable Class<?> parentOf(Class<?> member) {
        return hasOwnFormat(member) ? null : parents(member).findFirst().orElse(null);
    }

    private static Stream<Class<?>> parents(Class<?> member) {
        return ClassUtil.findRawSuperTypes(member, null, false).stream()
                .filter(each -> isSealed(each) && members(each).contains(member));
    }

    /** Returns the other members of all sealed types of a class, so that its JSON is the same for each of these types. */
    public static List<Class<?>> siblings(Class<?> member) {
        return parents(member)
                .flatMap(parent -> members(parent).stream())
                .filter(each -> each != member)
                .distinct()
                .toList();
    }

    /** Returns the simple name of a member, or a name such as {@code Loan.Opened} if a sibling has the same one. */
    public static String nameOf(Class<?> member) {
        String simple = member.getSimpleName();
        if (siblings(member).stream().noneMatch(each -> each.getSimpleName().equals(simple))) {
            return simple;
        }
        Class<?> outer = member.getEnclosingClass();
        return outer == null ? member.getName() : outer.getSimpleName() + "." + simple;
    }

    /** Returns the class of an object. A constant with a body has the class of its enum. */
    public static Class<?> classOf(Object value) {
        return value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
    }
}
