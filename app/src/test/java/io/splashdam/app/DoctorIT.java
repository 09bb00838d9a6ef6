package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs the doctor against brokers and against other servers. */
class DoctorIT {
    @Test
    void healthyBrokerPassesAndIsNotChanged() throws Exception {
        try (var broker = TestBroker.start()) {
            broker.run("topics --create --topic mine --partitions 2");

            var run = CommandRun.of("doctor", broker.bootstrap(), "--topic", "mine");

            assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
            assertThat(run.out())
                    .contains("✓ name", "✓ connect", "✓ protocol", "✓ advertised", "✓ versions", "✓ partitions")
                    .contains("✓ topic       'mine' has 2 partitions", "✓ produce", "✓ consume", "✓ clock")
                    .doesNotContain("✗");
            assertThat(broker.run("topics --list").out())
                    .as("the probe's topic is gone")
                    .isEqualTo("mine\n");
            assertThat(broker.json("doctor --no-probe").get("ok").asBoolean()).isTrue();
            var missing = CommandRun.of("doctor", broker.bootstrap(), "--topic", "other", "--no-probe");
            assertThat(missing.exitCode()).isEqualTo(1);
            assertThat(missing.out()).contains("✗ topic", "splashdam topics --create --topic other");
        }
    }

    @Test
    void closedPortIsReported() throws Exception {
        int port = FreePorts.next();

        var run = CommandRun.of("doctor", "127.0.0.1:" + port);

        assertThat(run.exitCode()).isEqualTo(4);
        assertThat(run.out())
                .contains(
                        "✗ connect",
                        "nothing listens on this port",
                        "→ is the broker running",
                        "- not tried   advertised");
        assertThat(run.err().lines()).hasSize(1);
    }

    @Test
    void unknownHostNameIsReported() {
        var run = CommandRun.of("doctor", "kafka.invalid:9092");

        assertThat(run.exitCode()).isEqualTo(4);
        assertThat(run.out()).contains("✗ name", "kafka.invalid", "→");
    }

    @Test
    void otherProtocolsAreIdentified() throws Exception {
        assertThat(askedOf("HTTP/1.1 400 Bad Request\r\n\r\n")).contains("speaks HTTP, not Kafka's protocol");
        assertThat(askedOf("SSH-2.0-OpenSSH_9.2\r\n")).contains("answers with text: \"SSH-2.0-OpenSSH_9.2\"");
        assertThat(askedOf("\u0015\u0003\u0003\u0000\u0002\u0002\u0046"))
                .contains("speaks TLS", "security.protocol=SSL");
        assertThat(askedOf("")).contains("closes them after a request");
    }

    @Test
    void unreachableAdvertisedAddressIsReported() throws Exception {
        var settings = Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:0", "advertised.listeners", "PLAINTEXT://kafka.invalid:9092");
        try (var splashdam = Splashdam.inMemory(settings)) {
            int asked = Broker.of(splashdam).listen("127.0.0.1", 0).port();

            var run = CommandRun.of("doctor", "127.0.0.1:" + asked, "-o", "json");

            assertThat(run.exitCode()).isEqualTo(4);
            JsonNode finding = finding(run.out(), "advertised");
            assertThat(finding.get("status").asString()).isEqualTo("failed");
            assertThat(finding.get("detail").asString()).contains("kafka.invalid:9092", "cannot resolve that name");
            assertThat(finding.get("remedy").asString()).contains("PLAINTEXT://127.0.0.1:" + asked);
            assertThat(finding(run.out(), "produce").get("status").asString()).isEqualTo("skipped");
        }
    }

    private static JsonNode finding(String json, String check) throws IOException {
        for (JsonNode finding : new ObjectMapper().readTree(json).get("findings")) {
            if (finding.get("check").asString().equals(check)) {
                return finding;
            }
        }
        throw new AssertionError("no finding of " + check + " in " + json);
    }

    /** Returns the output of the doctor for a server that sends this text and closes the connection. */
    private static String askedOf(String answer) throws Exception {
        try (var listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            var done = new CountDownLatch(1);
            var thread = new Thread(() -> {
                try (Socket client = listening.accept()) {
                    client.getInputStream().readNBytes(14);
                    client.getOutputStream().write(answer.getBytes(StandardCharsets.ISO_8859_1));
                    client.shutdownOutput();
                    client.getInputStream().readAllBytes();
                } catch (IOException e) {
                    // the test has ended
                } finally {
                    done.countDown();
                }
            });
            thread.setDaemon(true);
            thread.start();
            var run = CommandRun.of("doctor", "127.0.0.1:" + listening.getLocalPort(), "--timeout-ms", "2000");
            assertThat(run.exitCode()).isEqualTo(4);
            done.await();
            return run.out();
        }
    }
}
