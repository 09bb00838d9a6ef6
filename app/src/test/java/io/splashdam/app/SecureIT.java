package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Secures a data directory, and uses its broker with the other commands. */
@Timeout(180)
class SecureIT {
    @TempDir
    Path directory;

    private Path data;
    private String asAdmin;

    @BeforeEach
    void secure() {
        data = directory.resolve("data");
        asAdmin = " --command-config " + data.resolve("security/client.properties");
        succeeded(CommandRun.of("secure", "--data", data.toString(), "--host", "kafka.example"));
    }

    @Test
    void commandsNeedTheClientSettings() {
        try (TestBroker broker = start(data)) {

            succeeded(broker.withInput("hello\n", "produce --topic lines" + asAdmin));
            assertThat(succeeded(broker.run("consume --topic lines --from-beginning --max-messages 1" + asAdmin)))
                    .isEqualTo("hello\n");
            assertThat(broker.run("topics --list").err()).contains("requires TLS", "--command-config");
            for (String command : List.of(
                    "topics --describe",
                    "groups --list",
                    "offsets --topic lines",
                    "log-dirs",
                    "cluster",
                    "doctor --timeout-ms 30000")) {
                succeeded(broker.run(command + asAdmin));
            }
        }
    }

    @Test
    void usersAreAddedChangedAndDeleted() {
        Path alice = directory.resolve("alice.properties");
        Path renewed = directory.resolve("admin.properties");
        try (TestBroker broker = start(data)) {
            assertThat(succeeded(broker.withInput(
                            "p\"ä\\ss\n", "users --add alice --password-stdin --save " + alice + asAdmin)))
                    .isEqualTo("added alice\n");
            assertThat(broker.run("users --add alice" + asAdmin).exitCode()).isEqualTo(5);
            succeeded(broker.run("topics --list --command-config " + alice));
            assertThat(broker.run("users --command-config " + alice).err()).containsIgnoringCase("authoriz");
            succeeded(broker.run("users --delete alice" + asAdmin));
            assertThat(broker.run("topics --list --command-config " + alice).err())
                    .contains("invalid user name or password");
            succeeded(broker.run("users --set-password admin --save " + renewed + asAdmin));
        }
        try (TestBroker broker = start(data)) {
            assertThat(broker.run("users" + asAdmin).exitCode()).isEqualTo(1);
            assertThat(succeeded(broker.run("users --command-config " + renewed)))
                    .contains("admin  SCRAM-SHA-256,SCRAM-SHA-512")
                    .doesNotContain("alice");
        }
    }

    @Test
    @Tag("soak")
    void aPipelineMovesHereWithTheDocumentedAcls() throws IOException {
        Path input = Files.writeString(directory.resolve("in.csv"), "id\na\n");
        Path file = Files.write(
                directory.resolve("shop.properties"),
                List.of(
                        "source.in.type=files",
                        "source.in.mode=feed",
                        "source.in.format=csv",
                        "source.in.path=" + input,
                        "source.in.topic=orders",
                        "sink.out.type=file",
                        "sink.out.topics=orders",
                        "sink.out.directory=" + directory.resolve("out")));
        Path alice = directory.resolve("alice.properties");
        String embedded = file + " --embedded " + directory.resolve("old");
        succeeded(CommandRun.of(("run " + embedded).split(" ")));
        Files.writeString(input, "id\na\nb\n");
        succeeded(CommandRun.of(("run " + embedded).split(" ")));
        try (TestBroker broker = start(data)) {
            succeeded(broker.run("users --add alice --save " + alice + asAdmin));
            succeeded(broker.run(
                    "acls --allow alice --all --topic shop-* --group shop-* --transactional-id shop-*" + asAdmin));
            String move = "move " + embedded + " --execute --to " + broker.bootstrap();

            assertThat(CommandRun.of(move.split(" ")).err()).contains("requires TLS", "--to-config");
            String[] asAlice = (move + " --to-config " + alice).split(" ");
            assertThat(CommandRun.of(asAlice).err()).contains("topic orders").containsIgnoringCase("authoriz");
            succeeded(broker.run("acls --allow alice --all --topic orders" + asAdmin));
            succeeded(CommandRun.of(asAlice));

            Files.writeString(input, "id\na\nb\nc\n");
            succeeded(broker.run("run " + file + " --command-config " + alice));
        }
        try (Stream<Path> files = Files.list(directory.resolve("out"))) {
            List<String> lines = new ArrayList<>();
            for (Path each : files.filter(it -> it.getFileName().toString().startsWith("orders-"))
                    .toList()) {
                lines.addAll(Files.readAllLines(each));
            }
            assertThat(lines).hasSize(3).doesNotHaveDuplicates();
        }
    }

