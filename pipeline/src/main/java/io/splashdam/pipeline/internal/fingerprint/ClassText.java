package io.splashdam.pipeline.internal.fingerprint;

import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.PermittedSubclassesAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Describes what a serde sees of a class, and reaches the methods that libraries can call. Nested classes and other
 * methods are left out, because they may belong to another application. Used once, by one thread.
 */
final class ClassText {
    private final ReachedCode code;
    private final UserClasses classes;
    private final UserClass type;
    private final StringBuilder text = new StringBuilder();

    ClassText(ReachedCode code, UserClasses classes, UserClass type) {
        this.code = code;
        this.classes = classes;
        this.type = type;
    }

    String text() {
        for (String parent : type.supertypes()) {
            text.append(" is ").append(code.type(parent));
        }
        text.append(code.descriptor(signature(type.model, "")));
        text.append(AnnotationText.of(type.model, code));
        addMembersOfSealedType();
        addFields();
        addMethods();
        addAdoptedMethods();
        return text.toString();
    }

    /** JSON contains the names of these classes. */
    private void addMembersOfSealedType() {
        List<ClassEntry> members = type.model
                .findAttribute(Attributes.permittedSubclasses())
                .map(PermittedSubclassesAttribute::permittedSubclasses)
                .orElse(List.of());
        for (ClassEntry entry : members) {
            String name = entry.asInternalName();
            UserClass member = classes.find(name);
            text.append(" permits ").append(code.type(name)).append(member == null ? "" : member.simpleName());
        }
    }

    private void addFields() {
        for (UserField field : type.fields) {
            if (!field.has(AccessFlag.STATIC) || field.has(AccessFlag.ENUM)) {
                text.append(" field ").append(type.nameOf(field)).append(' ');
                text.append(field.model.flags().flagsMask() & (ClassFile.ACC_PUBLIC | ClassFile.ACC_TRANSIENT));
                text.append(code.descriptor(signature(field.model, field.descriptor)));
                text.append(AnnotationText.of(field.model, code));
            }
        }
    }

    /** Returns the type of an element with its type arguments. Only generic elements have a signature. */
    private static String signature(AttributedElement element, String otherwise) {
        return element.findAttribute(Attributes.signature())
                .map(generic -> generic.signature().stringValue())
                .orElse(otherwise);
    }

    private void addMethods() {
        Set<String> inherited = methodsOfLibraries(type);
        for (UserMethod method : sortedMethods(type)) {
            boolean isOverride = method.isOfObjects() && inherited.contains(method.name);
            if (isOverride || isCalledBySerdes(method)) {
                addMethod(method, isOverride);
            }
        }
    }

    /** A method of a superclass can implement an interface that only this class declares. */
    private void addAdoptedMethods() {
        for (UserClass parent : classes.hierarchy(type.superclass)) {
            Set<String> adopted = methodsOfLibraries(type);
            adopted.removeAll(methodsOfLibraries(parent));
            for (UserMethod method : sortedMethods(parent)) {
                if (method.isOfObjects() && adopted.contains(method.name)) {
                    addMethod(method, true);
                }
            }
        }
    }

    private void addMethod(UserMethod method, boolean isFunction) {
        Body body = code.method(method);
        body.isFunction |= isFunction;
        text.append(' ').append(method.name).append('=').append(body.number);
    }

    /** The sort is stable, so overloads keep the order of the source code. */
    private static List<UserMethod> sortedMethods(UserClass owner) {
        List<UserMethod> methods = new ArrayList<>(owner.methods);
        methods.sort((one, other) -> one.name.compareTo(other.name));
        return methods;
    }

    private boolean isCalledBySerdes(UserMethod method) {
        String name = method.name;
        if (name.equals("<clinit>")) {
            return type.model.flags().has(AccessFlag.ENUM);
        }
        if (name.equals("<init>") || name.equals("valueOf") || AnnotationText.hasJacksons(method.model)) {
            return true;
        }
        boolean hasParameters = !method.descriptor.startsWith("()");
        boolean isProperty = hasParameters
                ? name.startsWith("set")
                : name.startsWith("get") || name.startsWith("is") || type.field(name) != null;
        return isProperty && method.isOfObjects();
    }

    /** Returns the names of the methods that a class inherits from the JDK, from Splashdam or from other libraries. */
    private Set<String> methodsOfLibraries(UserClass heir) {
        Set<String> names = new HashSet<>();
        for (UserClass each : classes.hierarchy(heir.name)) {
            for (String parent : each.supertypes()) {
                if (classes.find(parent) == null) {
                    addMethodNames(classes.load(parent), names);
                }
            }
        }
        return names;
    }

    private static void addMethodNames(Class<?> library, Set<String> names) {
        for (Method method : library.getDeclaredMethods()) {
            names.add(method.getName());
        }
        for (Class<?> parent : library.getInterfaces()) {
            addMethodNames(parent, names);
        }
        if (library.getSuperclass() != null) {
            addMethodNames(library.getSuperclass(), names);
        }
    }
}
