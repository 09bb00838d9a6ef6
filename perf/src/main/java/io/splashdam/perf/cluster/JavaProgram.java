package io.splashdam.perf.cluster;

import io.splashdam.shell.measure.Footprint;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the command that runs a topology of this module in its own process, with the collector of {@code run}. */
public final class JavaProgram {
    private static final List<Pattern> EXCLUSIVE_OPTIONS = List.of(
            Pattern.compile("-XX:[+]Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC"),
            Pattern.compile("-Xm[sx][0-9]|-XX:(Max|Min|Initial)(HeapSize|RAM)"));

    private JavaProgram() {}

    /** Adds the options in a variable. As in the launcher, the user's collector or heap size replaces that of the command. */
    public static void addOptions(List<String> command, String variable) {
        String given = System.getenv().getOrDefault(variable, "").strip();
        String all = Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", variable)
                .map(System::getenv)
                .collect(Collectors.joining(" "));
        EXCLUSIVE_OPTIONS.stream()
                .filter(kind -> kind.matcher(all).find())
                .forEach(kind -> command.removeIf(word -> kind.matcher(word).lookingAt()));
        if (!given.isEmpty()) {
            command.addAll(List.of(given.split("\\s+", -1)));
        }
    }

    /** Returns the beginning of a command that starts the Java of this process. The list may be extended. */
    public static List<String> java(String... options) {
        List<String> command = new ArrayList<>(List.of(options));
        command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
        return command;
    }

    /** Returns the class path of this process, for a process with any working directory. */
    public static List<Path> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .toList();
    }

    /**
     * Returns the command, which shares the standard error of this process. {@code SPLASHDAM_JAVA_OPTS} takes
     * precedence over the options, as in the launcher.
     *
     * @param temporary the directory for temporary files; RocksDB leaves its library there if the process is killed
     */
    public static ProcessBuilder command(Class<?> main, Path temporary, List<String> options, String... arguments) {
        List<String> command = java(
                "--enable-native-access=ALL-UNNAMED",
                "-XX:+UseParallelGC",
                Footprint.EXACT_HEAP_OPTION,
                "-XX:+ExitOnOutOfMemoryError",
                "-Dorg.slf4j.simpleLogger.log.io.splashdam=warn",
                "-Djava.io.tmpdir=" + temporary);
        command.addAll(options);
        addOptions(command, "SPLASHDAM_JAVA_OPTS");
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    }
}
