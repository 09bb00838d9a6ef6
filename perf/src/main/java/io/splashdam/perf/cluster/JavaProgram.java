package io.splashdam.perf.cluster;

import io.splashdam.perf.measure.Footprint;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the command that runs a topology of this module in its own process, with the collector of {@code run}. */
public final class JavaProgram {
    private JavaProgram() {}

    /** Returns the beginning of a command that starts the Java of this process. The list may be extended. */
    public static List<String> java(String... options) {
        List<String> command = new ArrayList<>(List.of(options));
        command.add(0, Path.of(System.getProperty("java.home"), "bin", "java").toString());
        return command;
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
        String given = System.getenv().getOrDefault("SPLASHDAM_JAVA_OPTS", "");
        if (!given.isBlank()) {
            command.addAll(List.of(given.strip().split("\\s+", -1)));
        }
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    }
}
