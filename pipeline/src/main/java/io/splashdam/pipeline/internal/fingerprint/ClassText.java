package io.splashdam.pipeline.internal.fingerprint;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InnerClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Describes what a serde sees of a class, and reaches the methods that libraries can call. Nested classes and other
 * methods are left out, because they may belong to another application. Used once, by one thread.
 */
final class ClassText {
    private final ReachedCode code;
    private final UserClasses classes;
    private final ClassNode type;
    private final StringBuilder text = new StringBuilder();

    ClassText(ReachedCode code, UserClasses classes, ClassNode type) {
        this.code = code;
        this.classes = classes;
        this.type = type;
    }

    /** Returns the name in the source code, which is empty for an anonymous class. */
    static String simpleName(ClassNode type) {
        for (InnerClassNode inner : type.innerClasses) {
            if (inner.name.equals(type.name)) {
                return Objects.requireNonNullElse(inner.innerName, "");
            }
        }
        return type.name.substring(type.name.lastIndexOf('/') + 1);
    }

    /** Returns the name of a field, or its index if the compiler has named it after a captured variable. */
    static String name(ClassNode type, FieldNode field) {
        return (field.access & Opcodes.ACC_SYNTHETIC) == 0 ? field.name : String.valueOf(type.fields.indexOf(field));
    }

    String text() {
        for (String parent : UserClasses.supertypes(type)) {
            text.append(" is ").append(code.type(parent));
        }
        text.append(type.signature == null ? "" : code.descriptor(type.signature));
        text.append(AnnotationText.of(type.visibleAnnotations, code));
        addMembersOfSealedType();
        addFields();
        addMethods();
        addAdoptedMethods();
        return text.toString();
    }

    /** JSON contains the names of these classes. */
    private void addMembersOfSealedType() {
        if (type.permittedSubclasses == null) {
            return;
        }
        for (String name : type.permittedSubclasses) {
            ClassNode member = classes.find(name);
            text.append(" permits ").append(code.type(name)).append(member == null ? "" : simpleName(member));
        }
    }

    private void addFields() {
        for (FieldNode field : type.fields) {
            if ((field.access & Opcodes.ACC_STATIC) == 0 || (field.access & Opcodes.ACC_ENUM) != 0) {
                text.append(" field ").append(name(type, field)).append(' ');
                text.append(field.access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_TRANSIENT));
                text.append(code.descriptor(Objects.requireNonNullElse(field.signature, field.desc)));
                text.append(AnnotationText.of(field.visibleAnnotations, code));
            }
        }
    }

    private void addMethods() {
        Set<String> inherited = methodsOfLibraries(type);
        for (MethodNode method : sortedMethods(type)) {
            boolean isOverride = isOfObjects(method) && inherited.contains(method.name);
            if (isOverride || isCalledBySerdes(method)) {
                addMethod(method, isOverride);
            }
        }
    }

    /** A method of a superclass can implement an interface that only this class declares. */
    private void addAdoptedMethods() {
        for (ClassNode parent : classes.hierarchy(type.superName)) {
            Set<String> adopted = methodsOfLibraries(type);
            adopted.removeAll(methodsOfLibraries(parent));
            for (MethodNode method : sortedMethods(parent)) {
                if (isOfObjects(method) && adopted.contains(method.name)) {
                    addMethod(method, true);
                }
            }
        }
    }

    private void addMethod(MethodNode method, boolean isFunction) {
        Body body = code.method(method);
        body.isFunction |= isFunction;
        text.append(' ').append(method.name).append('=').append(body.number);
    }

    /** The sort is stable, so overloads keep the order of the source code. */
    private static List<MethodNode> sortedMethods(ClassNode owner) {
        List<MethodNode> methods = new ArrayList<>(owner.methods);
        methods.sort((one, other) -> one.name.compareTo(other.name));
        return methods;
    }

    private static boolean isOfObjects(MethodNode method) {
        return (method.access & (Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE)) == 0;
    }

    private boolean isCalledBySerdes(MethodNode method) {
        String name = method.name;
        if (name.equals("<clinit>")) {
            return (type.access & Opcodes.ACC_ENUM) != 0;
        }
        if (name.equals("<init>") || name.equals("valueOf") || AnnotationText.hasJacksons(method.visibleAnnotations)) {
            return true;
        }
        boolean hasParameters = !method.desc.startsWith("()");
        boolean isProperty = hasParameters
                ? name.startsWith("set")
                : name.startsWith("get") || name.startsWith("is") || UserClasses.field(type, name) != null;
        return isProperty && isOfObjects(method);
    }

    /** Returns the names of the methods that a class inherits from the JDK, from Splashdam or from other libraries. */
    private Set<String> methodsOfLibraries(ClassNode heir) {
        Set<String> names = new HashSet<>();
        for (ClassNode each : classes.hierarchy(heir.name)) {
            for (String parent : UserClasses.supertypes(each)) {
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
