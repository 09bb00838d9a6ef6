package io.splashdam.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Programs;
import io.splashdam.junit.SplashdamExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Runs other people's clients. With {@code write}, a program reads lines with a topic {@code CLIENT-FORMAT-KIND}, and adds the
 * bytes of an order in hex. With {@code read}, it reads such lines, and prints the topic and the fields of the order.
 */
@Tag("soak")
@Timeout(600)
class ForeignClientsIT {
    private static final String SCRIPTS = Path.of("src/test/resources/clients").toAbsolutePath() + "/";
    private static final String PYTHON = "/usr/bin/python3";

    @RegisterExtension
    final SplashdamExtension splashdam = SplashdamExtension.inMemory().schemas();

    @TempDir
    Path directory;

    private record Client(String name, List<String> command, Predicate<String> supports) {}

    private record Outcome(int exitCode, String out, String err) {
        List<String> lines() {
            assertThat(exitCode).as(err).isZero();
            return out.lines().toList();
        }
    }

    @Test
    void clientsReadEachOthersRecords() throws Exception {
        requireNodePackages();
        require(
                "confluent-kafka for Python",
                PYTHON,
                "-c",
                "import confluent_kafka, avro, jsonschema, google.protobuf, requests");
        String url = splashdam.schemaRegistryUrl();
        List<Client> clients = List.of(
                new Client("confluent", List.of("node", SCRIPTS + "node.js", "confluent", url), topic -> true),
                new Client("kafkajs", List.of("node", SCRIPTS + "node.js", "kafkajs", url), topic -> true),
                // Debian's version has references only for Protobuf.
                new Client(
                        "python",
                        List.of(PYTHON, SCRIPTS + "python.py", url),
                        topic -> topic.contains("plain") || topic.contains("PROTOBUF")),
                new Client(
                        "java",
                        JavaCommand.withClassPath(
                                Path.of("target/clients").toAbsolutePath() + "/*", SCRIPTS + "JavaClient.java", url),
                        topic -> topic.contains("AVRO")));

        List<String> records = new ArrayList<>();
        for (Client writer : clients) {
            Stream<String> topics = Stream.of("AVRO", "JSON", "PROTOBUF")
                    .flatMap(format ->
                            Stream.of("plain", "referring").map(kind -> writer.name + "-" + format + "-" + kind));
            records.addAll(run(writer, "write", topics.filter(writer.supports).toList()));
        }
        assertThat(records).hasSize(18);

        for (Client reader : clients) {
            // The client of kafkajs omits the indexes of a Protobuf message, so only it can read those records.
            List<String> readable = records.stream()
                    .filter(reader.supports)
                    .filter(line -> !line.startsWith("kafkajs-PROTOBUF") || reader.name.equals("kafkajs"))
                    .toList();
            assertThat(run(reader, "read", readable))
                    .as(reader.name)
                    .isEqualTo(readable.stream()
                            .map(line -> line.split(" ", -1)[0] + " tea 250")
                            .toList());
            System.out.println(reader.name + " has read " + readable.size() + " records");
        }
    }

    @Test
    void theSpecOfConfluentsNodeClientPasses() throws Exception {
        requireNodePackages();
        Path spec = Path.of(resolve("@confluentinc/schemaregistry/dist/e2e/schemaregistry-client.spec.js"));
        String original = Files.readString(spec)
                .replace("require(\"../", "require(\"" + spec.getParent().getParent() + "/")
                .replace("test_constants_1.clientConfig", "{ baseURLs: ['" + splashdam.schemaRegistryUrl() + "'] }");

        assertThat(failuresOf(original)).isEmpty();
    }

    private Map<String, String> failuresOf(String spec) throws Exception {
        Files.writeString(directory.resolve("client.spec.js"), spec);
        Path config =
                Files.writeString(directory.resolve("jest.config.json"), "{\"transform\":{},\"testTimeout\":60000}");
        Outcome jest = run(List.of("node", resolve("jest/bin/jest"), "--json", "-i", "-c", config.toString()), "");
        JsonNode result = Rest.tree(jest.out);
        assertThat(result.path("numTotalTests").intValue()).as(jest.err).isEqualTo(8);
        return result.at("/testResults/0/assertionResults")
                .valueStream()
                .filter(test -> !test.get("status").stringValue(null).equals("passed"))
                .collect(Collectors.toMap(
                        test -> test.get("title").stringValue(null),
                        test -> test.get("failureMessages").toString()));
    }

    private String resolve(String module) throws Exception {
        return run(List.of("node", "-p", "require.resolve('" + module + "')"), "")
                .lines()
                .get(0);
    }

    private void requireNodePackages() throws InterruptedException {
        for (String name : List.of("@confluentinc/schemaregistry", "@kafkajs/confluent-schema-registry", "jest")) {
            require("Node with " + name, "node", "-e", "require.resolve('" + name + "')");
        }
    }

    private void require(String what, String... probe) throws InterruptedException {
        try {
            if (run(List.of(probe), "").exitCode != 0) {
                Programs.missing(what);
            }
        } catch (IOException absent) {
            Programs.missing(what);
        }
    }

    private List<String> run(Client client, String action, List<String> lines) throws Exception {
        return run(Stream.concat(client.command.stream(), Stream.of(action)).toList(), String.join("\n", lines))
                .lines();
    }

    private Outcome run(List<String> command, String input) throws IOException, InterruptedException {
        Path out = directory.resolve("out");
        Path err = directory.resolve("err");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectInput(Files.writeString(directory.resolve("in"), input).toFile())
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        try {
            return new Outcome(process.waitFor(), Files.readString(out), Files.readString(err));
        } finally {
            process.destroyForcibly();
        }
    }
}
