package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A program that runs in a separate JVM. */
final class Program implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Process process;
    private final Path log;

    /**
     * Starts a program. Its temporary files, and therefore its stores, are in {@code directory}. Options of the JVM may
     * precede the main class.
     */
    Program(List<Path> classPath, Path directory, String mainClass, String... arguments) throws IOException {
        List<String> command = JavaCommand.withClassPath(
                classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                "-Djava.io.tmpdir=" + Files.createDirectories(directory),
                mainClass);
        command.addAll(List.of(arguments));
        log = directory.resolve("log");
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    String output() throws IOException {
        return Files.readString(log);
    }

    /** Sends the signal that lets shutdown hooks run, and waits for the end. */
    void stop() throws Exception {
        process.destroy();
        awaitEnd();
    }

    /** Waits until the program ends, and returns its exit code. */
    int awaitEnd() throws Exception {
        assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .as("has ended: %s", output())
                .isTrue();
        return process.exitValue();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
