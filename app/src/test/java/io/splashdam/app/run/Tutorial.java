package io.splashdam.app.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.Main;
import io.splashdam.broker.process.JavaCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Does what docs/tutorial.md says, in a copy of {@code samples/starter}. */
final class Tutorial {
    static final Path STARTER = Path.of("../samples/starter");
    private static final Path PAGE = Path.of("../docs/tutorial.md");

    private final Path project;

    Tutorial(Path project) throws IOException {
        this.project = project;
        for (Path file : files(STARTER)) {
            Path copy = project.resolve(STARTER.relativize(file).toString());
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
        compile();
    }

    static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile)
                    .filter(file -> !directory.relativize(file).startsWith("target"))
                    .toList();
        }
    }

    /** Returns the fenced blocks of the page whose language matches a pattern. */
    static List<String> blocks(String languages) throws IOException {
        return Pattern.compile("(?ms)^```(?:" + languages + ")\n(.*?)^```")
                .matcher(Files.readString(PAGE))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** Applies one of the page's diffs to {@code Sums.java}, and compiles the project. */
    void applyDiff(int index) throws IOException {
        String diff = blocks("diff").get(index);
        Path file = project.resolve("src/main/java/org/example/quakes/Sums.java");
        String source = Files.readString(file);
        assertThat(source).containsOnlyOnce(without('+', diff));
        Files.writeString(file, source.replace(without('+', diff), without('-', diff)));
        compile();
    }

    private static String without(char sign, String diff) {
        return diff.lines()
                .filter(line -> line.charAt(0) != sign)
                .map(line -> line.substring(1))
                .collect(Collectors.joining("\n"));
    }

    private void compile() throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "-proc:none",
                "-cp",
                JavaCommand.CLASS_PATH,
                "-d",
                project.resolve("target/classes").toString()));
        files(project.resolve("src/main/java")).forEach(file -> arguments.add(file.toString()));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int code = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(code).as(errors::toString).isZero();
    }

    /** Starts a command that is on the page. Its ports are replaced with free ones. */
    Process start(String command) throws IOException {
        assertThat(String.join("", blocks("console"))).contains("$ splashdam " + command + "\n");
        List<String> words = JavaCommand.of(Main.class);
        words.addAll(List.of(command.replaceAll(" \\d{4}\\b", " 0").split(" ")));
        return new ProcessBuilder(words)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(project.resolve("output").toFile())
                .start();
    }

    /** Runs a command that is on the page, and returns its output. */
    String run(String command, int exitCode) throws IOException, InterruptedException {
        Process process = start(command);
        try {
            assertThat(process.waitFor(90, TimeUnit.SECONDS)).as(output()).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as(output()).isEqualTo(exitCode);
        return output();
    }

    /** Returns what the last command has printed so far. */
    String output() throws IOException {
        return Files.readString(project.resolve("output"));
    }
}