    @Test
    void lostPasswordIsReplacedAtTheNextStart() {
        succeeded(CommandRun.withInput(
                "found", "users", "--set-password", "admin", "--password-stdin", "--data", data.toString()));
        try (Splashdam splashdam = Splashdam.open(data)) {
            assertThat(Broker.of(splashdam)
                            .authentication()
                            .verifyPassword(InetAddress.getLoopbackAddress(), "admin", "found")
                            .join())
                    .isTrue();
        }
    }

    @Test
    void settingsThatAreSavedWithoutALoginTrustTheBroker() {
        Path found = directory.resolve("found.properties");

        succeeded(CommandRun.of(
                "users", "--set-password", "admin", "--data", data.toString(), "--save", found.toString()));

        try (TestBroker broker = start(data)) {
            succeeded(broker.run("users --command-config " + found));
        }
    }

    @Test
    void passwordIsNotSetInAMistypedDirectory() {
        Path mistyped = directory.resolve("date");

        CommandRun run = CommandRun.of("users", "--set-password", "admin", "--data", mistyped.toString());

        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(mistyped).doesNotExist();
    }

    @Test
    void rejectedCertificateAndMissingPermissionAreNotBlamedOnThePassword() {
        Path other = directory.resolve("other");
        Path alice = directory.resolve("alice.properties");
        succeeded(CommandRun.of("secure", "--data", other.toString()));

        try (TestBroker broker = start(data)) {
            succeeded(broker.run("users --add alice --save " + alice + asAdmin));

            assertThat(broker.run("users --command-config " + other.resolve("security/client.properties"))
                            .err())
                    .contains("certification path", "ca.pem")
                    .hasLineCount(1);
            assertThat(broker.run("users --command-config " + alice).err())
                    .contains("DESCRIBE on the cluster; ", "splashdam acls");
        }
    }

