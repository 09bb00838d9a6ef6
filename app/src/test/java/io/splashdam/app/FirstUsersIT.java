package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.controller.NewUsers;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.ReadOnlyMounts;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts brokers whose directory {@code security} is mounted read-only, or is copied before each start. */
@Timeout(180)
class FirstUsersIT {
    @TempDir
    Path directory;

    private Path data;
    private String firstUsers;
    private String asFirstAdmin;

    @BeforeEach
    void secure() throws IOException {
        data = directory.resolve("data");
        succeeded(CommandRun.of("secure", "--data", data.toString()));
        firstUsers = Files.readString(data.resolve(NewUsers.FILE));
        asFirstAdmin = " --command-config "
                + Files.copy(data.resolve("security/client.properties"), directory.resolve("first"));
    }

    @Test
    void brokerStartsWithAReadOnlyDirectory() throws Exception {
        ReadOnlyMounts.assumeAvailable(data);
        String address = FreePorts.nextAddress();
        Path log = directory.resolve("log");
        List<String> command = JavaCommand.of(
                Main.class,
                "broker",
                "--data=" + data,
                "--listen=" + address,
                "--console=off",
                "--set=journal.bytes=8mb");

        Process broker = new ProcessBuilder(ReadOnlyMounts.around(List.of(data.resolve("security")), command))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();

        try {
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> !broker.isAlive() || Files.readString(log).contains("ready kafka="));
            assertThat(Files.readString(log)).contains("ready kafka=");
            succeeded(CommandRun.of(("users -b " + address + asFirstAdmin).split(" ")));
            assertThat(data.resolve(NewUsers.FILE)).exists();
        } finally {
            broker.destroyForcibly().waitFor();
        }
    }

    @Test
    void copiedFileOnlyAppliesItsNewLines() throws IOException {
        try (TestBroker broker = start(data)) {
            changePassword(broker);
        }
        Files.writeString(data.resolve(NewUsers.FILE), firstUsers);
        succeeded(CommandRun.withInput("new", "users", "--add", "ann", "--password-stdin", "--data", data.toString()));

        assertThat(accepts(data, "admin", "second")).isTrue();
        assertThat(accepts(data, "ann", "new")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restoredBrokerKeepsTheChangedPassword(boolean isRemote) throws IOException {
        String backup = directory.resolve("backup").toString();
        Path restored = directory.resolve("restored");
        try (TestBroker broker = start(data)) {
            String asAdmin = changePassword(broker);
            succeeded(
                    isRemote
                            ? broker.run("backup " + backup + asAdmin)
                            : CommandRun.of("backup", "--data", data.toString(), backup));
        }
        succeeded(CommandRun.of("restore", backup, "--data", restored.toString()));
        Files.move(data.resolve("security"), restored.resolve("security"));
        Files.writeString(restored.resolve(NewUsers.FILE), firstUsers);

        assertThat(accepts(restored, "admin", "second")).isTrue();
    }

    /** Returns the option for the new login. */
    private String changePassword(TestBroker broker) {
        Path saved = directory.resolve("second");
        succeeded(broker.withInput(
                "second", "users --set-password admin --password-stdin --save " + saved + asFirstAdmin));
        return " --command-config " + saved;
    }

    private static boolean accepts(Path data, String user, String password) {
        try (Splashdam splashdam = Splashdam.open(data, Map.of("journal.bytes", "8mb"))) {
            return Broker.of(splashdam)
                    .authentication()
                    .verifyPassword(InetAddress.getLoopbackAddress(), user, password)
                    .join();
        }
    }

    private static TestBroker start(Path data) {
        Splashdam splashdam = Splashdam.open(data, Map.of("journal.bytes", "8mb"));
        return new TestBroker(splashdam, splashdam.listen(0));
    }

    private static void succeeded(CommandRun run) {
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    }
}
