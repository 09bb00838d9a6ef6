package io.splashdam.pipeline.internal.fingerprint;

import java.lang.classfile.Attributes;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.StackMapFrameInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.SimpleVerificationTypeInfo;
import java.lang.classfile.attribute.StackMapFrameInfo.VerificationTypeInfo;
import java.lang.classfile.attribute.StackMapTableAttribute;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.DiscontinuedInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.NopInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.MethodTypeDesc;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows the depth of the operand stack through a method, in slots. A {@code long} or a {@code double} takes two slots.
 * Used once, by one thread.
 */
final class OperandStack {
    /** The depth after an instruction that does not continue with the next one. The next frame supplies the depth. */
    private static final int UNKNOWN = -1;

    private final Map<Integer, Integer> depthsOfFrames = new HashMap<>();
    private int depth;

    OperandStack(UserMethod method) {
        List<StackMapFrameInfo> frames = method.model
                .code()
                .flatMap(code -> code.findAttribute(Attributes.stackMapTable()))
                .map(StackMapTableAttribute::entries)
                .orElse(List.of());
        for (StackMapFrameInfo frame : frames) {
            depthsOfFrames.put(method.position(frame.target()), slots(frame.stack()));
        }
    }

    private static int slots(List<VerificationTypeInfo> values) {
        int slots = 0;
        for (VerificationTypeInfo value : values) {
            slots += value == SimpleVerificationTypeInfo.LONG || value == SimpleVerificationTypeInfo.DOUBLE ? 2 : 1;
        }
        return slots;
    }

    /** Passes the next step of the method, and returns true if the stack was empty before it. */
    boolean pass(Step step) {
        int before = depthsOfFrames.getOrDefault(step.position, depth);
        int after = depthAfter(step.instruction, before);
        depth = before == UNKNOWN ? UNKNOWN : after;
        return before == 0;
    }

    private static int depthAfter(Instruction instruction, int before) {
        return switch (instruction) {
            case LoadInstruction load -> before + load.typeKind().slotSize();
            case StoreInstruction store -> before - store.typeKind().slotSize();
            case ConstantInstruction constant -> before + constant.typeKind().slotSize();
            case InvokeInstruction call ->
                before + ofCall(call.typeSymbol()) - (call.opcode() == Opcode.INVOKESTATIC ? 0 : 1);
            case InvokeDynamicInstruction call -> before + ofCall(call.typeSymbol());
            case FieldInstruction field -> before + ofField(field);
            case StackInstruction shuffle -> before + ofShuffle(shuffle.opcode());
            case OperatorInstruction operator -> before + ofOperator(operator);
            case ConvertInstruction convert ->
                before - convert.fromType().slotSize() + convert.toType().slotSize();
            case ArrayLoadInstruction load -> before - 2 + load.typeKind().slotSize();
            case ArrayStoreInstruction store -> before - 2 - store.typeKind().slotSize();
            case NewObjectInstruction _ -> before + 1;
            case NewMultiArrayInstruction array -> before - array.dimensions() + 1;
            case MonitorInstruction _ -> before - 1;
            case NewPrimitiveArrayInstruction _, NewReferenceArrayInstruction _, TypeCheckInstruction _ -> before;
            case IncrementInstruction _, NopInstruction _ -> before;
            case BranchInstruction branch -> depthAfterBranch(branch.opcode(), before);
            case TableSwitchInstruction _, LookupSwitchInstruction _, ReturnInstruction _, ThrowInstruction _ ->
                UNKNOWN;
            case DiscontinuedInstruction old ->
                throw new IllegalStateException("Expected code for Java 6 or later, but found " + old.opcode());
        };
    }

    private static int ofCall(MethodTypeDesc type) {
        return TypeKind.from(type.returnType()).slotSize() - UserMethod.parameterSlots(type);
    }

    private static int ofField(FieldInstruction field) {
        int slots = TypeKind.from(field.typeSymbol()).slotSize();
        return switch (field.opcode()) {
            case GETSTATIC -> slots;
            case PUTSTATIC -> -slots;
            case GETFIELD -> slots - 1;
            default -> -slots - 1;
        };
    }

    private static int ofShuffle(Opcode opcode) {
        return switch (opcode) {
            case POP -> -1;
            case POP2 -> -2;
            case DUP, DUP_X1, DUP_X2 -> 1;
            case DUP2, DUP2_X1, DUP2_X2 -> 2;
            default -> 0;
        };
    }

    private static int ofOperator(OperatorInstruction operator) {
        return switch (operator.opcode()) {
            case ARRAYLENGTH, INEG, LNEG, FNEG, DNEG -> 0;
            case LSHL, LSHR, LUSHR -> -1;
            case LCMP, DCMPL, DCMPG -> -3;
            default -> -operator.typeKind().slotSize();
        };
    }

    private static int depthAfterBranch(Opcode opcode, int before) {
        return switch (opcode) {
            case GOTO, GOTO_W -> UNKNOWN;
            case IFEQ, IFNE, IFLT, IFGE, IFGT, IFLE, IFNULL, IFNONNULL -> before - 1;
            default -> before - 2;
        };
    }
}
