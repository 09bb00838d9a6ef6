package io.splashdam.app.run;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.app.Main;
import io.splashdam.broker.process.JavaCommand;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.assertj.core.api.ThrowingConsumer;

/** Does what docs/start/tutorial.md says, in a copy of {@code samples/starter}. */
public final class Tutorial {
    /** The lines of {@code reports.csv}, including its header. */
    public static final int LINES = 1_708;

    /** The tests run in {@code app} or in {@code tests/cluster}. */
    private static final Path ROOT = Path.of(Files.exists(Path.of("../samples")) ? ".." : "../..");

    static final Path STARTER = ROOT.resolve("samples/starter");
    private static final Path PAGE = ROOT.resolve("docs/start/tutorial.md");

    private final Path project;
    private final List<String> reports = new ArrayList<>(Files.readAllLines(STARTER.resolve("input/reports.csv")));
    private int writtenLines;

    public Tutorial(Path project) throws IOException, InterruptedException {
        this.project = project;
        for (Path file : files(STARTER)) {
            Path copy = project.resolve(STARTER.relativize(file).toString());
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy);
        }
        compile();
        Files.writeString(project.resolve("input/reports.csv"), "");
        shell(Files.readString(project.resolve("tables.sql")));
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
        editSums(without('+', diff), without('-', diff));
    }

    /** Replaces a text in {@code Sums.java}, and compiles the project. */
    public void editSums(String before, String after) throws IOException {
        Path file = project.resolve("src/main/java/org/example/quakes/Sums.java");
        String source = Files.readString(file);
        assertThat(source).containsOnlyOnce(before);
        Files.writeString(file, source.replace(before, after));
        compile();
    }

    /**
     * Saves the pipeline, runs a version with a wrong formula, loses the earlier input, returns, and gets more tasks.
     *
     * @param place the options that name the log
     * @param deleteReports deletes the records of the topic {@code reports} before an offset
     */
    public void undoAWrongFormulaAndRescale(String place, ThrowingConsumer<Long> deleteReports) throws Exception {
        String pipeline = " quakes.properties " + place;
        String run = "run" + pipeline;
        Path file = project.resolve("src/main/java/org/example/quakes/Sums.java");
        String right = Files.readString(file);
        writeReportsUpTo(700);
        awaitExit(startAny(run), 0);
        awaitExit(startAny("savepoint quakes.properties saved " + place), 0);
        Files.writeString(file, right.replace("quakes + 1", "quakes + 7"));
        compile();
        writeReportsUpTo(1_300);
        awaitExit(startAny(run), 0);
        assertThatThrownBy(() -> expectSums(Duration.ofHours(24))).isInstanceOf(AssertionError.class);
        deleteReports.accept(699L);
        Files.writeString(file, right);
        compile();
        assertThat(awaitExit(startAny("rollback quakes.properties saved " + place + " --execute"), 0))
                .contains("correct output", "sink periods");
        assertThat(awaitExit(startAny("rescale" + pipeline + " --tasks 12 --execute"), 0))
                .contains("from 4 to 12");
        writeReportsUpTo(LINES);
        awaitExit(startAny(run), 0);
        expectSums(Duration.ofHours(24));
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
        return startAny(command);
    }

    /** Starts a command that need not be on the page. */
    public Process startAny(String command) throws IOException {
        List<String> words = JavaCommand.of(Main.class);
        words.addAll(withFreePorts(command));
        return launch(words);
    }

    /** Starts a program of the starter with a command line that is on the page. Its port is replaced with a free one. */
    Process startProgram(String command) throws IOException {
        assertThat(String.join("", blocks("console"))).contains("/lib/*\" " + command + "\n");
        List<String> words = JavaCommand.withClassPath("target/classes" + File.pathSeparator + JavaCommand.CLASS_PATH);
        words.addAll(withFreePorts(command));
        return launch(words);
    }

    private static List<String> withFreePorts(String command) {
        return List.of(command.replaceAll(" \\d{4}\\b", " 0").split(" "));
    }

    private Process launch(List<String> words) throws IOException {
        return new ProcessBuilder(words)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(project.resolve("output").toFile())
                .start();
    }

    /** Runs a command that is on the page, and returns its output. */
    String run(String command, int exitCode) throws IOException, InterruptedException {
        return awaitExit(start(command), exitCode);
    }

    /** Returns the warnings of a log, except for those about the speed of the machine. */
    public static List<String> warnings(String log) {
        return log.lines()
                .filter(line -> line.matches(".*\\b(WARN|ERROR) .*"))
                .filter(line -> !line.matches(".*((request|force)\\.slow|the start still waits).*"))
                .toList();
    }

    /** Waits for a command, and returns its output. */
    String awaitExit(Process process, int exitCode) throws IOException, InterruptedException {
        try {
            assertThat(process.waitFor(90, TimeUnit.SECONDS)).as(output()).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as(output()).isEqualTo(exitCode);
        return output();
    }

    /** Returns what the last command has printed so far. */
    public String output() throws IOException {
        return Files.readString(project.resolve("output"));
    }

    int writtenLines() {
        return writtenLines;
    }

    /** Appends the next lines of the starter's reports to the input file, which is empty at first. */
    public void writeReportsUpTo(int line) throws IOException {
        Files.write(project.resolve("input/reports.csv"), reports.subList(writtenLines, line), APPEND);
        writtenLines = line;
    }

    /** Appends the starter's reports of some networks again, with later times. All lines must have been written. */
    void repeatReports(Duration later, Predicate<String> isActive) throws IOException {
        for (String line : List.copyOf(reports.subList(1, LINES))) {
            String[] fields = line.split(",", -1);
            fields[1] = Instant.parse(fields[1]).plus(later).toString();
            if (isActive.test(fields[3])) {
                reports.add(String.join(",", fields));
            }
        }
        writeReportsUpTo(reports.size());
    }

    /** Compares the tables with a calculation from the lines that have been written. */
    public void expectSums(Duration window) throws SQLException {
        Map<String, DoubleSummaryStatistics> periods = new HashMap<>();
        Map<String, Integer> totals = new HashMap<>();
        for (String line : reports.subList(1, writtenLines)) {
            String[] fields = line.split(",", -1);
            if (fields[4].equals("earthquake")) {
                long time = Instant.parse(fields[1]).getEpochSecond();
                periods.computeIfAbsent(
                                fields[3] + " " + (time - time % window.toSeconds()),
                                key -> new DoubleSummaryStatistics())
                        .accept(Double.parseDouble(fields[2]));
                totals.merge(fields[3], 1, Integer::sum);
            }
        }
        assertThat(sql("SELECT SUM(quakes) FROM periods"))
                .containsExactly(Integer.toString(
                        totals.values().stream().mapToInt(Integer::intValue).sum()));
        assertThat(sql("SELECT CONCAT_WS(' ', network, UNIXEPOCH(starts), quakes,"
                        + " CAST(ROUND(strongest * 100) AS INT)) FROM periods"))
                .containsExactlyInAnyOrderElementsOf(periods.entrySet().stream()
                        .map(period -> period.getKey() + " " + period.getValue().getCount() + " "
                                + Math.round(period.getValue().getMax() * 100))
                        .toList());
        assertThat(sql("SELECT network || '=' || quakes FROM totals WHERE name <> ''"))
                .containsExactlyInAnyOrderElementsOf(
                        totals.entrySet().stream().map(Object::toString).toList());
    }

    /** Runs the page's shell function {@code sql}, and returns its output. */
    String shell(String sql) throws IOException, InterruptedException {
        return awaitExit(launch(JavaCommand.of("Sql.java", "quakes.db", sql)), 0);
    }

    /** Runs a query, and returns the first column of its result. */
    private List<String> sql(String text) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + project.resolve("quakes.db"));
                Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery(text)) {
            while (found.next()) {
                rows.add(found.getString(1));
            }
        }
        return rows;
    }
}
