package io.splashdam.app.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.Main;
import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.shell.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import sun.misc.Signal;

@Timeout(60)
class BrokerCommandIT {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    Path directory;

    @Test
    void readyLineHasAddressDirectoryAndTimeAndSigtermStopsCleanly() throws Exception {
        var out = new PipedOutputStream();
        var lines = new Scanner(new PipedInputStream(out), StandardCharsets.UTF_8);
        var terminal = new Terminal(InputStream.nullInputStream(), printing(out), printing(err));
        var exitCode = CompletableFuture.supplyAsync(() ->
                Main.run(terminal, "broker", "--data", directory.resolve("new").toString(), "--listen", "127.0.0.1:0"));

        String ready = lines.nextLine();
        Signal.raise(new Signal("TERM"));

        assertThat(ready)
                .matches("ready kafka=127\\.0\\.0\\.1:\\d+ console=http://127\\.0\\.0\\.1:\\d+ data="
                        + directory.resolve("new") + " ms=\\d+");
        assertThat(exitCode.get(30, TimeUnit.SECONDS)).isZero();
    }

    @Test
    void readyLineHasAllListenersAndNoConsoleIfItIsOff() throws Exception {
        var out = new PipedOutputStream();
        var lines = new Scanner(new PipedInputStream(out), StandardCharsets.UTF_8);
        var terminal = new Terminal(InputStream.nullInputStream(), printing(out), printing(err));
        var exitCode = CompletableFuture.supplyAsync(() -> Main.run(
                terminal,
                "broker",
                "--data",
                directory.toString(),
                "--listen",
                "127.0.0.1:0",
                "--listen",
                "localhost:0",
                "--console",
                "off"));

        String ready = lines.nextLine();
        Signal.raise(new Signal("TERM"));

        assertThat(ready).matches("ready kafka=127\\.0\\.0\\.1:\\d+,localhost:\\d+ data=" + directory + " ms=\\d+");
        assertThat(exitCode.get(30, TimeUnit.SECONDS)).isZero();
    }

    @Test
    void consoleTakesAFreePortIfItsOwnIsInUse() throws Exception {
        // Either this broker or another process has the port 9644.
        try (Splashdam first = Splashdam.inMemory(Map.of("console.listener", "auto"))) {
            assertThat(startAndAskTheConsole())
                    .isNotEqualTo(Broker.of(first).console().url());
        }
    }

    private String startAndAskTheConsole() throws Exception {
        var out = new PipedOutputStream();
        var lines = new Scanner(new PipedInputStream(out), StandardCharsets.UTF_8);
        var terminal = new Terminal(InputStream.nullInputStream(), printing(out), printing(err));
        var exitCode = CompletableFuture.supplyAsync(
                () -> Main.run(terminal, "broker", "--data", directory.toString(), "--listen", "127.0.0.1:0"));

        String ready = lines.nextLine();
        String console = ready.replaceAll(".* console=(http://\\S+) .*", "$1");
        var answer = HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(URI.create(console + "/ready")).build(), BodyHandlers.ofString());
        Signal.raise(new Signal("TERM"));

