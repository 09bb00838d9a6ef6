package io.splashdam.tests.kafka.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.server.SecuredBroker;
import io.splashdam.server.SecuredRoundTrip;
import java.io.File;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs real clients over TLS with each mechanism. SSL stands for a client certificate. */
@Tag("soak")
@Timeout(300)
@ParameterizedClass
@ValueSource(strings = {"SSL", "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"})
class SecuredClientsIT {
    private final String mechanism;
    private SecuredBroker secured;

    SecuredClientsIT(String mechanism) {
        this.mechanism = mechanism;
    }

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        secured = new SecuredBroker(directory)
                .start(
                        mechanism.equals("SSL") ? "SSL" : "SASL_SSL",
                        "ssl.client.auth=required",
                        "super.users=User:alice",
                        "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "ssl.principal.mapping.rules=RULE:^CN=(.*),OU=People$/$1/L");
        secured.broker().client().createTopic("lines", 1, Map.of());
    }

    @AfterEach
    void close() {
        secured.close();
    }

    /** Each version needs a JVM of its own, because Kafka's clients register security providers. TlsIT runs the newest. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void olderJavaClient(int major) throws Exception {
        Assumptions.assumeFalse(
                major == 2 && !mechanism.equals("SSL"),
                "SASL in version 2 calls Subject.getSubject, which fails since Java 23");
        List<String> command = KafkaTool.java();
        command.addAll(List.of(
                "-cp",
                "target/clients/kafka-clients-" + major + ".jar" + File.pathSeparator
                        + System.getProperty("java.class.path"),
                SecuredRoundTrip.class.getName(),
                properties(Map.of()).toString()));
        assertThat(ForeignProgram.run("", command).succeeded().out()).contains("passed with " + major + ".");
    }

    @Test
    void kcat() throws Exception {
        Assumptions.assumeFalse(
                mechanism.equals("OAUTHBEARER"), "kcat cannot be given a token; confluent_kafka covers librdkafka");
        ForeignProgram.require("kcat", "kcat", "-V");
        List<String> settings = new ArrayList<>(
                List.of("bootstrap.servers=" + secured.bootstrap(), "ssl.ca.location=" + secured.file("ca.pem")));
        settings.addAll(
                mechanism.equals("SSL")
                        ? List.of(
                                "security.protocol=SSL",
                                "ssl.key.location=" + secured.file("alice.pem"),
                                "ssl.certificate.location=" + secured.file("alice.pem"))
                        : List.of(
                                "security.protocol=SASL_SSL",
                                "sasl.mechanism=" + mechanism,
                                "sasl.username=alice",
                                "sasl.password=" + SecuredBroker.PASSWORD));
        Path file = Files.write(secured.file("kcat.conf"), settings);
        String lines = "a\n" + "b".repeat(900_000) + "\n";

        ForeignProgram.run(lines, ForeignProgram.command("kcat", "-F", file, "-P", "-t", "lines"))
                .succeeded();
        assertThat(ForeignProgram.run("", ForeignProgram.command("kcat", "-F", file, "-C", "-t", "lines", "-c", 2))
                        .succeeded()
                        .out())
                .isEqualTo(lines);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka", "confluent_kafka"})
    void python(String module) throws Exception {
        runScript(PythonKafkaIT.pythonWith(module), "secured_" + module + ".py");
    }

    @Test
    void kafkaJs() throws Exception {
        ForeignProgram.require("Node with kafkajs", "node", "-e", "require('kafkajs')");
        runScript("node", "secured_kafkajs.js");
    }

    @Test
    void kafkaTools() throws Exception {
        String connection =
                " --bootstrap-server " + secured.bootstrap() + " --command-config " + properties(Map.of()) + "\n";
        assertThat(KafkaTool.batch("org.apache.kafka.tools.TopicCommand --create --topic made" + connection
                                + "org.apache.kafka.tools.GetOffsetShell --topic made" + connection)
                        .succeeded()
                        .out())
                .contains("made:0:0");
    }

    @Test
    void kafkaStreams() throws Exception {
        var output = new TopicPartition("streams-wordcount-output", 0);
        secured.broker().client().createTopic(output.topic(), 1, Map.of());
        try (var producer =
                new KafkaProducer<>(secured.client(mechanism), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("streams-plaintext-input", "word word word"))
                    .get();
        }
        // The program's class path lacks the test's token handler, so it reads the token from a file.
        String token = Files.writeString(secured.file("token"), secured.token())
                .toUri()
                .toString();
        Map<String, String> own = new HashMap<>(
                Map.of("state.dir", secured.file("state").toString(), "processing.guarantee", "exactly_once_v2"));
        if (mechanism.equals("OAUTHBEARER")) {
            own.put("sasl.login.callback.handler.class", OAuthBearerLoginCallbackHandler.class.getName());
            own.put("sasl.oauthbearer.token.endpoint.url", token);
        }
        try (var streams = ForeignService.start(
                        "streams",
                        secured.file("streams.log"),
                        "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + token,
                        "org.apache.kafka.streams.examples.wordcount.WordCountDemo",
                        properties(own));
                var counts = new KafkaConsumer<>(
                        secured.client(mechanism), new StringDeserializer(), new LongDeserializer())) {
            counts.assign(List.of(output));
            counts.seek(output, 0);
            while (counts.poll(Duration.ofMillis(200)).records(output).stream()
                    .noneMatch(count -> count.value() == 3)) {
                assertThat(streams.isAlive()).as(streams.output()).isTrue();
            }
        }
    }

    private void runScript(String interpreter, String script) throws Exception {
        String secret = mechanism.equals("OAUTHBEARER")
                ? secured.token()
                : mechanism.equals("SSL") ? secured.file("alice.pem").toString() : SecuredBroker.PASSWORD;
        var outcome = ForeignProgram.run(
                "",
                ForeignProgram.command(
                        interpreter,
                        ForeignProgram.script(script),
                        secured.bootstrap(),
                        secured.file("ca.pem"),
                        mechanism,
                        secret));
        assertThat(outcome.succeeded().lines()).last().isEqualTo("all as expected");
    }

    private Path properties(Map<String, String> own) throws Exception {
        var properties = new Properties();
        properties.putAll(secured.client(mechanism));
        properties.putAll(own);
        try (OutputStream out = Files.newOutputStream(secured.file("client.properties"))) {
            properties.store(out, null);
        }
        return secured.file("client.properties");
    }
}
