package io.splashdam.streams.engine.topology;

import io.splashdam.streams.TopologyDescription;
import java.lang.StackWalker.StackFrame;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Records which code of the application has built a topology, so that a pipeline can notice its edits
 * (docs/internals/design/recalculation.md). Owned by the thread that builds.
 */
public final class Callers {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final String API = TopologyDescription.class.getPackageName().replace('.', '/') + "/";
    private static final Pattern PART_OF_TOPOLOGY =
            Pattern.compile(API + "(StreamsBuilder|Topology|kstream/\\w*K(Grouped)?(Stream|Table));");

    private final Map<String, Caller> callers = new LinkedHashMap<>();
    private @Nullable Object definition;

    /**
     * Describes a method that has called the DSL, or has passed a builder or a stream to such a method.
     *
     * @param descriptor its types in the format of class files
     * @param lines of the calls; negative if the class was compiled without line numbers
     */
    public record Caller(Class<?> type, String method, String descriptor, Set<Integer> lines) {}

    /** Records the callers on the current thread's stack. */
    void addCurrent() {
        // That artifact has no pipelines.
        if (!Profile.isKafkaStreams()) {
            var _ = STACK.walk(frames -> add(frames.iterator()));
        }
    }

    private Callers add(Iterator<StackFrame> frames) {
        while (frames.hasNext()) {
            StackFrame frame = frames.next();
            String type = frame.getClassName();
            if (CallSite.buildsTopologies(type) || type.startsWith("java.")) {
                continue;
            }
            String descriptor = frame.getDescriptor();
            String key = type + "." + frame.getMethodName() + descriptor;
            callers.putIfAbsent(
                    key, new Caller(frame.getDeclaringClass(), frame.getMethodName(), descriptor, new TreeSet<>()));
            Objects.requireNonNull(callers.get(key)).lines().add(frame.getLineNumber());
            if (!takesPartOfTopology(descriptor)) {
                break;
            }
        }
        return this;
    }

    /** Returns true for the descriptor of a method with a parameter such as a builder or a stream. */
    public static boolean takesPartOfTopology(String descriptor) {
        return PART_OF_TOPOLOGY
                .matcher(descriptor.substring(0, descriptor.indexOf(')')))
                .find();
    }

    /** Returns the callers in the order of their first calls. */
    public List<Caller> all() {
        return List.copyOf(callers.values());
    }

    /** Records the function that was given the builder. The values that it has captured may choose among its operators. */
    public void setDefinition(Object function) {
        definition = function;
    }

    public @Nullable Object definition() {
        return definition;
    }
}
