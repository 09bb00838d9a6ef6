package io.splashdam.streams.serde;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;

/** Examines the canonical constructors of records in their class files, because reflection does not show what they do. */
final class RecordConstructors {
    private RecordConstructors() {}

    /** Returns true if the constructor has no statements of its own, and the class has no static initializer. Returns false if the class file cannot be read. */
    static boolean onlyAssignFields(Class<?> record) {
        var canonical = MethodTypeDesc.of(
                ConstantDescs.CD_void,
                Stream.of(record.getRecordComponents())
                        .map(RecordComponent::getType)
                        .map(type -> type.describeConstable().orElseThrow())
                        .toList());
        try (InputStream file =
                record.getResourceAsStream("/" + record.getName().replace('.', '/') + ".class")) {
            List<MethodModel> methods = file == null
                    ? List.of()
                    : ClassFile.of().parse(file.readAllBytes()).methods();
            return methods.stream().noneMatch(method -> method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME))
                    && methods.stream()
                            .filter(method -> method.methodName().equalsString(ConstantDescs.INIT_NAME))
                            .filter(method -> method.methodTypeSymbol().equals(canonical))
                            .flatMap(method -> method.code().stream())
                            .anyMatch(code -> code.elementStream().allMatch(RecordConstructors::isPartOfAssignment));
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean isPartOfAssignment(CodeElement element) {
        return switch (element) {
            case LoadInstruction _, ReturnInstruction _ -> true;
            case InvokeInstruction call -> call.owner().asInternalName().equals("java/lang/Record");
            case Instruction other -> other.opcode() == Opcode.PUTFIELD;
            default -> true;
        };
    }
}
