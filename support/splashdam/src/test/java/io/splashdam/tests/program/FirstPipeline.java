package io.splashdam.tests.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/** Copies the program and the files of first-pipeline.md to a directory, and runs the program there in processes. */
final class FirstPipeline implements AutoCloseable {
    static final Path PAGE = Path.of("../../docs/start/first-pipeline.md");

    private final Path directory;
    private final String classPath;
    private final List<Process> processes = new ArrayList<>();

    record Run(int exitCode, String out, String err) {}

    FirstPipeline(Path directory) throws IOException {
        this.directory = directory;
        this.classPath = directory + File.pathSeparator + System.getProperty("java.class.path");
        Files.writeString(directory.resolve("shops.csv"), blocks(PAGE, "csv").get(0));
        Files.writeString(directory.resolve("orders.csv"), blocks(PAGE, "csv").get(1));
        compile(source -> source);
    }

    static List<String> blocks(Path page, String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(page))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    void compile(UnaryOperator<String> edit) throws IOException {
        Path source = Files.writeString(
                directory.resolve("Revenue.java"),
                edit.apply(blocks(PAGE, "java").get(0)));
        var javac = ToolProvider.findFirst("javac").orElseThrow();
        assertThat(javac.run(System.out, System.err, "-proc:none", "-cp", classPath, source.toString()))
                .isZero();
    }

    void appendOrder(String line) throws IOException {
        Files.writeString(directory.resolve("orders.csv"), line + "\n", StandardOpenOption.APPEND);
    }

    void correctOrders(String wrong, String right) throws IOException {
        Path file = directory.resolve("orders.csv");
        Files.writeString(file, Files.readString(file).replace(wrong, right));
    }

    Run run(String... args) throws IOException, InterruptedException {
        return finish(start(args));
    }

    Process start(String... args) throws IOException {
        List<String> command =
                new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-cp", classPath));
        command.addAll(List.of(
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED", "Revenue"));
        command.addAll(List.of(args));
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(directory.resolve("out").toFile())
                .redirectError(directory.resolve("err").toFile())
                .start();
        processes.add(process);
        return process;
    }

    Run finish(Process process) throws IOException, InterruptedException {
        return new Run(process.waitFor(), out(), err());
    }

    String err() throws IOException {
        return Files.readString(directory.resolve("err"));
    }

    String out() throws IOException {
        return Files.readString(directory.resolve("out"));
    }

    /** Returns the table as {@code sqlite3} prints it. */
    List<String> rows() throws SQLException {
        List<String> rows = new ArrayList<>();
        try (var database = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("revenue.db"));
                var found = database.createStatement().executeQuery("SELECT * FROM revenue ORDER BY 1, 2")) {
            while (found.next()) {
                rows.add(found.getString(1) + "|" + found.getString(2) + "|" + found.getString(3));
            }
        }
        return rows;
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
