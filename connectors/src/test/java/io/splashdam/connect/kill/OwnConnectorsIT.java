package io.splashdam.connect.kill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program of the guide for your own connectors, as the page has it. */
class OwnConnectorsIT {
    private static final Path GUIDE = Path.of("../docs/guides/own-connectors.md");
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final int ORDERS = 20_000;

    @TempDir
    Path directory;

    private static String program() throws IOException {
        return Files.readString(GUIDE).split("```(java)?\n", -1)[1];
    }

    @Test
    void theSourceAndTheSinkHaveAtMostSixtyLines() throws IOException {
        String program = program();
        String connectors =
                program.substring(program.indexOf("record OrderSource"), program.indexOf("public static void main"));

        assertThat(connectors.lines().filter(line -> !line.isBlank())).hasSizeLessThanOrEqualTo(60);
    }

    @Test
    void eachRecordArrivesOnceAfterAKillInABacklog() throws Exception {
        Path source = Files.writeString(directory.resolve("CopyOrders.java"), program());
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-cp", CLASS_PATH, source.toString()))
                .isZero();
        String numbers = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n %s) ";
        execute(
                "CREATE TABLE numbers (id INTEGER PRIMARY KEY)",
                numbers.formatted("WHERE i < " + ORDERS) + "INSERT INTO numbers SELECT i FROM n",
                // The query for one order never ends, so the kill finds the source in the middle of a poll.
                "CREATE VIEW orders AS SELECT id, CASE id WHEN 10500 THEN (" + numbers.formatted("")
                        + "SELECT max(i) FROM n) ELSE id END AS item FROM numbers");

        Process killed =
                start("--set", "source.orders.commit.max.bytes=1", "--set", "sink.orders-sink.commit.max.bytes=4096");
        try {
            await().atMost(SOON).ignoreExceptions().until(() -> !killed.isAlive() || count("*") > 0);
            assertThat(killed.isAlive()).as(output()).isTrue();
        } finally {
            killed.destroyForcibly().waitFor();
        }
        execute("DROP VIEW orders", "CREATE VIEW orders AS SELECT id, id AS item FROM numbers");
        Process finished = start();
        try {
            assertThat(finished.waitFor(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
            assertThat(finished.exitValue()).as(output()).isZero();
        } finally {
            finished.destroyForcibly().waitFor();
        }

        assertThat(List.of(count("*"), count("DISTINCT item"))).containsOnly(ORDERS);
    }

    private Process start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                CLASS_PATH + File.pathSeparator + directory,
                "CopyOrders",
                "run"));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile())
                .start();
    }

    private String output() throws IOException {
        return Files.readString(directory.resolve("output"));
    }

    private void execute(String... statements) throws SQLException {
        try (Connection shop = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("shop.db"));
                Statement statement = shop.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private int count(String what) throws SQLException {
        try (Connection depot = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("depot.db"));
                Statement statement = depot.createStatement();
                ResultSet rows = statement.executeQuery("SELECT count(" + what + ") FROM items")) {
            return rows.next() ? rows.getInt(1) : 0;
        }
    }
}
