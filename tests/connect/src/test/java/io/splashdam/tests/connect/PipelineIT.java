package io.splashdam.tests.connect;

import static io.splashdam.tests.connect.Machine.command;
import static io.splashdam.tests.connect.Machine.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.server.SecuredBroker;
import io.splashdam.streams.embedded.TopicWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs plugins from the file of a pipeline. */
class PipelineIT extends WithPlugins {
    private static final String RUN = "run p.properties --embedded data --console 127.0.0.1:0";
    private static final String SERVE = "serve p.properties --embedded data --console 127.0.0.1:0";
    private static final String SOURCE =
            keys("source.in.", TestPlugins.SOURCE, TestPlugins.STRINGS, "topic=numbers", "writes=numbers");
    private static final String SINK =
            keys("sink.out.", TestPlugins.SINK, TestPlugins.STRINGS, "topics=numbers", "file=lines");

    private static String keys(String prefix, String... keys) {
        return prefix + String.join("\n" + prefix, keys);
    }

    @Test
    void aProgramRunsThePluginsOfAFile() throws Exception {
        machine.write(
                "p.properties",
                keys("source.own.", "type=log", "path=input", "topic=numbers"),
                SINK,
                "connect.offset.flush.interval.ms=100");
        machine.write("input", "a", "b");
        machine.write("Job.java", """
                import io.splashdam.broker.Splashdam;
                import io.splashdam.pipeline.Pipeline;
                import io.splashdam.streams.embedded.Embedded;
                import java.nio.file.Path;

                class Job {
                    public static void main(String[] args) throws Exception {
                        var splashdam = Splashdam.open(Path.of("data")).closeOnExit();
                        Pipeline.read(Path.of("p.properties")).build(Embedded.on(splashdam)).run();
                        System.exit(7);
                    }
                }
                """);
        String java = System.getProperty("java.home") + "/bin/java";

        machine.start(List.of(java, "-XX:TieredStopAtLevel=1", "-cp", Machine.INSTALLATION + "/lib/*", "Job.java"))
                .awaitExit(7);

        assertThat(machine.lines("lines")).containsExactly("a", "b");
    }

    @Test
    @Tag("soak")
    void anAddedSinkSkipsOldRecordsUntilTheyAreResent() throws Exception {
        String source = keys("source.own.", "type=log", "path=input", "topic=numbers");
        String toTheEnd = "run p.properties --embedded data";
        machine.write("p.properties", source);
        machine.write("input", "a", "b");
        machine.start(toTheEnd).awaitExit(0);
        machine.write("p.properties", source, SINK, "connect.offset.flush.interval.ms=100");
        machine.write("input", "a", "b", "c");

        machine.start(toTheEnd).awaitExit(0);
        assertThat(machine.lines("lines")).containsExactly("c");

        machine.start("recalculate p.properties --embedded data --resend out").awaitExit(0);
        assertThat(machine.lines("lines")).containsExactly("c", "a", "b", "c");
    }

    @Test
    @Tag("soak")
    void aRunFailsIfUnreadInputOfASinkHasBeenDeleted() throws Exception {
        String source = keys("source.own.", "type=log", "path=input", "topic=numbers");
        machine.write("p.properties", source, SINK, "connect.offset.flush.interval.ms=100");
        machine.write("input", "a");
        machine.start(RUN).awaitExit(0);
        // The sink has not committed the offset behind the marker of the source's transaction.
        writeAndDeleteAll(List.of());
        machine.start(RUN).awaitExit(0);

        writeAndDeleteAll(List.of("b"));

        assertThat(machine.start(RUN).awaitExit(1)).contains("sink.out: records were deleted before they were read");
        machine.start("accept p.properties --embedded data").awaitExit(0);
        machine.start(RUN).awaitExit(0);
        assertThat(machine.lines("lines")).containsExactly("a");
    }

