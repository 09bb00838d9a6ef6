package io.splashdam.tests.program;

import static java.util.stream.Collectors.joining;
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
import java.util.stream.Stream;

/** Copies the program and the files of first-pipeline.md to a directory, and runs the program there in processes. */
final class FirstPipeline implements AutoCloseable {
    static final Path PAGE = Path.of("../../docs/start/first-pipeline.md");

    private static final String JAVA = System.getProperty("java.home") + "/bin/java";
    private static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";

    private final Path directory;
    private final String classPath;
    private final List<String> javaOptions;
    private final List<Process> processes = new ArrayList<>();

    record Run(int exitCode, String out, String err) {}

    FirstPipeline(Path directory, String... javaOptions) throws IOException {
        this.directory = directory;
        this.javaOptions = List.of(javaOptions);
        // An archive of classes requires that the class path begins with its jars.
        Stream<String> others =
                Stream.concat(Stream.of(directory.toString()), classPath().filter(entry -> !isJar(entry)));
        this.classPath =
                Stream.concat(classPath().filter(FirstPipeline::isJar), others).collect(joining(File.pathSeparator));
        Files.writeString(directory.resolve("shops.csv"), blocks(PAGE, "csv").get(0));
        Files.writeString(directory.resolve("orders.csv"), blocks(PAGE, "csv").get(1));
        compile(source -> source);
    }

    private static Stream<String> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator));
    }

    private static boolean isJar(String entry) {
        return entry.endsWith(".jar");
    }

    /** Archives the classes that a run loads, which saves each later run a third of its time. Returns the option that uses them. */
    static String archiveClasses(Path directory) throws IOException, InterruptedException {
        Path loaded = directory.resolve("classes.txt");
        try (var training = new FirstPipeline(directory, "-XX:DumpLoadedClassList=" + loaded)) {
            Run run = training.run();
            assertThat(run.exitCode()).as(run.err()).isZero();
        }
        String option = "-XX:SharedArchiveFile=" + directory.resolve("classes.jsa");
        String jars = classPath().filter(FirstPipeline::isJar).collect(joining(File.pathSeparator));
        Path log = directory.resolve("archive.log");
        Process dump = new ProcessBuilder(
                        JAVA,
                        "-cp",
                        jars,
                        NATIVE_ACCESS,
                        "-XX:+UseSerialGC",
                        "-Xshare:dump",
                        "-XX:SharedClassListFile=" + loaded,
                        option)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertThat(dump.waitFor()).as(Files.readString(log)).isZero();
        return option;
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
        List<String> command = new ArrayList<>(List.of(JAVA, "-cp", classPath));
        command.addAll(javaOptions);
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", NATIVE_ACCESS, "Revenue"));
        command.addAll(List.of(args));
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectOutput(directory.resolve("out").toFile())
                .redirectError(directory.resolve("err").toFile());
        // Tests run at the same time, and a program does not start while it has a data directory elsewhere.
        builder.environment()
                .put("XDG_STATE_HOME", directory.resolve("user-state").toString());
        Process process = builder.start();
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
