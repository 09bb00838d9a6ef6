package io.splashdam.app.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.Main;
import io.splashdam.broker.process.JavaCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command from the README twice, each time in a new process. */
class FlightsIT {
    @TempDir
    Path temp;

    @Test
    void eachValidFlightIsInTheTableOnce() throws Exception {
        Path samples = copySamples();
        run("1 14 Kansas City MO", "2 -11 Los Angeles CA", "6 63 Ontario CA", "7 0 Houston TX");
        Files.writeString(
                samples.resolve("flights.csv"),
                "8,2001-01-01 00:40:00,9,370,PHX,LAX\n",
                java.nio.file.StandardOpenOption.APPEND);
        run("1 14 Kansas City MO", "2 -11 Los Angeles CA", "6 63 Ontario CA", "7 0 Houston TX", "8 9 Phoenix AZ");
    }

    private Path copySamples() throws IOException {
        Path samples = Files.createDirectories(temp.resolve("samples/flights"));
        try (Stream<Path> files = Files.list(Path.of("../samples/flights"))) {
            for (Path file : files.toList()) {
                Files.copy(file, samples.resolve(file.getFileName()));
            }
        }
        return samples;
    }

    @Test
    void failedConnectorStopsTheCommandWithOneLine() throws Exception {
        copySamples();
        Process process = start("serve", "--set", "sink.table.table=none", "--set", "sink.table.auto.create=false");
        try {
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).as(output()).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(output())
                .contains("splashdam serve: table: jdbc:sqlite:data/flights.db: cannot read the table none: ");
        assertThat(process.exitValue()).as(output()).isEqualTo(1);
    }

    private void run(String... rows) throws Exception {
        Process process = start("run");
        try {
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).as(output()).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(process.exitValue()).as(output()).isZero();
        assertThat(output()).containsPattern("(?s)source.airports: \\d+ read.*sink.table: \\d+ written");
        assertThat(rows(temp.resolve("data/flights.db"))).containsExactly(rows);
    }

    private Process start(String verb, String... more) throws IOException {
        List<String> command = JavaCommand.of(
                Main.class,
                verb,
                "samples/flights/flights.properties",
                "--embedded",
                "data",
                "--set",
                "commit.interval.ms=20");
        command.addAll(List.of(more));
        return new ProcessBuilder(command)
                .directory(temp.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(temp.resolve("output").toFile()))
                .start();
    }

    private static List<String> rows(Path database) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + database);
                Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery("SELECT id, delay, city, state FROM flights ORDER BY id")) {
            while (found.next()) {
                rows.add(found.getString(1) + " " + found.getInt(2) + " " + found.getString(3) + " "
                        + found.getString(4));
            }
        }
        return rows;
    }

    private String output() throws IOException {
        return Files.readString(temp.resolve("output"), StandardCharsets.UTF_8);
    }
}
