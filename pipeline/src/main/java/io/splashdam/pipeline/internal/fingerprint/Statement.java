package io.splashdam.pipeline.internal.fingerprint;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.AnalyzerAdapter;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Holds the instructions of a method from one empty operand stack to the next. That is a statement or a condition of the
 * source code.
 */
final class Statement {
    private static final String STREAMS = UserClasses.SPLASHDAM + "streams/";

    final List<AbstractInsnNode> steps = new ArrayList<>();
    final Set<Integer> lines = new HashSet<>();

    /** The slots of the local variables that it reads and writes. */
    final Set<Integer> loaded = new HashSet<>();

    final Set<Integer> stored = new HashSet<>();

    private Statement() {}

    /** Splits a method. */
    static List<Statement> of(ClassNode type, MethodNode method) {
        var frame = new AnalyzerAdapter(type.name, method.access, method.name, method.desc, null);
        List<Statement> statements = new ArrayList<>();
        List<AbstractInsnNode> labels = new ArrayList<>();
        int line = -1;
        for (AbstractInsnNode step : method.instructions) {
            if (step instanceof LineNumberNode number) {
                line = number.line;
            } else if (step instanceof LabelNode) {
                labels.add(step);
            } else if (!(step instanceof FrameNode)) {
                if (frame.stack != null && frame.stack.isEmpty()) {
                    statements.add(new Statement());
                }
                statements.getLast().add(labels, step, line);
                labels.clear();
            }
            step.accept(frame);
        }
        return statements;
    }

    private void add(List<AbstractInsnNode> labels, AbstractInsnNode step, int line) {
        steps.addAll(labels);
        steps.add(step);
        lines.add(line);
        if (step instanceof VarInsnNode local) {
            (step.getOpcode() < Opcodes.ISTORE ? loaded : stored).add(local.var);
        } else if (step instanceof IincInsnNode increment) {
            stored.add(increment.var);
        }
    }

    /** Returns the labels to which an instruction can jump. */
    static List<LabelNode> targets(AbstractInsnNode step) {
        List<LabelNode> targets = new ArrayList<>();
        if (step instanceof JumpInsnNode jump) {
            targets.add(jump.label);
        } else if (step instanceof TableSwitchInsnNode table) {
            targets.addAll(table.labels);
            targets.add(table.dflt);
        } else if (step instanceof LookupSwitchInsnNode lookup) {
            targets.addAll(lookup.labels);
            targets.add(lookup.dflt);
        }
        return targets;
    }

    /** Returns true if it calls a method of a stream or a table. */
    boolean callsDsl() {
        return steps.stream().anyMatch(step -> step instanceof MethodInsnNode call && isStreamOrTable(call.owner));
    }

    static boolean isStreamOrTable(String type) {
        return type.startsWith(STREAMS) && (type.endsWith("Stream") || type.endsWith("Table"));
    }

    /** Returns true if it is a call or an assignment that may change an object, and does not use Splashdam. */
    boolean mayConfigure() {
        AbstractInsnNode last = steps.getLast();
        int opcode = last.getOpcode();
        boolean hasEffect = last instanceof MethodInsnNode
                || opcode == Opcodes.POP
                || opcode == Opcodes.PUTFIELD
                || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE);
        return hasEffect && !calls(STREAMS) && !calls(UserClasses.SPLASHDAM + "pipeline/Pipeline") && !prints();
    }

    private boolean prints() {
        return calls("java/io/PrintStream") || calls("org/slf4j/");
    }

    private boolean calls(String ownerPrefix) {
        for (AbstractInsnNode step : steps) {
            if (step instanceof MethodInsnNode call && call.owner.startsWith(ownerPrefix)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the static fields of a class that it assigns or fills, or none if that is not evident. */
    Set<String> changedFields(ClassNode type) {
        Set<String> assigned = new HashSet<>();
        Set<String> read = new HashSet<>();
        boolean hasLambda = false;
        for (AbstractInsnNode step : steps) {
            hasLambda |= step instanceof InvokeDynamicInsnNode;
            if (step instanceof FieldInsnNode field && field.owner.equals(type.name)) {
                (step.getOpcode() == Opcodes.PUTSTATIC ? assigned : read).add(field.name);
            }
        }
        // An example is RATES.put("Oslo", 0.25). Further code of the class could fill any field.
        boolean fillsReadField = assigned.isEmpty() && mayConfigure() && !hasLambda && !calls(type.name);
        return fillsReadField ? read : assigned;
    }
}
