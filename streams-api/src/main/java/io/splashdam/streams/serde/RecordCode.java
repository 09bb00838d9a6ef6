package io.splashdam.streams.serde;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Says what the constructor and the accessors of a record do. It comes from the class file, because reflection does not show that.
 *
 * @param holdsArguments true if the canonical constructor only assigns each argument to its field, and each accessor only returns that field
 * @param hasInitializer true if the first use of the class runs code
 */
record RecordCode(boolean holdsArguments, boolean hasInitializer) {
    private static final RecordCode UNKNOWN = new RecordCode(false, true);

    private static final ClassValue<RecordCode> OF_CLASSES = new ClassValue<>() {
        @Override
        protected RecordCode computeValue(Class<?> record) {
            String name = "/" + record.getName().replace('.', '/') + ".class";
            try (InputStream file = record.getResourceAsStream(name)) {
                return file == null ? UNKNOWN : read(record, ClassFile.of().parse(file.readAllBytes()));
            } catch (IOException | IllegalArgumentException e) {
                return UNKNOWN;
            }
        }
    };

    static RecordCode of(Class<?> record) {
        return OF_CLASSES.get(record);
    }

    /** Returns true if creating an instance runs no code of the application. */
    boolean isInert() {
        return holdsArguments && !hasInitializer;
    }

    private static RecordCode read(Class<?> record, ClassModel file) {
        Map<String, List<String>> methods = new HashMap<>();
        for (MethodModel method : file.methods()) {
            methods.put(method.methodName().stringValue() + method.methodType().stringValue(), stepsOf(method));
        }
        List<String> assignments = new ArrayList<>(List.of("load 0", "call java/lang/Record"));
        var signature = new StringBuilder(ConstantDescs.INIT_NAME + "(");
        boolean hasPlainAccessors = true;
        int slot = 1;
        for (RecordComponent component : record.getRecordComponents()) {
            String name = component.getName();
            String type = component.getType().descriptorString();
            hasPlainAccessors &=
                    List.of("load 0", "GETFIELD " + name, "return").equals(methods.get(name + "()" + type));
            assignments.addAll(List.of("load 0", "load " + slot, "PUTFIELD " + name));
            signature.append(type);
            slot += TypeKind.from(component.getType()).slotSize();
        }
        assignments.add("return");
        return new RecordCode(
                hasPlainAccessors && assignments.equals(methods.get(signature + ")V")),
                methods.containsKey(ConstantDescs.CLASS_INIT_NAME + "()V"));
    }

    private static List<String> stepsOf(MethodModel method) {
        List<String> steps = new ArrayList<>();
        for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
            switch (element) {
                case LoadInstruction load -> steps.add("load " + load.slot());
                case FieldInstruction field ->
                    steps.add(field.opcode() + " " + field.name().stringValue());
                case InvokeInstruction call -> steps.add("call " + call.owner().asInternalName());
                case ReturnInstruction _ -> steps.add("return");
                case Instruction other -> steps.add(other.opcode().name());
                default -> {}
            }
        }
        return steps;
    }
}
