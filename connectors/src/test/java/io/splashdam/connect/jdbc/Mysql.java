package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Runs a server of MariaDB or MySQL with its own directory and port. Its time zone is +08:00, and it accepts zero dates. */
public final class Mysql implements AutoCloseable {
    private static final Path MARIADB = Path.of("/usr/sbin/mariadbd");

    /** Debian has no MySQL. {@code .ci/install --soak} installs it here if it can. */
    private static final Path MYSQL = Path.of("../target/mysql/bin/mysqld").toAbsolutePath();

    private static Mysql shared;

    private final int port = FreePorts.next();
    private final Path directory;
    private final Process server;

    private Mysql(Path program) throws Exception {
        directory = Files.createTempDirectory("splashdam-mysql");
        if (program.equals(MYSQL)) {
            assertThat(run(program, "--initialize-insecure").waitFor()).isZero();
        }
        server = run(program, program.equals(MYSQL) ? "--mysqlx=OFF" : "--skip-grant-tables");
        await().atMost(Duration.ofMinutes(1)).ignoreExceptions().until(() -> {
            DriverManager.getConnection(url("mariadb", "")).close();
            return true;
        });
    }

    /** Returns a server of MariaDB that all test classes of this process share. It is stopped when the process ends. */
    public static synchronized Mysql sharedMariaDb() throws Exception {
        if (!Files.isExecutable(MARIADB)) {
            return Programs.missing("MariaDB server in " + MARIADB);
        }
        if (shared == null) {
            shared = new Mysql(MARIADB);
            Runtime.getRuntime().addShutdownHook(new Thread(shared::close));
        }
        return shared;
    }

    static Mysql startMysql() throws Exception {
        Assumptions.assumeTrue(Files.isExecutable(MYSQL), "no MySQL server in " + MYSQL);
        return new Mysql(MYSQL);
    }

    private Process run(Path program, String option) throws IOException {
        return new ProcessBuilder(
                        program.toString(),
                        "--no-defaults",
                        option,
                        "--datadir=" + directory,
                        "--port=" + port,
                        "--bind-address=127.0.0.1",
                        "--socket=" + directory.resolve("socket"),
                        "--character-set-server=utf8mb4",
                        "--default-time-zone=+08:00",
                        "--sql-mode=",
                        "--innodb-flush-log-at-trx-commit=0",
                        "--user=" + System.getProperty("user.name"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /** Returns the URL of a new, empty database for the driver {@code mariadb} or {@code mysql}. */
    public String newUrl(String driver) throws SQLException {
        String database = "d" + UUID.randomUUID().toString().replace("-", "");
        try (Connection connection = DriverManager.getConnection(url(driver, ""))) {
            Tables.execute(connection, "CREATE DATABASE " + database);
        }
        return url(driver, database);
    }

    private String url(String driver, String database) {
        return "jdbc:" + driver + "://127.0.0.1:" + port + "/" + database
                + "?user=root&allowPublicKeyRetrieval=true&sslMode="
                + (driver.equals("mysql") ? "DISABLED" : "disable");
    }

    @Override
    public void close() {
        server.destroyForcibly().onExit().join();
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
