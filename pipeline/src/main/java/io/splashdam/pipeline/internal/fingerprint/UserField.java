package io.splashdam.pipeline.internal.fingerprint;

import java.lang.classfile.Attributes;
import java.lang.classfile.FieldModel;
import java.lang.classfile.attribute.ConstantValueAttribute;
import java.lang.reflect.AccessFlag;
import org.jspecify.annotations.Nullable;

/** Holds a field of a {@link UserClass}. Used by one thread. */
final class UserField {
    final FieldModel model;
    final String name;
    final String descriptor;

    UserField(FieldModel model) {
        this.model = model;
        this.name = model.fieldName().stringValue();
        this.descriptor = model.fieldType().stringValue();
    }

    boolean has(AccessFlag flag) {
        return model.flags().has(flag);
    }

    /** Libraries that were compiled for Java 1.4 have an attribute instead of the flag. */
    boolean isSynthetic() {
        return has(AccessFlag.SYNTHETIC)
                || model.findAttribute(Attributes.synthetic()).isPresent();
    }

    /** Returns the number or text that the compiler has computed for the field, or null. */
    @Nullable
    Object constant() {
        ConstantValueAttribute value =
                model.findAttribute(Attributes.constantValue()).orElse(null);
        return value == null ? null : value.constant().constantValue();
    }
}
