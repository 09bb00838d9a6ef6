package io.splashdam.tests.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.app.Main;
import io.splashdam.shell.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/** Runs the commands of the installation in one directory, and ends their processes when it is closed. */
final class Machine implements AutoCloseable {
    static final Path INSTALLATION =
            Path.of(System.getProperty("installation")).toAbsolutePath().normalize();
    private static final Duration TIMEOUT = Duration.ofSeconds(120);

    final Path directory;
    final Map<String, String> environment = new HashMap<>(Map.of(
            "JAVA_HOME",
            System.getProperty("java.home"),
            "SPLASHDAM_NO_BUILD",
            "1",
            "SPLASHDAM_JAVA_OPTS",
            "-XX:TieredStopAtLevel=1"));
    private final List<Running> started = new ArrayList<>();

    Machine(Path directory) {
        this.directory = directory;
    }

    /** A process, whose standard output and error are in one file. */
    record Running(Process process, Path log) {
        String output() throws IOException {
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        }

        /** Waits for a field of the lines {@code ready} and {@code running}. */
        String field(String name) throws IOException {
            Pattern field = Pattern.compile("(?m)^(?:ready|running)\\b.* " + name + "=(\\S+)\\s");
            eventually(() -> assertThat(
                            !process.isAlive() || field.matcher(output()).find())
                    .as(output())
                    .isTrue());
            assertThat(output()).containsPattern(field);
            return field.matcher(output()).results().findFirst().orElseThrow().group(1);
        }

        String awaitExit(int code) throws IOException, InterruptedException {
            assertThat(process.waitFor(TIMEOUT.toSeconds() * 3, TimeUnit.SECONDS))
                    .as(output())
                    .isTrue();
            assertThat(process.exitValue()).as(output()).isEqualTo(code);
            return output();
        }

        String stop() throws IOException, InterruptedException {
            process.destroy();
            return awaitExit(0);
        }

        void kill() {
            process.destroyForcibly().onExit().join();
        }
    }

    /** Starts {@code bin/splashdam} with arguments that are separated by spaces. */
    Running start(String arguments) throws IOException {
        return start(Stream.concat(
                        Stream.of(INSTALLATION.resolve("bin/splashdam").toString()), Stream.of(arguments.split(" +")))
                .toList());
    }

    Running start(List<String> command) throws IOException {
        Path log = directory.resolve("output-" + started.size());
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        started.add(new Running(builder.start(), log));
        return started.getLast();
    }

    /** Runs a command in the test's own process, which is quicker. Its paths must be absolute. Returns all output. */
    static String command(int exitCode, String arguments) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int actual = Main.run(new Terminal(InputStream.nullInputStream(), out, out), arguments.split(" +"));
        String output = bytes.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(output).isEqualTo(exitCode);
        return output;
    }

    Path write(String name, String... lines) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.write(directory.resolve(name), List.of(lines));
    }

    List<String> lines(String name) throws IOException {
        return Files.exists(directory.resolve(name)) ? Files.readAllLines(directory.resolve(name)) : List.of();
    }

    static void eventually(ThrowingRunnable assertion) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .atMost(TIMEOUT)
                .untilAsserted(assertion);
    }

    @Override
    public void close() {
        started.forEach(Running::kill);
    }
}
