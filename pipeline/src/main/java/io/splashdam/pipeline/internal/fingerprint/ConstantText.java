package io.splashdam.pipeline.internal.fingerprint;

import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.ConstantDynamicEntry;
import java.lang.classfile.constantpool.ConstantValueEntry;
import java.lang.classfile.constantpool.DynamicConstantPoolEntry;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.LoadableConstantEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.MethodTypeEntry;
import java.lang.invoke.MethodHandleInfo;

/** Describes the constants of instructions, and reaches the classes and methods that they name. */
final class ConstantText {
    private ConstantText() {}

    static String of(LoadableConstantEntry constant, ReachedCode code) {
        return switch (constant) {
            case ConstantValueEntry plain -> PlainValues.quoted(plain.constantValue());
            case ClassEntry type -> code.descriptor(type.asSymbol().descriptorString());
            case MethodTypeEntry type -> code.descriptor(type.descriptor().stringValue());
            case MethodHandleEntry handle -> ofHandle(handle, code);
            case ConstantDynamicEntry dynamic -> dynamic.name().stringValue() + ofArguments(dynamic, code);
        };
    }

    /** Describes the arguments of the bootstrap method of a dynamic call or constant. */
    static String ofArguments(DynamicConstantPoolEntry dynamic, ReachedCode code) {
        StringBuilder text = new StringBuilder();
        for (LoadableConstantEntry argument : dynamic.bootstrap().arguments()) {
            text.append(',').append(of(argument, code));
        }
        return text.toString();
    }

    private static String ofHandle(MethodHandleEntry handle, ReachedCode code) {
        MemberRefEntry member = handle.reference();
        String owner = member.owner().asInternalName();
        String name = member.name().stringValue();
        // The generated methods of a record have handles of its fields, which the class describes.
        if (member instanceof FieldRefEntry) {
            return name;
        }
        if (handle.kind() == MethodHandleInfo.REF_newInvokeSpecial) {
            // Like the instruction NEW, this creates an object whose methods others call through its interfaces.
            var _ = code.type(owner);
        }
        return code.call(code.newFunction(), owner, name, member.type().stringValue());
    }
}
