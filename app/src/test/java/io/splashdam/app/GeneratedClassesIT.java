package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Programs;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.WireFormat;
import io.splashdam.schemas.serde.SchemaSerdes;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.avro.Schema;
import org.apache.avro.SchemaParser;
import org.apache.avro.compiler.specific.SpecificCompiler;
import org.apache.avro.generic.GenericData.StringType;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Works as a build does: generates classes with Avro's compiler and protoc, checks and registers their files with the
 * command {@code schemas}, and runs an application that must not register anything.
 */
@Timeout(180)
class GeneratedClassesIT {
    private static final Path SCHEMAS = Path.of("src/test/resources/schemas");
    private static final Path PROTOC = Path.of("../target/protoc/protoc.exe");
    private static final String AVRO_ORDER = """
            {"id":"123e4567-e89b-12d3-a456-426614174000","class":"é","lines":[{"price":{"amount":2.50,\
            "currency":"USD"},"code":"QUI=","parts":[]}],"fees":{"post":{"amount":0.10,"currency":"EUR"}},\
            "currency":"EUR","coupon":null,"note":"n","rate":0.5,"due":"2026-01-02","time":"2026-01-01T10:00:00.123Z"}""";
    private static final Map<String, String> MESSAGES = Map.of("Order", """
            {"id":"é","lines":[{"price":{"cents":"-250","currency":"USD"},"parts":[]}],"fees":{"post":{"cents":"10","currency":"USD"}},"due":"","cash":false,\
            "time":"2026-01-01T10:00:00.123Z"}""", "Refund", """
            {"id":"é","reason":"REASON_LATE","note":{"text":"n"},"lines":[1,2],"amount":{"cents":"250","currency":"USD"}}""");

    @TempDir
    Path project;

    private TestBroker broker;
    private RegistryClient registry;