    @Test
    void wildcardAddressIsNotAHostOfACertificate() {
        Path other = directory.resolve("other");

        CommandRun run = CommandRun.of("secure", "--data", other.toString(), "--host", "0.0.0.0");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(other).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restoredBackupDoesNotStartOpen(boolean isRemote) {
        Path restored = directory.resolve("restored");
        String backup = directory.resolve("backup").toString();
        try (TestBroker broker = start(data)) {
            Path alice = directory.resolve("alice.properties");
            succeeded(broker.run("users --add alice --save " + alice + asAdmin));
            succeeded(broker.run("acls --allow alice --read --topic *" + asAdmin));
            assertThat(broker.run("backup " + backup + " --command-config " + alice)
                            .err())
                    .contains("requires ALTER");
            succeeded(
                    isRemote
                            ? broker.run("backup " + backup + asAdmin)
                            : CommandRun.of("backup", "--data", data.toString(), backup));
        }
        succeeded(CommandRun.of("restore", backup, "--data", restored.toString()));

        assertThatThrownBy(() -> Splashdam.open(restored)).hasMessageContaining("was secured");
        succeeded(CommandRun.of("secure", "--data", restored.toString()));
        try (TestBroker broker = start(restored)) {
            assertThat(succeeded(broker.run("acls --command-config " + restored.resolve("security/client.properties"))))
                    .contains("alice");
            assertThat(succeeded(
                            broker.run("users --command-config " + restored.resolve("security/client.properties"))))
                    .contains("alice");
        }
    }

    @Test
    void filesArePrivateAndOnlyReplacedOnRequest() throws Exception {
        Path second = directory.resolve("second");
        assertThat(CommandRun.of("secure", "--data", data.toString()).exitCode())
                .isEqualTo(5);
        assertThat(CommandRun.of("secure", "--data", second.toString(), "--host", "h:9092")
                        .exitCode())
                .isEqualTo(2);
        assertThat(succeeded(CommandRun.of("secure", "--data", data.toString(), "--renew", "--host", "10.0.0.1")))
                .contains("10.0.0.1, kafka.example");
        succeeded(CommandRun.of("secure", "--data", second.toString(), "--from", data.toString()));

        assertThat(second.resolve("security").toFile().list())
                .containsExactlyInAnyOrder("broker.properties", "ca.pem", "node.pem");
        for (File file : data.resolve("security").toFile().listFiles()) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file.toPath())))
                    .isEqualTo("rw-------");
        }
    }

    @Test
    @Tag("soak")
    void securedNodeGrowsIntoAClusterThatTheToolsManage() throws Exception {
        Path alice = directory.resolve("alice.properties");
        try (TestBroker single = start(data)) {
            succeeded(single.run("users --add alice --save " + alice + asAdmin));
            succeeded(single.run("acls --allow alice --producer --topic orders" + asAdmin));
            succeeded(single.withInput("before\n", "produce --topic orders --command-config " + alice));
        }
        try (TestBroker first = startVoter(1, data, "");
                TestBroker second = join(2, first);
                TestBroker third = join(3, first)) {
            succeeded(third.run("reassign --replication-factor 3" + asAdmin));
            succeeded(second.withInput("after\n", "produce --topic orders --command-config " + alice));
            succeeded(second.run("cluster" + asAdmin));
            for (String command : List.of("verify-replicas", "state-changes")) {
                succeeded(second.run(command + asAdmin));
                assertThat(second.run(command + " --command-config " + alice).exitCode())
                        .as(command)
                        .isNotZero();
            }
            assertThat(succeeded(third.run("consume --topic orders --from-beginning --max-messages 2" + asAdmin)))
                    .isEqualTo("before\nafter\n");
            succeeded(second.run("users --delete alice" + asAdmin));
            await().untilAsserted(() -> assertThat(
                            third.run("topics --list --command-config " + alice).err())
                    .contains("invalid user name"));
        }
        Files.move(data.resolve("security"), directory.resolve("lost"));
        assertThatThrownBy(() -> startVoter(1, data, "")).hasMessageContaining("was secured");
    }

    private TestBroker join(int id, TestBroker first) throws IOException {
        Path own = directory.resolve("node-" + id);
        succeeded(CommandRun.of("secure", "--data", own.toString(), "--from", data.toString()));
        return startVoter(id, own, first.bootstrap());
    }

    private static TestBroker startVoter(int id, Path data, String join) throws IOException {
        String address = FreePorts.nextAddress();
        String voter = id + "@" + FreePorts.nextAddress();
        return new TestBroker(
                Splashdam.open(
                        data,
                        Map.of(
                                "journal.bytes",
                                "8mb",
                                "node.id",
                                String.valueOf(id),
                                "listeners",
                                "PLAINTEXT://" + address,
                                "controller.quorum.voters",
                                voter,
                                "controller.quorum.bootstrap.servers",
                                join)),
                address);
    }

    private static TestBroker start(Path data) {
        Splashdam splashdam = Splashdam.open(data, Map.of("journal.bytes", "8mb"));
        return new TestBroker(splashdam, splashdam.listen(0));
    }

    private static String succeeded(CommandRun run) {
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return run.out();
    }
}