    @Test
    @Tag("soak")
    void aServiceRecordsThatItsSinkHasFallenBehindTheRetention() throws Exception {
        machine.write("p.properties", SINK, "topic.numbers.partitions=1", "connect.offset.flush.interval.ms=100");
        Path lock = machine.write("lines.locked");
        try (Splashdam broker = Splashdam.inMemory();
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.listen(0)))) {
            String onCluster = " p.properties --bootstrap " + broker.listen(0);
            var service = machine.start("serve" + onCluster);
            service.field("connect");
            try (var writer = TopicWriter.of(broker, "numbers", Serdes.String(), Serdes.String())) {
                writer.write(null, "a").get();
                admin.deleteRecords(Map.of(new TopicPartition("numbers", 0), RecordsToDelete.beforeOffset(-1)))
                        .all()
                        .get();
                writer.write(null, "b").get();
            }

            Files.delete(lock);
            Machine.eventually(() -> assertThat(machine.lines("lines")).containsExactly("b"));
            service.stop();

            assertThat(machine.start("run" + onCluster).awaitExit(1))
                    .contains("sink.out: records were deleted before they were read");
        }
    }

    private void writeAndDeleteAll(List<String> values) throws Exception {
        try (Splashdam broker = Splashdam.open(machine.directory.resolve("data"));
                var writer = TopicWriter.of(broker, "numbers", Serdes.String(), Serdes.String());
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.listen(0)))) {
            for (String value : values) {
                writer.write("key", value).get();
            }
            admin.deleteRecords(Map.of(new TopicPartition("numbers", 0), RecordsToDelete.beforeOffset(-1)))
                    .all()
                    .get();
        }
    }

    @Test
    @Tag("soak")
    void aRecalculationStartsSourceAndSinkAgain() throws Exception {
        Path file = machine.write("p.properties", SOURCE, SINK, "connect.offset.storage.partitions=5");
        assertThat(command(0, "print " + file))
                .contains("source.in (Numbers) --> numbers", "numbers --> sink.out (Lines)");
        var first = machine.start(SERVE);
        String console = first.field("console");
        copy(20);
        eventually(() -> assertThat(http("GET", console + "/api/connectors").body())
                .contains("\"id\":\"p:in\"", "\"id\":\"p:out\""));
        first.stop();
        String recalculate = "recalculate p.properties --embedded data --reread in";
        assertThat(machine.start(recalculate).awaitExit(5)).contains("all records of topic numbers would be deleted");
        machine.write("lines");

        machine.start(recalculate + " --allow source.in --resend out --set source.in.end.quiet.ms=2000")
                .awaitExit(0);

        assertThat(machine.lines("lines")).isEqualTo(TestPlugins.numbers(20));
        machine.start(SERVE);
        copy(50);
    }

    @Test
    @Tag("soak")
    void aChangedSinkWritesNothingWithItsOldSettings() throws Exception {
        machine.write(
                "p.properties",
                keys("source.own.", "type=log", "path=input", "topic=numbers"),
                SINK,
                "connect.offset.flush.interval.ms=100");
        machine.write("input", "a", "b");
        machine.start(RUN).awaitExit(0);
        Files.writeString(machine.directory.resolve("input"), "c\n", StandardOpenOption.APPEND);

        var service = machine.start(SERVE + " --set sink.out.password=wrong");
        eventually(() -> assertThat(service.output()).contains("Connector p-out has failed"));
        assertThat(command(0, "connectors --list --connect " + service.field("connect")))
                .contains("FAILED");
        service.stop();
        assertThat(machine.start(RUN + " --set sink.out.password=wrong").awaitExit(1))
                .contains("sink.out: Connection for [hidden] refused");
        machine.start(RUN + " --set sink.out.file=other").awaitExit(0);

        assertThat(machine.lines("lines")).containsExactly("a", "b");
        assertThat(machine.lines("other")).containsExactly("c");
    }

    @Test
    @Tag("soak")
    void theEndIncludesTheDeadLettersOfAPlugin() throws Exception {
        machine.write(
                "p.properties",
                keys("source.own.", "type=log", "path=input", "topic=text"),
                SINK,
                keys(
                        "sink.strict.",
                        TestPlugins.SINK,
                        "topics=text",
                        "file=json",
                        "errors.tolerance=all",
                        "errors.deadletterqueue.topic.name=numbers"),
                "connect.offset.flush.interval.ms=100");
        machine.write("input", "a", "b");
        Path lock = machine.write("lines.locked");
        var run = machine.start(RUN);
        String connectors = "connectors --connect " + run.field("connect");
        eventually(() -> assertThat(command(0, connectors + " --list")).contains("text-0="));

        Files.delete(lock);

        run.awaitExit(0);
        assertThat(machine.lines("lines")).containsExactly("a", "b");
    }

    @Test
    @Tag("soak")
    void theEndDoesNotWaitForAPausedSink() throws Exception {
        machine.write("p.properties", keys("source.own.", "type=log", "path=input", "topic=numbers"), SINK);
        machine.write("input");
        var first = machine.start(SERVE);
        command(0, "connectors --pause p-out --connect " + first.field("connect"));
        first.stop();
        machine.write("input", "a");

        assertThat(machine.start(RUN).awaitExit(1)).contains("sink.out is PAUSED and has records left");
    }

    @Test
    @Tag("soak")
    void bothCopiesOfTheClientsLogInWithATokenOfOAuth() throws Exception {
        try (var broker = new SecuredBroker(machine.directory).start("SASL_PLAINTEXT")) {
            String token = "file:" + Files.writeString(broker.file("token"), broker.token());
            String oauth = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLogin";
            machine.environment.merge(
                    "SPLASHDAM_JAVA_OPTS",
                    " -Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + token,
                    String::concat);
            machine.write(
                    "p.properties",
                    SOURCE,
                    SINK,
                    "connect.rest.login.required=false",
                    "security.protocol=SASL_PLAINTEXT",
                    keys(
                            "sasl.",
                            "mechanism=OAUTHBEARER",
                            "jaas.config=" + oauth + "Module required;",
                            "login.callback.handler.class=" + oauth + "CallbackHandler",
                            "oauthbearer.token.endpoint.url=" + token));

            var run = machine.start("serve p.properties --bootstrap " + broker.bootstrap());

            run.field("connect");
            copy(20);
            run.stop();
        }
    }

    @Test
    void nothingStartsIfAPluginIsMissing() throws Exception {
        machine.write("p.properties", SOURCE, SINK);

        assertThat(machine.start(SERVE + " --set sink.out.connector.class=Nothing")
                        .awaitExit(2))
                .contains("sink.out: no plugin has connector.class=Nothing")
                .doesNotContain("numbers", "\tat ");
    }

    @ParameterizedTest
    @CsvSource({
        "serve, --set source.in.end.quiet.ms=0, source.in.end.quiet.ms=0: expected a whole number",
        "run, --set source.in.connector.class=IcebergSink, its offsets do not show when",
        "serve, --set source.in.writes=, source.in.writes is missing",
        "serve, --set sink.out.file=${env:NOT_SET}, the environment variable NOT_SET is not set",
        "serve, --set sink.out.topics=${file:f:k}, sink.out.topics cannot have a placeholder",
        "serve, --set connect.group.id=g, the pipeline determines this setting"
    })
    void refuses(String verb, String option, String message) throws IOException {
        assertThat(command(
                        2,
                        verb + " " + machine.write("p.properties", SOURCE, SINK) + " --console off --embedded "
                                + machine.directory.resolve("data") + " " + option))
                .contains(message);
    }
}
