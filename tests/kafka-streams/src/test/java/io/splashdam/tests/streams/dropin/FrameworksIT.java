package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the projects in {@code frameworks}, which Maven has built with Splashdam's {@code kafka-streams}. */
@Tag("soak")
class FrameworksIT {
    private static final Path PROJECTS = Path.of("../frameworks").toAbsolutePath();
    private static final String MAIN = "org.example.WordCount";

    @TempDir
    Path temp;

    private Splashdam splashdam;
    private Topics topics;

    @BeforeEach
    void startBroker() throws Exception {
        splashdam = Splashdam.open(temp.resolve("data"));
        topics = new Topics(splashdam.listen(0));
        topics.create(List.of("lines", "counts"));
        topics.write(List.of(new ProducerRecord<>("lines", 0, 5L, "key", "a b a")));
    }

    @AfterEach
    void stopBroker() {
        splashdam.close();
    }

    @ParameterizedTest
    @EnumSource
    void springCloudStream(Library library) throws Exception {
        String output = countWords(
                jars("cloud-stream", library),
                MAIN,
                "--spring.cloud.stream.kafka.streams.binder.brokers=" + topics.bootstrap());

        assertThat(output)
                .contains("store: 2", "host: here", "health: UP", "-StreamThread-1-consumer", "meters: true")
                .doesNotContain("unable to reason about state stores");
    }

    @Test
    void springBoot3() throws Exception {
        String output = countWords(
                jars("boot3", Library.SPLASHDAM), MAIN, "--spring.kafka.bootstrap-servers=" + topics.bootstrap());

        assertThat(output).contains("Kafka version: 3.9", "store: 2", "meters of stores: true");
    }

    @Test
    void quarkus() throws Exception {
        Path application = PROJECTS.resolve("quarkus/target/quarkus-app");
        assertThat(application.resolve("lib/main"))
                .isDirectoryContaining("glob:**/io.splashdam.kafka-streams-*")
                .isDirectoryNotContaining("glob:**/org.apache.kafka.kafka-streams-*");

        String output = countWords(
                List.of(application.resolve("quarkus-run.jar")),
                "-Dkafka.bootstrap.servers=" + topics.bootstrap(),
                "io.quarkus.bootstrap.runner.QuarkusEntryPoint");

        assertThat(output).contains("store: 2", "health: {\"status\":\"UP\"", "\"state\":\"RUNNING\"");
    }

    @ParameterizedTest
    @EnumSource
    void avroWithASchemaRegistry(Library library) throws Exception {
        try (Program registry = new Program(
                List.of(PROJECTS.resolve("avro/target/registry/*")),
                temp.resolve("registry"),
                "-Dquarkus.http.port=0",
                "io.quarkus.runner.GeneratedMain")) {
            String url = address(registry) + "/apis/registry/v2";

            countWords(jars("avro", library), MAIN, topics.bootstrap(), url);

            try (InputStream in = URI.create(url + "/search/artifacts").toURL().openStream()) {
                assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                        .as("the schemas are registered for the topics")
                        .contains("\"avro-words-repartition-value\"", "\"avro-counts-changelog-value\"");
            }
        }
    }

    private static String address(Program registry) throws IOException {
        Pattern listening = Pattern.compile("Listening on: http://[^:]+:(\\d+)");
        await().atMost(Duration.ofMinutes(3))
                .until(() -> !registry.isAlive()
                        || listening.matcher(registry.output()).find());
        Matcher port = listening.matcher(registry.output());
        assertThat(port.find()).as(registry.output()).isTrue();
        return "http://127.0.0.1:" + port.group(1);
    }

    private static List<Path> jars(String project, Library library) {
        Path target = PROJECTS.resolve(project).resolve("target");
        assertThat(target.resolve("lib")).isDirectoryNotContaining("glob:**/kafka-streams-4*");
        // Apache's jar hides ours if it comes first.
        return List.of(library.jars().get(0), target.resolve("application.jar"), target.resolve("lib/*"));
    }

    private String countWords(List<Path> classPath, String main, String... arguments) throws Exception {
        try (Program program = new Program(classPath, temp.resolve("program"), main, arguments)) {
            assertThat(program.awaitEnd()).as(program.output()).isZero();
            assertThat(topics.read("counts", 3, program))
                    // In Kafka Streams, the serdes of the DSL's stores can add headers to the current record.
                    .map(line -> line.replaceAll(" apicurio\\S+", ""))
                    .containsExactly("a 1 5", "b 1 5", "a 2 5");
            return program.output();
        }
    }
}
