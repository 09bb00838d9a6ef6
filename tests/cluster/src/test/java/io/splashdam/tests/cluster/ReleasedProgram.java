package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Runs a program that a release has run before, in the directory that it has left. {@code write-released-pipelines} writes these. */
record ReleasedProgram(Path directory, String name) {
    /** The calls of 2a6d90b67, and the present ones as the changelog lists them. The first entry that matches applies. */
    private static final List<Map.Entry<String, String>> RENAMED = List.of(
            Map.entry("DirectoryWatch.of(Path.of(\"inbox\"))", "DataFiles.feed(\"inbox\").movingTo(\"inbox/done\")"),
            Map.entry("DataFiles.of(\"visits.csv\")", "DataFiles.feed(\"visits.csv\")"),
            Map.entry("DataFiles.of(", "DataFiles.mirror("),
            Map.entry("FileTail.of(", "LogFiles.of("),
            Map.entry(".replacing(", ".upserting("));

    /** Unpacks an archive, and compiles its program. Only a program of 2a6d90b67 is edited. */
    static ReleasedProgram unpack(Path archive, Path directory, String name) throws IOException {
        ReleasedArchives.unpack(archive, directory);
        var program = new ReleasedProgram(directory, name);
        if (archive.getParent().endsWith("2a6d90b67")) {
            for (Map.Entry<String, String> call : RENAMED) {
                program.edit(name + ".java", call.getKey(), call.getValue());
            }
        }
        String source = directory.resolve(name + ".java").toString();
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", JavaCommand.CLASS_PATH, source);
        assertThat(exitCode).as("the exit code of the compiler").isZero();
        return program;
    }

    /** Expects a command to succeed, and returns its output and its log. */
    String run(String... arguments) throws Exception {
        return run(0, arguments);
    }

    String run(int expectedExitCode, String... arguments) throws Exception {
        Process process = start(List.of(), arguments);
        process.waitFor(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
        int exitCode = process.destroyForcibly().waitFor();
        String output = Files.readString(directory.resolve("run.log"));
        assertThat(exitCode).as(output).isEqualTo(expectedExitCode);
        return output;
    }

    Process start(List<String> javaOptions, String... arguments) throws IOException {
        List<String> command = Product.java("256m", JavaCommand.CLASS_PATH + File.pathSeparator + directory);
        command.addAll(javaOptions);
        command.addAll(List.of("-Dlogback.configurationFile=logback-application.xml", name));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--set", "broker.journal.bytes=4194304"));
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("run.log").toFile())
                .start();
    }

    void append(String file, String... lines) throws IOException {
        Files.write(directory.resolve(file), List.of(lines), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    void edit(String file, String before, String after) throws IOException {
        Path path = directory.resolve(file);
        Files.writeString(path, Files.readString(path).replace(before, after));
    }

    void update(String database, String sql) throws SQLException {
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve(database));
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Returns the first column of the rows of a query. */
    List<String> query(String database, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve(database));
                var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    /** Returns the lines that the file sink has written. */
    List<String> lines() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory.resolve("out"))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".txt")).toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines;
    }
}
