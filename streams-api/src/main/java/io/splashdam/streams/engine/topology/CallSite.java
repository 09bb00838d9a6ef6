package io.splashdam.streams.engine.topology;

import io.splashdam.streams.TopologyDescription;
import java.lang.StackWalker.StackFrame;
import java.util.Iterator;
import java.util.regex.Pattern;

/**
 * Identifies the call with which the application has added a node or a store.
 *
 * @param method the method of the API, for example {@code count} or {@code addProcessor}
 * @param place the caller's file and line, or its class if it was compiled without them
 * @param number tells apart the calls of one topology, also on one line or in a loop; later calls have greater numbers
 */
public record CallSite(String method, String place, int number) {
    // The packages are taken from classes, because the artifact that replaces Kafka Streams has other names for them.
    private static final String API = TopologyDescription.class.getPackageName() + ".";
    private static final String TOPOLOGY = CallSite.class.getPackageName() + ".";
    private static final String DSL = TOPOLOGY.substring(0, TOPOLOGY.lastIndexOf("topology")) + "dsl.";
    private static final Pattern GENERATED = Pattern.compile("\\d{10}");

    /** Returns the innermost call of the API on the current thread's stack. */
    static CallSite current(int number) {
        return StackWalker.getInstance().walk(frames -> find(frames.iterator(), number));
    }

    private static CallSite find(Iterator<StackFrame> frames, int number) {
        String method = "";
        while (frames.hasNext()) {
            StackFrame frame = frames.next();
            String type = frame.getClassName();
            if (buildsTopologies(type)) {
                method = frame.getMethodName();
            } else if (!type.startsWith("java.")) {
                boolean hasLine = frame.getFileName() != null && frame.getLineNumber() > 0;
                return new CallSite(method, hasLine ? frame.getFileName() + ":" + frame.getLineNumber() : type, number);
            }
        }
        return new CallSite(method, "unknown source", number);
    }

    static boolean buildsTopologies(String type) {
        return type.startsWith(TOPOLOGY)
                || type.startsWith(DSL)
                || type.startsWith(API + "kstream.")
                || type.startsWith(API + "scala.")
                || type.equals(API + "StreamsBuilder")
                || type.equals(API + "Topology");
    }

    /** Returns true if the DSL has generated a name, such as {@code KSTREAM-SINK-0000000004}. Messages omit such names. */
    public static boolean isGenerated(String name) {
        return GENERATED.matcher(name).find();
    }

    /** Returns a text such as {@code count (Pages.java:30)}. */
    @Override
    public String toString() {
        return method + " (" + place + ")";
    }
}