        assertThat(answer.statusCode()).as(ready).isEqualTo(200);
        assertThat(exitCode.get(30, TimeUnit.SECONDS)).isZero();
        return console;
    }

    @Test
    void consolePortInUseIsAConflict() throws IOException {
        try (var holder = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String taken = "127.0.0.1:" + holder.getLocalPort();
            assertThat(run("--data", directory.toString(), "--listen", "127.0.0.1:0", "--console", taken))
                    .isEqualTo(5);
            assertThat(line()).contains("--console " + taken);
        }
        assertThat(run("--data", directory.toString(), "--console", "nonsense")).isEqualTo(2);
        assertThat(line()).contains("--console", "HOST:PORT");
    }

    @Test
    void directoryInUseIsAConflict() {
        try (var holder = Splashdam.open(directory)) {
            assertThat(holder.client()).isNotNull();
            assertThat(run("--data", directory.toString(), "--listen", "127.0.0.1:0"))
                    .isEqualTo(5);
        }
        assertThat(line()).contains(directory.toString());
    }

    @Test
    void portInUseIsAConflict() throws IOException {
        try (var holder = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(run("--data", directory.toString(), "--listen", "127.0.0.1:" + holder.getLocalPort()))
                    .isEqualTo(5);
            assertThat(line()).contains("127.0.0.1:" + holder.getLocalPort());
        }
    }

    @Test
    void fileAsDataDirectoryIsRejected() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "x");

        assertThat(run("--data", file.toString())).isEqualTo(1);
        assertThat(line()).contains(file.toString());
    }

    @Test
    void flagAsDataDirectoryIsRejected() {
        assertThat(run("--data", "--listen")).isEqualTo(2);
        assertThat(run("--data", "-Xmx1g")).isEqualTo(2);
        assertThat(Path.of("-Xmx1g")).doesNotExist();
    }

    @Test
    void invalidSettingIsAUsageErrorWithItsName() {
        assertThat(run("--set", "log.retention.hourz=1")).isEqualTo(2);
        assertThat(line()).contains("log.retention.hourz", "log.retention.hours");
        assertThat(run("--set", "num.partitions=many")).isEqualTo(2);
        assertThat(run("--set", "novalue")).isEqualTo(2);
        assertThat(run("--config", directory.resolve("absent").toString())).isEqualTo(2);
        assertThat(run("--listen", "0.0.0.0:9092")).isEqualTo(2);
        assertThat(run("--listen", "nonsense")).isEqualTo(2);
    }

    @Test
    void allInvalidSettingsAreReportedOnALineEach() {
        assertThat(run("--set", "num.partitions=many", "--set", "security.providers=Mine", "--set", "x=1"))
                .isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8).lines())
                .hasSize(4)
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("error: num.partitions=many (from --set): "),
                        line -> assertThat(line).startsWith("error: security.providers=Mine (from --set): "),
                        line -> assertThat(line).startsWith("error: x=1 (from --set): "),
                        line -> assertThat(line).contains("3 settings cannot be used"));
    }

    @Test
    void startsWithAKafkaConfigurationFile() throws Exception {
        Path data = directory.resolve("kafka-logs");
        Path file = Files.writeString(
                directory.resolve("server.properties"),
                String.join(
                        "\n",
                        "process.roles=broker,controller",
                        "node.id=1",
                        "controller.quorum.bootstrap.servers=localhost:9093",
                        "listeners=PLAINTEXT://127.0.0.1:0,CONTROLLER://:9093",
                        "advertised.listeners=PLAINTEXT://localhost:0,CONTROLLER://localhost:9093",
                        "controller.listener.names=CONTROLLER",
                        "num.io.threads=8",
                        "log.dirs=" + data));
        var out = new PipedOutputStream();
        var lines = new Scanner(new PipedInputStream(out), StandardCharsets.UTF_8);
        var terminal = new Terminal(InputStream.nullInputStream(), printing(out), printing(err));
        var exitCode = CompletableFuture.supplyAsync(() -> Main.run(terminal, "broker", "--config", file.toString()));

        String ready = lines.nextLine();
        Signal.raise(new Signal("TERM"));

        assertThat(ready).contains(" data=" + data + " ");
        assertThat(exitCode.get(30, TimeUnit.SECONDS)).isZero();
        assertThat(err.toString(StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("warning: ")))
                .containsExactly(
                        "warning: these Kafka settings have no effect: controller.quorum.bootstrap.servers, num.io.threads",
                        "warning: CONTROLLER://:9093 is not opened: this broker is its own controller");
    }

    @Test
    void kafkaDataDirectoryIsRejected() throws IOException {
        Files.writeString(directory.resolve("meta.properties"), "version=1");
        assertThat(run("--set", "log.dirs=" + directory, "--listen", "127.0.0.1:0"))
                .isEqualTo(1);
        assertThat(line()).contains("--data " + directory, "holds data of Apache Kafka", "choose another directory");
    }

    @Test
    void invalidClusterFlagsAreRejected() {
        assertThat(run("--quorum", "1@a:1,2@c:1", "--join", "b:1")).isEqualTo(2);
        assertThat(line()).contains("cannot be combined");
        assertThat(run("--quorum", "2@a:1,3@b:1")).isEqualTo(2);
        assertThat(line()).contains("--quorum", "node.id=1 is not listed");
        assertThat(run("--join", "b")).isEqualTo(2);
        assertThat(line()).contains("--join", "expected HOST:PORT");
        assertThat(run("--join", "")).isEqualTo(2);
    }

    private int run(String... args) {
        err.reset();
        var terminal =
                new Terminal(InputStream.nullInputStream(), printing(new ByteArrayOutputStream()), printing(err));
        String[] words = new String[args.length + 1];
        words[0] = "broker";
        System.arraycopy(args, 0, words, 1, args.length);
        return Main.run(terminal, words);
    }

    private String line() {
        assertThat(err.toString(StandardCharsets.UTF_8).lines()).hasSize(1);
        return err.toString(StandardCharsets.UTF_8);
    }

    private static PrintStream printing(java.io.OutputStream out) {
        return new PrintStream(out, true, StandardCharsets.UTF_8);
    }
}
