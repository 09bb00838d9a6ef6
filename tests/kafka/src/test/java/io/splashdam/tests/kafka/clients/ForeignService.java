package io.splashdam.tests.kafka.clients;

import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * An external Java program that runs until it is stopped. Its class path is created by the Maven profile {@code soak}.
 */
final class ForeignService implements AutoCloseable {
    private final Process process;
    private final Path output;

    private ForeignService(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    /**
     * Starts the program. Skips the test if its jars do not exist.
     *
     * @param name of the directory in {@code tests/programs}
     */
    static ForeignService start(String name, Path output, String mainClass, Object... arguments) throws IOException {
        Path jars = Path.of("..", "programs", name, "target", "lib")
                .toAbsolutePath()
                .normalize();
        if (!Files.isDirectory(jars)) {
            Programs.missing("jars in " + jars + ", which -Psoak -am fetches,");
        }
        List<String> command = JavaCommand.withClassPath(jars + "/*", "-Dlog4j2.level=INFO");
        command.addAll(ForeignProgram.command(mainClass, arguments));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        return new ForeignService(process, output);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    String output() throws IOException {
        return Files.readString(output);
    }

    /** Stops the program with a signal, like Ctrl-C. */
    int stop() throws InterruptedException {
        process.destroy();
        return process.waitFor();
    }

    @Override
    public void close() throws Exception {
        process.destroyForcibly().waitFor();
    }
}
