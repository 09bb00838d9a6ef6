package io.splashdam.pipeline.internal.fingerprint;

import io.splashdam.streams.engine.pipeline.TopologyCode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Collects the classes and lambdas of the objects in a topology. The statements that have built it do not reach those
 * that they were given as parameters. Used by one thread.
 *
 * <p>Java does not tell which method a lambda runs. If a lambda may have come from other code, all lambdas of its
 * class with the same interface and captured types therefore count, except for those that are evidently used elsewhere.
 */
final class FoundCode {
    /** Stands for the lambdas that a function of the JDK hides, such as the result of {@code Predicate.negate}. */
    private static final String HIDDEN = ")Ljava/util/function/";

    /** A lambda that is passed to one of these classes is no part of a topology. */
    private static final List<String> OTHER_RECEIVERS = List.of(
            "java/util/stream/", "java/util/Optional", "io/splashdam/pipeline/Pipeline", "io/splashdam/connect/");

    // These are sorted, because sets and maps return their objects in another order in each run.
    private final Set<String> types = new TreeSet<>();

    /** The classes of lambdas, by the class and by the descriptor of the instruction that has created them. */
    private final Map<String, Map<String, Set<Class<?>>>> lambdas = new TreeMap<>();

    private boolean hasHiddenLambdas;

    void addType(Class<?> type) {
        types.add(UserClasses.nameOf(type));
    }

    void addLambda(String host, Class<?> lambda) {
        StringBuilder descriptor = new StringBuilder("(");
        for (Field captured : lambda.getDeclaredFields()) {
            if (!Modifier.isStatic(captured.getModifiers())) {
                descriptor.append(captured.getType().descriptorString());
            }
        }
        descriptor.append(')').append(lambda.getInterfaces()[0].descriptorString());
        lambdas.computeIfAbsent(host, any -> new TreeMap<>())
                .computeIfAbsent(descriptor.toString(), any -> new HashSet<>())
                .add(lambda);
    }

    void addHiddenLambdas() {
        hasHiddenLambdas = true;
    }

    boolean hasSameCode(FoundCode other) {
        return types.equals(other.types) && lambdas.equals(other.lambdas) && hasHiddenLambdas == other.hasHiddenLambdas;
    }

    /** Completes the code with these classes and lambdas. */
    void addTo(ReachedCode code, UserClasses classes) {
        code.complete();
        for (String type : types) {
            var _ = code.type(type);
        }
        code.complete();
        for (Map.Entry<String, Map<String, Set<Class<?>>>> entry : lambdas.entrySet()) {
            UserClass host = Objects.requireNonNull(classes.find(entry.getKey()));
            entry.getValue().forEach((descriptor, found) -> addLambdas(code, host, descriptor, found.size()));
            if (hasHiddenLambdas) {
                addLambdas(code, host, HIDDEN, Integer.MAX_VALUE);
            }
        }
    }

    private record Creation(UserMethod method, Step step) {}

    /** @param count how many lambdas with this descriptor the topology has */
    private static void addLambdas(ReachedCode code, UserClass host, String descriptor, int count) {
        List<Creation> unreached = new ArrayList<>();
        int reached = 0;
        for (UserMethod method : host.methods) {
            for (Step step : method.steps()) {
                if (!(step.instruction instanceof InvokeDynamicInstruction call)
                        || !call.type().stringValue().contains(descriptor)) {
                    continue;
                }
                if (code.hasLambda(step)) {
                    reached++;
                } else {
                    unreached.add(new Creation(method, step));
                }
            }
        }
        if (reached >= count && !code.mayReceive(descriptor.substring(descriptor.indexOf(')') + 1))) {
            return;
        }
        List<Creation> candidates = new ArrayList<>(unreached);
        candidates.removeIf(FoundCode::isUsedElsewhere);
        boolean isOneMissing = reached + candidates.size() < count && !descriptor.equals(HIDDEN);
        for (Creation creation : isOneMissing ? unreached : candidates) {
            code.addSteps(creation.method(), List.of(creation.step()));
        }
        code.complete();
    }

    private static boolean isUsedElsewhere(Creation creation) {
        if (TopologyCode.takesPartOfTopology(creation.method().descriptor)) {
            return true;
        }
        for (Statement statement : Statement.of(creation.method())) {
            int index = statement.steps.indexOf(creation.step());
            if (index >= 0) {
                return statement.callsDsl() || hasOtherReceiver(statement.steps.subList(index, statement.steps.size()));
            }
        }
        return false;
    }

    private static boolean hasOtherReceiver(List<Step> following) {
        for (Step step : following) {
            if (step.instruction instanceof InvokeInstruction) {
                return OTHER_RECEIVERS.stream().anyMatch(step.calledClass()::startsWith);
            }
        }
        return false;
    }
}
