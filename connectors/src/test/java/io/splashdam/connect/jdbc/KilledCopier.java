package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.RunOptions;
import io.splashdam.streams.embedded.Embedded;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;

/** Kills a pipeline that appends the new rows of one table of MySQL to another, while the first table grows. */
final class KilledCopier {
    private static final int ROUNDS = Soak.size(20, 3);

    private KilledCopier() {}

    /** Is the program that is killed. */
    public static void main(String[] args) throws InterruptedException {
        try (Splashdam splashdam = Splashdam.open(Path.of(args[0]));
                Pipeline pipeline = pipeline(splashdam, args[1])) {
            pipeline.serve();
            pipeline.awaitTermination();
        }
    }

    private static Pipeline pipeline(Splashdam splashdam, String url) {
        return Pipeline.builder("copy")
                .topic("orders", 3)
                .source("in", "orders", JdbcSource.of(Database.at(url), "orders", "id"))
                .sink("out", "orders", JdbcSink.into(Database.at(url), "copied"))
                .set("console", "off")
                .build(Embedded.on(splashdam));
    }

    static void check(String url, Path directory) throws Exception {
        try (Connection connection = DriverManager.getConnection(url)) {
            Tables.execute(
                    connection,
                    "CREATE TABLE orders (id INT AUTO_INCREMENT PRIMARY KEY)",
                    "CREATE TABLE copied (id INT)");
            List<String> command = JavaCommand.of(KilledCopier.class);
            command.addAll(List.of(directory.toString(), url));
            for (int round = 0; round < ROUNDS; round++) {
                List<String> before = Tables.rows(connection, "SELECT COUNT(*) FROM copied");
                Process child = new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
                try {
                    await().atMost(Duration.ofMinutes(1)).until(() -> {
                        Tables.execute(connection, "INSERT INTO orders VALUES ()" + ", ()".repeat(300));
                        return !Tables.rows(connection, "SELECT COUNT(*) FROM copied")
                                .equals(before);
                    });
                } finally {
                    child.destroyForcibly().waitFor();
                }
            }
            try (Splashdam splashdam = Splashdam.open(directory);
                    Pipeline pipeline = pipeline(splashdam, url)) {
                pipeline.run(new RunOptions().closeWindows());
            }
            assertThat(Tables.rows(connection, "SELECT id FROM copied ORDER BY id"))
                    .isEqualTo(Tables.rows(connection, "SELECT id FROM orders ORDER BY id"));
        }
    }
}
