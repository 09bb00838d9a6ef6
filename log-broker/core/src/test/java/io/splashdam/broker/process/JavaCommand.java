package io.splashdam.broker.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Assembles the command lines of small JVMs that start quickly. */
public final class JavaCommand {
    /** The class path of the running tests. */
    public static final String CLASS_PATH = System.getProperty("java.class.path");

    private JavaCommand() {}

    /** Returns a command with the class path of the running tests. */
    public static List<String> of(Object... words) {
        return withClassPath(CLASS_PATH, words);
    }

    /**
     * Returns a list that may be extended.
     *
     * @param words options of the JVM, which override the defaults; the main class or its name; its arguments
     */
    public static List<String> withClassPath(String classPath, Object... words) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classPath));
        Stream.of(words)
                .map(word -> word instanceof Class<?> main ? main.getName() : word.toString())
                .forEach(command::add);
        return command;
    }
}
