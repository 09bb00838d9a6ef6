package io.splashdam.samples;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Represents a program of one page that creates its own input, processes it with a topology, and prints the result. */
public interface Sample {
    /**
     * Runs the sample.
     *
     * @param directory an empty directory for the log and the state stores
     */
    void run(Path directory, PrintStream out) throws IOException, InterruptedException;

    /** Runs the main method of a class in another Java process with the same class path. Returns its exit code. */
    static int runInNewProcess(Class<?> main, String... args) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dorg.slf4j.simpleLogger.log.io.splashdam=warn",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(args));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start()
                .waitFor();
    }
}
