package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.example.dropin.OneRun;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs an application whose Kafka clients are older than ours, or are instrumented by an agent. */
class OtherClientsIT {
    private static final Path LIBRARIES = Path.of("target", "libraries").toAbsolutePath();
    private static final String TRACE = "00-" + "1".repeat(32) + "-" + "2".repeat(16) + "-01";
    private static final String MAIN = OneRun.class.getName();

    @TempDir
    Path temp;

    private Splashdam splashdam;
    private Topics topics;

    @BeforeEach
    void startBroker() throws Exception {
        splashdam = Splashdam.inMemory();
        topics = new Topics(splashdam.listen(0));
        topics.create(List.of("lines", "counts"));
    }

    @AfterEach
    void stopBroker() {
        splashdam.close();
    }

    @Test
    void version3ProcessesAndLeavesItsGroup() throws Exception {
        assertThat(countWithVersion3("exactly_once_v2", "first", 3)).containsExactly("a 1 5", "b 1 5", "a 2 5");

        try (Admin admin = Admin.create(Map.of("bootstrap.servers", topics.bootstrap()))) {
            assertThat(admin.describeConsumerGroups(List.of("once")).all().get().values())
                    .singleElement()
                    .matches(group -> group.members().isEmpty());
        }
    }

    @Tag("soak")
    @ParameterizedTest
    @ValueSource(strings = {"at_least_once", "exactly_once_v2"})
    void version3RestoresAndContinues(String guarantee) throws Exception {
        countWithVersion3(guarantee, "first", 3);

        assertThat(countWithVersion3(guarantee, "second", 6)).endsWith("a 3 5", "b 2 5", "a 4 5");
    }

    @Tag("soak")
    @Test
    void aTracePassesThroughAnApplicationWithTheAgentOfOpenTelemetry() throws Exception {
        ProducerRecord<String, String> traced = line();
        traced.headers().add("traceparent", TRACE.getBytes(StandardCharsets.UTF_8));
        topics.write(List.of(traced));

        try (Program program = new Program(
                Library.SPLASHDAM.classPath(),
                temp,
                "-javaagent:" + LIBRARIES.resolve("opentelemetry-javaagent.jar"),
                "-Dotel.instrumentation.kafka.producer-propagation.enabled=false",
                "-Dotel.traces.exporter=console",
                "-Dotel.metrics.exporter=none",
                "-Dotel.logs.exporter=none",
                MAIN,
                topics.bootstrap(),
                "at_least_once")) {
            assertThat(program.awaitEnd()).as(program.output()).isZero();
            assertThat(topics.read("counts", 3, program))
                    .hasSize(3)
                    .allMatch(line -> line.endsWith(" traceparent=" + TRACE));
        }
    }

    private List<String> countWithVersion3(String guarantee, String directory, int outputs) throws Exception {
        topics.write(List.of(line()));
        List<Path> classPath = new ArrayList<>(Library.SPLASHDAM.classPath());
        classPath.set(classPath.indexOf(Library.jarOf(Admin.class)), LIBRARIES.resolve("kafka-clients-3.jar"));
        try (Program program = new Program(classPath, temp.resolve(directory), MAIN, topics.bootstrap(), guarantee)) {
            assertThat(program.awaitEnd()).as(program.output()).isZero();
            return topics.read("counts", outputs, program);
        }
    }

    private static ProducerRecord<String, String> line() {
        return new ProducerRecord<>("lines", 0, 5L, "key", "a b a");
    }
}