    @BeforeEach
    void start() throws IOException {
        Splashdam splashdam = Splashdam.inMemory(Map.of("schemas.listener", FreePorts.nextAddress()));
        broker = new TestBroker(splashdam, splashdam.listen(0));
        registry = new RegistryClient(Map.of(RegistryClient.URL, splashdam.schemaRegistryUrl()), away -> false);
        for (Path file : files(SCHEMAS, "")) {
            copy(file, project.resolve(SCHEMAS.relativize(file)));
        }
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    /** For the union of events, see https://github.com/confluentinc/schema-registry/issues/2704. */
    @ParameterizedTest
    @EnumSource(
            value = StringType.class,
            names = {"String"})
    void classesOfAvrosCompilerFindTheirFiles(StringType strings) throws Exception {
        var parser = new SchemaParser();
        for (String name : List.of("currency", "money", "line", "order")) {
            parser.parse(project.resolve("avro/" + name + ".avsc"));
        }
        for (Schema schema : parser.getParsedNamedSchemas()) {
            var compiler = new SpecificCompiler(schema);
            compiler.setStringType(strings);
            compiler.setEnableDecimalLogicalType(true);
            compiler.setOutputCharacterEncoding("UTF-8");
            compiler.compileToDestination(null, project.resolve("java").toFile());
        }
        try (URLClassLoader classes = compile()) {
            Serde<?> serde = SchemaSerdes.avro(classes.loadClass("shop.Order"));
            int first = release("in", "avro/order.avsc");
            ok(broker.withInput(
                    "k\t" + AVRO_ORDER + "\n", "produce -t in --subject in-value --property parse.key=true"));
            release("exact", "avro/order.avsc");
            edit("avro/money.avsc", "\"EUR\"}", "\"EUR\"}, {\"name\": \"tax\", \"type\": \"int\", \"default\": 7}");
            release("exact", "avro/order.avsc");
            int second = release("latest", "avro/order.avsc");
            int events = release("events", "avro/events.avsc");
            String withTax = AVRO_ORDER.replaceAll("(\"currency\":\"\\w+\")}", "$1,\"tax\":7}");

            assertThat(copy(serde, "in", "exact", "auto.register.schemas", false))
                    .isEqualTo(first + " " + AVRO_ORDER);
            assertThat(copy(serde, "in", "latest", "use.latest.version", true)).isEqualTo(second + " " + withTax);
            assertThat(copy(serde, "in", "events", "use.latest.version", true))
                    .isEqualTo(events + " {\"shop.Order\":" + withTax + "}");
            release("back", "avro/order.avsc");
            assertThat(copy(serde, "events", "back", "use.latest.version", true))
                    .isEqualTo(second + " " + withTax);
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = StringType.class,
            names = {"CharSequence"})
    @Tag("soak")
    void classesOfAvrosCompilerFindTheirFilesWithCharSequences(StringType strings) throws Exception {
        classesOfAvrosCompilerFindTheirFiles(strings);
    }

    /** For the options of {@code due}, see https://github.com/confluentinc/schema-registry/issues/4470. */
    @ParameterizedTest
    @CsvSource({"Order, proto/shop/order.proto", "Refund, proto/shop/refund.proto"})
    void classesOfProtocFindTheirFiles(String name, String file) throws Exception {
        protoc();
        try (URLClassLoader classes = compile()) {
            Serde<?> serde =
                    SchemaSerdes.protobuf(classes.loadClass("shop." + name).asSubclass(Message.class));
            String json = MESSAGES.get(name);
            int first = release("in", file);
            ok(broker.withInput(
                    "k\t" + json + "\n",
                    "produce -t in --subject in-value --property parse.key=true --message " + name));
            release("exact", file);
            edit("proto/common/money.proto", "currency = 2;", "currency = 2; int32 tax = 3;");
            release("exact", file);
            int second = release("latest", file);

            assertThat(copy(serde, "in", "exact", "auto.register.schemas", false))
                    .isEqualTo(first + " " + json);
            assertThat(copy(serde, "in", "latest", "use.latest.version", true))
                    .isEqualTo(second + " " + json.replace("\"USD\"", "\"USD\",\"tax\":0"));
        }
    }

    private void protoc() throws Exception {
        if (!Files.isExecutable(PROTOC)) {
            Programs.missing("protoc");
        }
        // The files that come with Protobuf are in its jar.
        Path jar = Path.of(Message.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (FileSystem content = FileSystems.newFileSystem(jar)) {
            for (Path file : files(content.getPath("google"), ".proto")) {
                copy(file, project.resolve("include/" + file));
            }
        }
        Files.createDirectories(project.resolve("java"));
        List<String> command = new ArrayList<>(List.of(
                PROTOC.toString(),
                "-I" + project + "/proto",
                "-I" + project + "/include",
                "--java_out=" + project + "/java"));
        files(project.resolve("proto"), ".proto").forEach(file -> command.add(file.toString()));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private URLClassLoader compile() throws IOException {
        Path classes = project.resolve("classes");
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-encoding", "UTF-8", "-cp", JavaCommand.CLASS_PATH, "-d", classes.toString()));
        files(project.resolve("java"), ".java").forEach(file -> arguments.add(file.toString()));
        var errors = new ByteArrayOutputStream();
        int code = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(code).as(errors::toString).isZero();
        return new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
    }

    /** Checks and registers a file for a topic, and returns its id. */
    private int release(String topic, String file) {
        broker.splashdam().client().createTopicIfAbsent(topic, 1, Map.of());
        for (String action : List.of("--check ", "--register ")) {
            ok(broker.run("schemas " + action + topic + "-value " + project.resolve(file)));
        }
        return registry.version(topic + "-value", "latest").id();
    }

    /** Copies a record through a store while the registry is read-only. Returns the id and the JSON of the copy. */
    private <T> String copy(Serde<T> serde, String from, String to, String setting, boolean value)
            throws InterruptedException {
        Map<String, Integer> ids = new ConcurrentHashMap<>();
        var builder = new StreamsBuilder();
        builder.stream(from, Consumed.with(Serdes.String(), serde))
                .toTable(Materialized.as("rows", Serdes.String(), serde))
                .toStream()
                .to(to, Produced.with(Serdes.String(), serde));
        builder.stream(to, Consumed.with(Serdes.String(), Serdes.ByteArray()))
                .foreach((key, bytes) -> ids.put(key, WireFormat.id(bytes)));
        var config = StreamsConfig.of("to-" + to)
                .with("state.dir", project.resolve("state").toString())
                .with("schema.registry.timeout.ms", 1)
                .with(setting, value);
        registry.send("PUT", "/mode", Map.of("mode", "READONLY"));
        try (var app = new KafkaStreams(builder.build(), config, Embedded.on(broker.splashdam()))) {
            app.start();
            assertThat(app.awaitCaughtUp(Duration.ofSeconds(60)))
                    .as("%s", app.failure())
                    .isTrue();
        }
        registry.send("PUT", "/mode", Map.of("mode", "READWRITE"));
        return ids.get("k") + " "
                + ok(broker.run("consume --from-beginning --exit-at-end -t " + to))
                        .strip();
    }

    private void edit(String file, String from, String to) throws IOException {
        String text = Files.readString(project.resolve(file));
        assertThat(text).containsOnlyOnce(from);
        Files.writeString(project.resolve(file), text.replace(from, to));
    }

    private static String ok(CommandRun run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        Files.copy(from, to);
    }

    private static List<Path> files(Path directory, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(
                            file -> Files.isRegularFile(file) && file.toString().endsWith(ending))
                    .toList();
        }
    }
}
