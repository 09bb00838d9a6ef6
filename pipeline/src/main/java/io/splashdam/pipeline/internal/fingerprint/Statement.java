package io.splashdam.pipeline.internal.fingerprint;

import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Holds the instructions of a method from one empty operand stack to the next. That is a statement or a condition of the
 * source code.
 */
final class Statement {
    private static final String STREAMS = UserClasses.SPLASHDAM + "streams/";

    final List<Step> steps = new ArrayList<>();
    final Set<Integer> lines = new HashSet<>();

    /** The slots of the local variables that it reads and writes. */
    final Set<Integer> loaded = new HashSet<>();

    final Set<Integer> stored = new HashSet<>();

    private Statement() {}

    /** Splits a method. */
    static List<Statement> of(UserMethod method) {
        OperandStack stack = new OperandStack(method);
        List<Statement> statements = new ArrayList<>();
        for (Step step : method.steps()) {
            boolean isFirst = stack.pass(step);
            if (isFirst) {
                statements.add(new Statement());
            }
            statements.getLast().add(step);
        }
        return statements;
    }

    private void add(Step step) {
        steps.add(step);
        lines.add(step.line);
        switch (step.instruction) {
            case LoadInstruction load -> loaded.add(load.slot());
            case StoreInstruction store -> stored.add(store.slot());
            case IncrementInstruction increment -> stored.add(increment.slot());
            default -> {}
        }
    }

    /** Returns true if it calls a method of a stream or a table. */
    boolean callsDsl() {
        return steps.stream().anyMatch(step -> isStreamOrTable(step.calledClass()));
    }

    static boolean isStreamOrTable(String type) {
        return type.startsWith(STREAMS) && (type.endsWith("Stream") || type.endsWith("Table"));
    }

    /** Returns true if it is a call or an assignment that may change an object, and does not use Splashdam. */
    boolean mayConfigure() {
        Step last = steps.getLast();
        boolean hasEffect = last.instruction instanceof InvokeInstruction
                || last.opcode() == Opcode.POP
                || last.opcode() == Opcode.PUTFIELD
                || last.writesArray();
        return hasEffect && !calls(STREAMS) && !calls(UserClasses.SPLASHDAM + "pipeline/Pipeline") && !prints();
    }

    private boolean prints() {
        return calls("java/io/PrintStream") || calls("org/slf4j/");
    }

    private boolean calls(String ownerPrefix) {
        for (Step step : steps) {
            if (step.calledClass().startsWith(ownerPrefix)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the static fields of a class that it assigns or fills, or none if that is not evident. */
    Set<String> changedFields(UserClass type) {
        Set<String> assigned = new HashSet<>();
        Set<String> read = new HashSet<>();
        boolean hasLambda = false;
        for (Step step : steps) {
            hasLambda |= step.opcode() == Opcode.INVOKEDYNAMIC;
            if (step.instruction instanceof FieldInstruction field
                    && field.owner().name().equalsString(type.name)) {
                (step.opcode() == Opcode.PUTSTATIC ? assigned : read)
                        .add(field.name().stringValue());
            }
        }
        // An example is RATES.put("Oslo", 0.25). Further code of the class could fill any field.
        boolean fillsReadField = assigned.isEmpty() && mayConfigure() && !hasLambda && !calls(type.name);
        return fillsReadField ? read : assigned;
    }
}
