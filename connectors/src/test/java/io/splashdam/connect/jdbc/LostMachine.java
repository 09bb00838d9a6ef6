package io.splashdam.connect.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Stops a process with SIGSTOP while its sink has written a part of a batch, and lets a successor write the same rows. */
final class LostMachine {
    /** The long tests use the default. */
    private static final int TIMEOUT_MS = Soak.size(60_000, 8_000);

    private LostMachine() {}

    /** Is the program that is stopped. */
    public static void main(String[] args) throws IOException {
        write(Database.at(args[0]), "old");
    }

    private static void write(Database database, String name) throws IOException {
        String row = "{\"id\":%d,\"name\":\"" + name + "\"}";
        assertThat(Delivery.deliver(JdbcSink.into(database, "lost"), row.formatted(1), row.formatted(2)))
                .isEmpty();
    }

    /** @param waiting a query that has a row while an insert waits for a lock */
    static void check(String url, String waiting) throws Exception {
        try (Connection connection = DriverManager.getConnection(url);
                Connection obstacle = DriverManager.getConnection(url)) {
            Tables.execute(connection, "CREATE TABLE lost (id INT PRIMARY KEY, name VARCHAR(9))");
            obstacle.setAutoCommit(false);
            Tables.execute(obstacle, "INSERT INTO lost VALUES (2, 'obstacle')");
            List<String> command = JavaCommand.of(LostMachine.class);
            command.add(url);
            Process child = new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                await().atMost(Duration.ofMinutes(1))
                        .failFast(() -> expectAlive(child))
                        .until(() -> !Tables.rows(connection, waiting).isEmpty());
                assertThat(new ProcessBuilder("sh", "-c", "kill -STOP " + child.pid())
                                .start()
                                .waitFor())
                        .isZero();
                obstacle.rollback();

                write(new Database(url, Map.of(), TIMEOUT_MS), "new");

                assertThat(Tables.rows(connection, "SELECT * FROM lost ORDER BY id"))
                        .containsExactly("1 new", "2 new");
            } finally {
                child.destroyForcibly().waitFor();
            }
        }
    }

    private static void expectAlive(Process child) throws IOException {
        if (!child.isAlive()) {
            throw new AssertionError(new String(child.getErrorStream().readAllBytes(), UTF_8));
        }
    }
}
