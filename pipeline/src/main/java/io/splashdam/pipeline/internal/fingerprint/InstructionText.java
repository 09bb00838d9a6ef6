package io.splashdam.pipeline.internal.fingerprint;

import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.instruction.ConstantInstruction.ArgumentConstantInstruction;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.DiscontinuedInstruction.RetInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Describes the instructions of one method without debug information, and reaches the code that they use. Used once, by
 * one thread.
 */
final class InstructionText {
    /** Compilers differ in the class and the instruction with which they call these methods of an interface. */
    private static final Set<String> OF_OBJECT = Set.of(
            "toString()Ljava/lang/String;",
            "hashCode()I",
            "equals(Ljava/lang/Object;)Z",
            "getClass()Ljava/lang/Class;");

    private static final String VALUE_OF = "valueOf(Ljava/lang/Object;)Ljava/lang/String;";
    private static final String CONCATENATION = "java/lang/invoke/StringConcatFactory";

    private final ReachedCode code;
    private final Body body;
    private final UserMethod method;
    private final StringBuilder text = new StringBuilder();

    /** The numbers of the positions that jumps and exception handlers refer to. */
    private final Map<Integer, Integer> labels = new HashMap<>();

    private final Map<Integer, Integer> variables = new HashMap<>();
    private boolean hasConcatenation;

    InstructionText(ReachedCode code, Body body, UserMethod method) {
        this.code = code;
        this.body = body;
        this.method = method;
    }

    /** Describes the whole method. */
    String ofMethod() {
        text.append(code.descriptor(method.descriptor));
        text.append(AnnotationText.of(method.model, code));
        text.append(AnnotationText.ofParameters(method.model, code));
        for (ExceptionCatch block : method.handlers()) {
            text.append(" try").append(List.of(label(block.tryStart()), label(block.tryEnd()), label(block.handler())));
            block.catchType().ifPresent(type -> text.append(type(type)));
        }
        addSteps(method.steps());
        addLabelAt(method.endPosition());
        return text.toString();
    }

    /** Describes some of its instructions. */
    String ofPart(List<Step> steps) {
        addSteps(steps);
        return text.toString();
    }

    private void addSteps(List<Step> steps) {
        for (Step step : steps) {
            step.targets.forEach(this::label);
            hasConcatenation |= step.instruction instanceof InvokeDynamicInstruction call && isConcatenation(call);
        }
        body.findArrayWrites(steps);
        for (Step step : steps) {
            addLabelAt(step.position);
            if (step.instruction instanceof InvokeInstruction call) {
                addCall(call);
            } else if (!isNameForKotlin(step)) {
                text.append(' ')
                        .append(step.generalOpcode().bytecode())
                        .append(':')
                        .append(operands(step));
            }
        }
    }

    private int label(Label label) {
        return label(method.position(label));
    }

    private int label(int position) {
        labels.putIfAbsent(position, labels.size());
        return Objects.requireNonNull(labels.get(position));
    }

    private void addLabelAt(int position) {
        if (labels.containsKey(position)) {
            text.append(" label").append(label(position));
        }
    }

    private void addCall(InvokeInstruction call) {
        String owner = call.owner().asInternalName();
        String name = call.name().stringValue();
        String descriptor = call.type().stringValue();
        String signature = name + descriptor;
        // Newer compilers convert the parts of a concatenation themselves.
        if (hasConcatenation && owner.equals("java/lang/String") && signature.equals(VALUE_OF)) {
            return;
        }
        if (OF_OBJECT.contains(signature) && call.opcode() != Opcode.INVOKESPECIAL) {
            text.append(' ').append(name);
            return;
        }
        text.append(call.opcode() == Opcode.INVOKESPECIAL ? " special " : " call ");
        text.append(code.call(body, owner, name, descriptor));
    }

    /** Kotlin's checks for null contain the names of variables. */
    private static boolean isNameForKotlin(Step step) {
        return step.instruction instanceof LoadConstantInstruction
                && step.next instanceof InvokeInstruction call
                && call.owner().name().equalsString("kotlin/jvm/internal/Intrinsics")
                && call.name().stringValue().startsWith("checkNotNull");
    }

    private String operands(Step step) {
        return switch (step.instruction) {
            case LoadInstruction load -> variable(load.slot());
            case StoreInstruction store -> variable(store.slot());
            case RetInstruction ret -> variable(ret.slot());
            case IncrementInstruction increment -> variable(increment.slot()) + "+" + increment.constant();
            case ArgumentConstantInstruction push -> String.valueOf(push.constantValue());
            case LoadConstantInstruction load -> ConstantText.of(load.constantEntry(), code);
            case NewObjectInstruction creation -> type(creation.className());
            case NewPrimitiveArrayInstruction array ->
                String.valueOf(array.typeKind().newarrayCode());
            case NewReferenceArrayInstruction array -> type(array.componentType());
            case NewMultiArrayInstruction array -> type(array.arrayType()) + array.dimensions();
            case TypeCheckInstruction check -> type(check.type());
            case FieldInstruction field -> code.access(body, field, method.name.equals("<init>"));
            case InvokeDynamicInstruction call -> dynamicCall(step, call);
            case TableSwitchInstruction table -> table.lowValue() + jumps(step);
            case LookupSwitchInstruction lookup ->
                lookup.cases().stream().map(SwitchCase::caseValue).toList() + jumps(step);
            default -> jumps(step);
        };
    }

    private String type(ClassEntry type) {
        return code.type(type.asInternalName());
    }

    /** Numbers the variables in the order of their use, because other statements of the method also take slots. */
    private String variable(int slot) {
        if (slot < method.parameterSlots()) {
            return "parameter" + slot;
        }
        variables.putIfAbsent(slot, variables.size());
        return "variable" + variables.get(slot);
    }

    private String jumps(Step step) {
        StringBuilder jumps = new StringBuilder();
        for (int target : step.targets) {
            jumps.append('>').append(label(target));
        }
        return jumps.toString();
    }

    private String dynamicCall(Step step, InvokeDynamicInstruction call) {
        code.onLambda(step);
        StringBuilder parts = new StringBuilder(call.name().stringValue());
        if (isConcatenation(call)) {
            for (ClassDesc part : call.typeSymbol().parameterList()) {
                parts.append(part.isPrimitive() ? part.descriptorString() : "L");
            }
        } else {
            parts.append(code.descriptor(call.type().stringValue()));
        }
        return parts.append(ConstantText.ofArguments(call.invokedynamic(), code))
                .toString();
    }

    private static boolean isConcatenation(InvokeDynamicInstruction call) {
        MemberRefEntry bootstrap =
                call.invokedynamic().bootstrap().bootstrapMethod().reference();
        return bootstrap.owner().name().equalsString(CONCATENATION);
    }
}
