package io.splashdam.pipeline.internal.fingerprint;

import java.lang.classfile.Attributes;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.DiscontinuedInstruction.JsrInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Holds a method of a {@link UserClass}, and decodes its instructions when they are first needed. Used by one thread. */
final class UserMethod {
    final MethodModel model;
    final String name;
    final String descriptor;

    /** Null for an abstract or native method. */
    private final @Nullable CodeAttribute code;

    private @Nullable List<Step> steps;

    UserMethod(MethodModel model) {
        this.model = model;
        this.name = model.methodName().stringValue();
        this.descriptor = model.methodType().stringValue();
        this.code = model.findAttribute(Attributes.code()).orElse(null);
    }

    boolean isStatic() {
        return model.flags().has(AccessFlag.STATIC);
    }

    /** Returns true if the method is neither static nor private. */
    boolean isOfObjects() {
        return !isStatic() && !model.flags().has(AccessFlag.PRIVATE);
    }

    /** Returns the number of slots that the parameters take, including {@code this}. */
    int parameterSlots() {
        return parameterSlots(model.methodTypeSymbol()) + (isStatic() ? 0 : 1);
    }

    static int parameterSlots(MethodTypeDesc type) {
        int slots = 0;
        for (ClassDesc parameter : type.parameterList()) {
            slots += TypeKind.from(parameter).slotSize();
        }
        return slots;
    }

    List<ExceptionCatch> handlers() {
        return code == null ? List.of() : code.exceptionHandlers();
    }

    /** Returns the position in the code for which a label of this method stands. */
    int position(Label label) {
        return Objects.requireNonNull(code).labelToBci(label);
    }

    /** Returns the position after the last instruction. */
    int endPosition() {
        return code == null ? 0 : code.codeLength();
    }

    List<Step> steps() {
        if (steps == null) {
            steps = decode(code == null ? List.of() : code.elementList());
        }
        return steps;
    }

    private List<Step> decode(List<CodeElement> elements) {
        List<Step> decoded = new ArrayList<>();
        int position = 0;
        int line = Step.NO_LINE;
        for (int i = 0; i < elements.size(); i++) {
            if (elements.get(i) instanceof LineNumber number) {
                line = number.line();
            } else if (elements.get(i) instanceof Instruction instruction) {
                CodeElement next = i + 1 < elements.size() ? elements.get(i + 1) : null;
                decoded.add(new Step(instruction, position, line, targets(instruction), next));
                position += instruction.sizeInBytes();
            }
        }
        return decoded;
    }

    private List<Integer> targets(Instruction instruction) {
        return switch (instruction) {
            case BranchInstruction branch -> List.of(position(branch.target()));
            case JsrInstruction subroutine -> List.of(position(subroutine.target()));
            case TableSwitchInstruction table -> targetsOfTable(table);
            case LookupSwitchInstruction lookup -> targetsOfLookup(lookup);
            default -> List.of();
        };
    }

    /** The table has a target for each value of its range, although {@code cases()} omits those of the default. */
    private List<Integer> targetsOfTable(TableSwitchInstruction table) {
        int values = table.highValue() - table.lowValue() + 1;
        List<Integer> targets = new ArrayList<>(Collections.nCopies(values + 1, position(table.defaultTarget())));
        for (SwitchCase each : table.cases()) {
            targets.set(each.caseValue() - table.lowValue(), position(each.target()));
        }
        return targets;
    }

    private List<Integer> targetsOfLookup(LookupSwitchInstruction lookup) {
        List<Integer> targets = new ArrayList<>();
        for (SwitchCase each : lookup.cases()) {
            targets.add(position(each.target()));
        }
        targets.add(position(lookup.defaultTarget()));
        return targets;
    }
}
