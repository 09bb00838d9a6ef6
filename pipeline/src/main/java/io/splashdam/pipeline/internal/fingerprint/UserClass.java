package io.splashdam.pipeline.internal.fingerprint;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Holds the class file of a class of the user. Names have slashes. Used by one thread. */
final class UserClass {
    final ClassModel model;
    final String name;
    final String superclass;
    final List<UserField> fields;
    final List<UserMethod> methods;

    UserClass(ClassModel model) {
        this.model = model;
        this.name = model.thisClass().asInternalName();
        this.superclass = model.superclass().orElseThrow().asInternalName();
        this.fields = model.fields().stream().map(UserField::new).toList();
        this.methods = model.methods().stream().map(UserMethod::new).toList();
    }

    /** Returns the name in the source code, which is empty for an anonymous class. */
    String simpleName() {
        InnerClassesAttribute nested =
                model.findAttribute(Attributes.innerClasses()).orElse(null);
        for (InnerClassInfo inner : nested == null ? List.<InnerClassInfo>of() : nested.classes()) {
            if (inner.innerClass().name().equalsString(name)) {
                return inner.innerName().map(Utf8Entry::stringValue).orElse("");
            }
        }
        return name.substring(name.lastIndexOf('/') + 1);
    }

    /** Returns the name of a field, or its index if the compiler has named it after a captured variable. */
    String nameOf(UserField field) {
        return field.isSynthetic() ? String.valueOf(fields.indexOf(field)) : field.name;
    }

    /** Returns the superclass, followed by the interfaces. */
    List<String> supertypes() {
        List<String> parents = new ArrayList<>(List.of(superclass));
        for (ClassEntry parent : model.interfaces()) {
            parents.add(parent.asInternalName());
        }
        return parents;
    }

    /** Returns a method that the class declares itself, or null. */
    @Nullable
    UserMethod method(String name, String descriptor) {
        for (UserMethod method : methods) {
            if (method.name.equals(name) && method.descriptor.equals(descriptor)) {
                return method;
            }
        }
        return null;
    }

    /** Returns a field that the class declares itself, or null. */
    @Nullable
    UserField field(String name) {
        for (UserField field : fields) {
            if (field.name.equals(name)) {
                return field;
            }
        }
        return null;
    }
}
