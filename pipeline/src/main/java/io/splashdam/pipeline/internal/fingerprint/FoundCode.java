package io.splashdam.pipeline.internal.fingerprint;

import io.splashdam.streams.engine.pipeline.TopologyCode;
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
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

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
        types.add(Type.getInternalName(type));
    }

    void addLambda(String host, Class<?> lambda) {
        StringBuilder descriptor = new StringBuilder("(");
        for (Field captured : lambda.getDeclaredFields()) {
            if (!Modifier.isStatic(captured.getModifiers())) {
                descriptor.append(Type.getDescriptor(captured.getType()));
            }
        }
        descriptor.append(')').append(Type.getDescriptor(lambda.getInterfaces()[0]));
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
            ClassNode host = Objects.requireNonNull(classes.find(entry.getKey()));
            entry.getValue().forEach((descriptor, found) -> addLambdas(code, host, descriptor, found.size()));
            if (hasHiddenLambdas) {
                addLambdas(code, host, HIDDEN, Integer.MAX_VALUE);
            }
        }
    }

    private record Creation(MethodNode method, AbstractInsnNode step) {}

    /** @param count how many lambdas with this descriptor the topology has */
    private static void addLambdas(ReachedCode code, ClassNode host, String descriptor, int count) {
        List<Creation> unreached = new ArrayList<>();
        int reached = 0;
        for (MethodNode method : host.methods) {
            for (AbstractInsnNode step : method.instructions) {
                if (!(step instanceof InvokeDynamicInsnNode call) || !call.desc.contains(descriptor)) {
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
        candidates.removeIf(creation -> isUsedElsewhere(host, creation));
        boolean isOneMissing = reached + candidates.size() < count && !descriptor.equals(HIDDEN);
        for (Creation creation : isOneMissing ? unreached : candidates) {
            code.addSteps(creation.method(), List.of(creation.step()));
        }
        code.complete();
    }

    private static boolean isUsedElsewhere(ClassNode host, Creation creation) {
        if (TopologyCode.takesPartOfTopology(creation.method().desc)) {
            return true;
        }
        for (Statement statement : Statement.of(host, creation.method())) {
            int index = statement.steps.indexOf(creation.step());
            if (index >= 0) {
                return statement.callsDsl() || hasOtherReceiver(statement.steps.subList(index, statement.steps.size()));
            }
        }
        return false;
    }

    private static boolean hasOtherReceiver(List<AbstractInsnNode> following) {
        for (AbstractInsnNode step : following) {
            if (step instanceof MethodInsnNode call) {
                return OTHER_RECEIVERS.stream().anyMatch(call.owner::startsWith);
            }
        }
        return false;
    }
}
