package org.example.fraud;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.schemas.serde.SchemaSerdes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.example.fraud.FraudApplication.Card;
import org.example.fraud.FraudApplication.Payment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the service from Spring Boot's executable jar, whose class loader reads our classes and native libraries from nested jars. */
@Tag("soak")
@Timeout(280)
class ExecutableJarIT {
    private static final Path JAR =
            Path.of("../../../samples/spring-boot/target/fraud-service.jar").toAbsolutePath();

    /** Nobody else creates the inputs on an embedded broker. */
    private static final String CREATE_INPUTS = "--splashdam.properties.create.missing.topics=true";

    @TempDir
    private Path directory;

    private record Result(int exitCode, String out, String err) {}

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void planNoticesAnEditWhileTheServiceRuns() throws Exception {
        int port = FreePorts.next();
        String registry = FreePorts.nextAddress();
        List<String> command = command(
                CREATE_INPUTS,
                "--splashdam.console=off",
                "--splashdam.embedded.port=" + port,
                "--splashdam.embedded.schemas=" + registry);
        try (Service service = Service.start(directory, command)) {
            write(port, registry, "cards", Card.class, new Card("ada", "NO"));
            write(port, registry, "payments", Payment.class, new Payment(200_000, "BR"));
            service.awaitPage("health", "\"records\":1");
            service.awaitPage("prometheus", "splashdam_application_commits_total{", "splashdam_store_disk_bytes{");

            Result same = run("plan", "-o", "json", "--server.port=" + service.port());
            Result edited = run("plan", "--fraud.limit-cents=5");

            assertThat(same.exitCode()).as(same.err()).isZero();
            assertThat(same.out()).startsWith("{").contains("\"differences\":[]");
            assertThat(edited.exitCode()).as(edited.err()).isZero();
            assertThat(edited.out()).containsPattern("app.suspects.*code");
            service.stop();
            assertThat(Files.readString(service.log())).doesNotContain(" WARN ", " ERROR ");
            assertThat(Files.readAllLines(service.log())).hasSizeLessThan(200);
        }
    }

    @Test
    void aCommandHasItsExitCode() throws Exception {
        Result result = run("plan");

        assertThat(result.exitCode()).as(result.err()).isEqualTo(3);
        assertThat(result.out()).isEmpty();
        assertThat(result.err()).startsWith("FraudApplication plan: ").contains("payments");
    }

    @Test
    void aRefusedStartHasItsExitCodeAndNoStackTrace() throws Exception {
        Result result = run("--server.address=127.0.0.1", "--server.port=0", "--splashdam.console=off");

        assertThat(result.exitCode()).as(result.out()).isEqualTo(3);
        assertThat(result.out())
                .contains("APPLICATION FAILED TO START", "payments")
                .doesNotContain("\tat ");
    }

    private static <T> void write(int port, String registry, String topic, Class<T> type, T value) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", "127.0.0.1:" + port, "schema.registry.url", "http://" + registry);
        Serializer<T> values = SchemaSerdes.avro(type).serializer();
        values.configure(settings, false);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), values)) {
            producer.send(new ProducerRecord<>(topic, "4711", value)).get();
        }
    }

    private Result run(String... arguments) throws Exception {
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        Process process = new ProcessBuilder(command(arguments))
                .directory(directory.toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try {
            return new Result(process.waitFor(), Files.readString(out), Files.readString(err));
        } finally {
            process.destroyForcibly();
        }
    }

    private static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(JavaCommand.withClassPath("", "-jar", JAR));
        command.addAll(List.of(arguments));
        command.add("--spring.datasource.url=jdbc:h2:mem:fraud");
        command.add("--splashdam.embedded.directory=data");
        return command;
    }
}
