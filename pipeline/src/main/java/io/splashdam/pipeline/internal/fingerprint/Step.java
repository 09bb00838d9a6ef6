package io.splashdam.pipeline.internal.fingerprint;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Holds an instruction at its place in a method. Equal instructions at other places are other steps. Immutable. */
final class Step {
    /** The line of all instructions in a class file without line numbers. */
    static final int NO_LINE = -1;

    final Instruction instruction;

    /** The number of bytes before the instruction in the code of its method. */
    final int position;

    final int line;

    /** The positions to which the instruction can jump. The default of a switch is the last one. */
    final List<Integer> targets;

    /** The following instruction, or the label or line number before that instruction. Null at the end. */
    final @Nullable CodeElement next;

    Step(Instruction instruction, int position, int line, List<Integer> targets, @Nullable CodeElement next) {
        this.instruction = instruction;
        this.position = position;
        this.line = line;
        this.targets = targets;
        this.next = next;
    }

    Opcode opcode() {
        return instruction.opcode();
    }

    /**
     * Returns the opcode without its short and wide forms, for example {@code ILOAD} for {@code ILOAD_1}. The form depends
     * on how many variables, constants and instructions the other code has.
     */
    Opcode generalOpcode() {
        if (instruction instanceof LoadInstruction load) {
            return switch (load.typeKind()) {
                case LONG -> Opcode.LLOAD;
                case FLOAT -> Opcode.FLOAD;
                case DOUBLE -> Opcode.DLOAD;
                case REFERENCE -> Opcode.ALOAD;
                default -> Opcode.ILOAD;
            };
        }
        if (instruction instanceof StoreInstruction store) {
            return switch (store.typeKind()) {
                case LONG -> Opcode.LSTORE;
                case FLOAT -> Opcode.FSTORE;
                case DOUBLE -> Opcode.DSTORE;
                case REFERENCE -> Opcode.ASTORE;
                default -> Opcode.ISTORE;
            };
        }
        return switch (opcode()) {
            case LDC_W, LDC2_W -> Opcode.LDC;
            case IINC_W -> Opcode.IINC;
            case GOTO_W -> Opcode.GOTO;
            case JSR_W -> Opcode.JSR;
            case RET_W -> Opcode.RET;
            default -> opcode();
        };
    }

    boolean writesArray() {
        return opcode().kind() == Opcode.Kind.ARRAY_STORE;
    }

    /** Returns the class whose method the instruction calls, or an empty text if it is no call. */
    String calledClass() {
        return instruction instanceof InvokeInstruction call ? call.owner().asInternalName() : "";
    }
}
