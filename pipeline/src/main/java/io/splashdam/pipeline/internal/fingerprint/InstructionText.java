package io.splashdam.pipeline.internal.fingerprint;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.MultiANewArrayInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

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
    private final MethodNode method;
    private final StringBuilder text = new StringBuilder();
    private final Map<LabelNode, Integer> labels = new HashMap<>();
    private final Map<Integer, Integer> variables = new HashMap<>();
    private boolean hasConcatenation;

    InstructionText(ReachedCode code, Body body, MethodNode method) {
        this.code = code;
        this.body = body;
        this.method = method;
    }

    /** Describes the whole method. */
    String ofMethod() {
        text.append(code.descriptor(method.desc));
        text.append(AnnotationText.of(method.visibleAnnotations, code));
        if (method.visibleParameterAnnotations != null) {
            for (List<AnnotationNode> ofParameter : method.visibleParameterAnnotations) {
                text.append(',').append(AnnotationText.of(ofParameter, code));
            }
        }
        for (TryCatchBlockNode block : method.tryCatchBlocks) {
            text.append(" try").append(List.of(label(block.start), label(block.end), label(block.handler)));
            text.append(block.type == null ? "" : code.type(block.type));
        }
        return ofPart(List.of(method.instructions.toArray()));
    }

    /** Describes some of its instructions. */
    String ofPart(List<AbstractInsnNode> steps) {
        for (AbstractInsnNode step : steps) {
            Statement.targets(step).forEach(this::label);
            hasConcatenation |= step instanceof InvokeDynamicInsnNode call
                    && call.bsm.getOwner().equals(CONCATENATION);
        }
        body.findArrayWrites(steps);
        for (AbstractInsnNode step : steps) {
            if (step instanceof LabelNode label && labels.containsKey(label)) {
                text.append(" label").append(label(label));
            } else if (step instanceof MethodInsnNode call) {
                addCall(call);
            } else if (step.getOpcode() >= 0 && !isNameForKotlin(step)) {
                text.append(' ').append(step.getOpcode()).append(':').append(operands(step));
            }
        }
        return text.toString();
    }

    private int label(LabelNode label) {
        labels.putIfAbsent(label, labels.size());
        return Objects.requireNonNull(labels.get(label));
    }

    private void addCall(MethodInsnNode call) {
        String signature = call.name + call.desc;
        // Newer compilers convert the parts of a concatenation themselves.
        if (hasConcatenation && call.owner.equals("java/lang/String") && signature.equals(VALUE_OF)) {
            return;
        }
        if (OF_OBJECT.contains(signature) && call.getOpcode() != Opcodes.INVOKESPECIAL) {
            text.append(' ').append(call.name);
            return;
        }
        text.append(call.getOpcode() == Opcodes.INVOKESPECIAL ? " special " : " call ");
        text.append(code.call(body, call.owner, call.name, call.desc));
    }

    /** Kotlin's checks for null contain the names of variables. */
    private static boolean isNameForKotlin(AbstractInsnNode step) {
        return step instanceof LdcInsnNode
                && step.getNext() instanceof MethodInsnNode call
                && call.owner.equals("kotlin/jvm/internal/Intrinsics")
                && call.name.startsWith("checkNotNull");
    }

    private String operands(AbstractInsnNode step) {
        return switch (step) {
            case VarInsnNode local -> variable(local.var);
            case IincInsnNode increment -> variable(increment.var) + "+" + increment.incr;
            case IntInsnNode push -> String.valueOf(push.operand);
            case LdcInsnNode load -> constant(load.cst);
            case TypeInsnNode use -> code.type(use.desc);
            case MultiANewArrayInsnNode array -> code.descriptor(array.desc) + array.dims;
            case FieldInsnNode field -> code.access(body, field, method.name.equals("<init>"));
            case InvokeDynamicInsnNode call -> dynamicCall(call);
            default -> jumps(step);
        };
    }

    /** Numbers the variables in the order of their use, because other statements of the method also take slots. */
    private String variable(int slot) {
        int slotsWithThis = Type.getArgumentsAndReturnSizes(method.desc) >> 2;
        int parameterSlots = (method.access & Opcodes.ACC_STATIC) == 0 ? slotsWithThis : slotsWithThis - 1;
        if (slot < parameterSlots) {
            return "parameter" + slot;
        }
        variables.putIfAbsent(slot, variables.size());
        return "variable" + variables.get(slot);
    }

    private String jumps(AbstractInsnNode step) {
        StringBuilder jumps = new StringBuilder();
        if (step instanceof TableSwitchInsnNode table) {
            jumps.append(table.min);
        } else if (step instanceof LookupSwitchInsnNode lookup) {
            jumps.append(lookup.keys);
        }
        for (LabelNode target : Statement.targets(step)) {
            jumps.append('>').append(label(target));
        }
        return jumps.toString();
    }

    private String dynamicCall(InvokeDynamicInsnNode call) {
        code.onLambda(call);
        StringBuilder parts = new StringBuilder(call.name);
        if (call.bsm.getOwner().equals(CONCATENATION)) {
            for (Type part : Type.getArgumentTypes(call.desc)) {
                parts.append(part.getSort() < Type.ARRAY ? part.getDescriptor() : "L");
            }
        } else {
            parts.append(code.descriptor(call.desc));
        }
        for (Object argument : call.bsmArgs) {
            parts.append(',').append(constant(argument));
        }
        return parts.toString();
    }

    private String constant(Object value) {
        return switch (value) {
            case Type type -> code.descriptor(type.getDescriptor());
            case Handle handle -> handle(handle);
            case ConstantDynamic dynamic -> {
                StringBuilder parts = new StringBuilder(dynamic.getName());
                for (int i = 0; i < dynamic.getBootstrapMethodArgumentCount(); i++) {
                    parts.append(',').append(constant(dynamic.getBootstrapMethodArgument(i)));
                }
                yield parts.toString();
            }
            default -> PlainValues.quoted(value);
        };
    }

    private String handle(Handle handle) {
        // The generated methods of a record have handles of its fields, which the class describes.
        if (handle.getTag() <= Opcodes.H_PUTSTATIC) {
            return handle.getName();
        }
        if (handle.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
            // Like the instruction NEW, this creates an object whose methods others call through its interfaces.
            var _ = code.type(handle.getOwner());
        }
        return code.call(code.newFunction(), handle.getOwner(), handle.getName(), handle.getDesc());
    }
}
