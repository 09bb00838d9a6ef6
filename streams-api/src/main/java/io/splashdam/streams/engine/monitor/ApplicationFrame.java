package io.splashdam.streams.engine.monitor;

import io.splashdam.streams.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the place in the application's own code at which a thread is. */
final class ApplicationFrame {
    // The packages are taken from classes, because the artifact that replaces Kafka Streams has other names for them.
    private static final String ENGINE = ApplicationFrame.class.getPackageName().replaceFirst("[a-z]+$", "");
    private static final String OWN = ENGINE.replaceFirst("(streams[.])?engine[.]$", "");
    private static final String API = KeyValue.class.getPackageName() + ".";

    private static final List<String> LIBRARIES = List.of(
            "java.",
            "javax.",
            "jdk.",
            "sun.",
            "scala.",
            "kotlin.",
            "org.apache.kafka.",
            "org.rocksdb.",
            OWN + "broker.",
            OWN + "state.",
            API + "embedded.",
            API + "errors.",
            API + "kstream.",
            API + "processor.",
            API + "serde.",
            API + "state.");

    private ApplicationFrame() {}

    /**
     * Returns the innermost frame with the same origin as the function that the engine has called, so that it is not
     * one of a driver or client that the function uses. Returns the top of the stack if no function has been called.
     */
    static String of(StackTraceElement[] stack) {
        List<StackTraceElement> function = new ArrayList<>();
        for (StackTraceElement frame : stack) {
            String type = frame.getClassName();
            if (isOfApplication(frame)) {
                function.add(frame);
            } else if (type.startsWith(ENGINE) && !function.isEmpty()) {
                break;
            }
        }
        Stream<StackTraceElement> candidates = function.isEmpty()
                ? Stream.of(stack)
                : function.stream().filter(frame -> origin(frame).equals(origin(function.getLast())));
        return candidates.findFirst().map(ApplicationFrame::text).orElse("an unknown place");
    }

    static boolean isOfApplication(StackTraceElement frame) {
        String type = frame.getClassName();
        return !type.startsWith(ENGINE) && LIBRARIES.stream().noneMatch(type::startsWith);
    }

    /** Returns {@link #of} in the form {@code CardClient.send(CardClient.java:58)}. */
    static String withoutPackage(StackTraceElement[] stack) {
        String frame = of(stack);
        int method = frame.lastIndexOf('.', frame.indexOf('('));
        return frame.substring(frame.lastIndexOf('.', method - 1) + 1);
    }

    /** Returns the first two parts of the package, such as {@code org.example}. */
    private static List<String> origin(StackTraceElement frame) {
        List<String> parts = List.of(frame.getClassName().split("[.]", -1));
        return parts.subList(0, Math.min(2, parts.size() - 1));
    }

    private static String text(StackTraceElement frame) {
        // The name of the class loader is left out.
        return new StackTraceElement(
                        frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber())
                .toString();
    }
}
