package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.schemas.serde.SchemaSerdes;
import io.splashdam.shell.PropertiesFile;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Materialized;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses the commands with the registry of a broker. */
@Timeout(180)
class SchemasIT {
    private static final String ORDER = "{\"id\":7,\"price\":{\"cents\":250}}";

    @TempDir
    Path folder;

    private TestBroker broker;

    record Row(String name) {}

    @BeforeEach
    void start() throws IOException {
        Splashdam splashdam = Splashdam.inMemory(Map.of("schemas.listener", FreePorts.nextAddress()));
        broker = new TestBroker(splashdam, splashdam.listen(0));
        file("order.avsc", """
                {"type": "record", "name": "Order", "namespace": "shop",
                 "fields": [{"name": "id", "type": "int"}, {"name": "price", "type": "Money"}]}""");
        file("amount.avsc", """
                {"type": "record", "name": "shop.Money", "fields": [{"name": "cents", "type": "int"}]}""");
        file("order.proto", """
                syntax = "proto3";
                import "common/money.proto";
                import "google/protobuf/timestamp.proto";
                message Order { int32 id = 1; Money price = 2; google.protobuf.Timestamp time = 3; }""");
        file("common/money.proto", "syntax = \"proto3\"; message Money { int32 cents = 1; }");
        file("order.json", """
                {"type": "object", "properties": {"id": {"type": "integer"}, "price": {"$ref": "money.json"}}}""");
        file("money.json", "{\"type\": \"object\", \"properties\": {\"cents\": {\"type\": \"integer\"}}}");
        file("other.avsc", """
                {"type": "record", "name": "shop.Order", "fields": [{"name": "customer", "type": "string"}]}""");
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private void file(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    private String ok(String commandLine) {
        return ok(broker.run(commandLine));
    }

    private static String ok(CommandRun run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    private String register(String subject, String file) {
        return ok("schemas --register " + subject + " " + folder.resolve(file));
    }

    @ParameterizedTest
    @ValueSource(strings = {"order.avsc", "order.proto", "order.json"})
    void jsonIsProducedAndConsumedWithASchemaThatHasReferences(String file) throws IOException {
        assertThat(register("orders-value", file)).isEqualTo("registered orders-value version 1 with id 2\n");

        ok(broker.withInput(ORDER + "\n", "produce -t orders --subject orders-value"));
        CommandRun refused = broker.withInput("{\"id\":\"x\"}\n", "produce -t orders --subject orders-value");

        assertThat(ok("consume -t orders --from-beginning -e")).isEqualTo(ORDER + "\n");
        assertThat(broker.json("consume -t orders --from-beginning -e")
                        .at("/value/price/cents")
                        .asInt())
                .isEqualTo(250);
        assertThat(ok("consume -t orders --from-beginning -e --value-format hex"))
                .startsWith("0000000002");
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).contains("line 1", "id");
    }

    @Test
    void aNumberThatLooksLikeAnIdIsPrintedAsBefore() throws IOException {
        file("text.avsc", "\"string\"");
        register("names-value", "text.avsc");
        // These are the bytes of the string "ab" with the id 1.
        ok(broker.withInput(0x0104_6162L + "\n", "produce -t counts --value-format long"));
        ok(broker.withInput("\"ab\"\n", "produce -t names --subject names-value"));

        assertThat(broker.run("consume -t counts --from-beginning -e"))
                .isEqualTo(new CommandRun(0, "\0\0\0\0\1\4ab\n", ""));
        assertThat(ok("consume -t names --from-beginning -e")).isEqualTo("\"ab\"\n");
    }

    @Test
    void numbersCauseNoWarningAboutARegistryThatIsAway() {
        ok(broker.withInput(0x0104_6162L + "\n", "produce -t counts --value-format long"));
        ok(broker.withInput("0000000001046162\n000000000106616263\n", "produce -t names --value-format hex"));
        Broker.of(broker.splashdam()).schemaRegistry().close();

        assertThat(broker.run("consume -t counts --from-beginning -e").err()).isEmpty();
        assertThat(broker.run("consume -t names --from-beginning -e").err()).containsOnlyOnce("printed as bytes");
    }

    @Test
    void subjectsAreCheckedDescribedAndDeleted() throws IOException {
        register("orders-value", "order.avsc");
        String other = " orders-value " + folder.resolve("other.avsc");

        for (String action : new String[] {"--check", "--register"}) {
            CommandRun refused = broker.run("schemas " + action + other);
            assertThat(refused.exitCode()).isEqualTo(5);
            assertThat(refused.err()).contains("customer");
        }
        assertThat(ok("schemas --compatibility")).isEqualTo("BACKWARD\n");
        assertThat(ok("schemas --compatibility none --subject orders-value")).isEqualTo("NONE\n");
        assertThat(ok("schemas --check" + other)).startsWith("compatible");
        register("orders-value", "other.avsc");
        assertThat(ok("schemas --describe orders-value --schema-version 1"))
                .contains("NONE", "1,2", "shop.Money:1", "\"price\"");
        assertThat(ok("schemas --delete orders-value --schema-version 2"))
                .isEqualTo("deleted orders-value version 2\n");
        assertThat(broker.json("schemas --list").get(0))
                .hasToString("{\"subject\":\"orders-value\",\"version\":1,\"id\":2,\"format\":\"AVRO\"}");
        assertThat(broker.run("schemas --describe nothing").exitCode()).isEqualTo(3);
        assertThat(broker.run("schemas --list --schemas 127.0.0.1:1").exitCode())
                .isEqualTo(4);
    }

    @Test
    void aCheckNamesTheFieldOfAChangedImport() throws IOException {
        register("orders-value", "order.proto");
        Path money = folder.resolve("common/money.proto");
        Files.writeString(money, Files.readString(money).replaceFirst("s?int(32|64)", "double"));

        CommandRun refused = broker.run("schemas --check orders-value " + folder.resolve("order.proto"));

        assertThat(refused.exitCode()).isEqualTo(5);
        assertThat(refused.err()).contains("common/money.proto", "cannot be read as double");
    }

    @Test
    void anInterruptedImportIsCompletedByTheNextOne() throws IOException {
        register("orders-value", "order.proto");
        ok(broker.withInput(ORDER + "\n", "produce -t orders --subject orders-value"));
        register("all-value", "order.avsc");
        ok("schemas --compatibility FULL --subject all-value");
        ok("schemas --delete orders-value");
        ok("schemas --delete common/money.proto");
        String importing = "schemas --import " + broker.splashdam().schemaRegistryUrl() + " --schemas ";
        try (Splashdam target = Splashdam.inMemory(Map.of("schemas.listener", "127.0.0.1:0"));
                var proxy = new RegistryProxy(target.schemaRegistryUrl())) {
            var writes = new AtomicInteger();
            proxy.status = request -> request.startsWith("POST") && writes.incrementAndGet() == 4
                    ? RegistryProxy.DISCONNECT
                    : RegistryProxy.PASS;
            String there = " --schemas " + target.schemaRegistryUrl();
            assertThat(broker.run(importing + proxy.url()).exitCode()).isEqualTo(4);

            assertThat(ok(importing + proxy.url())).isEqualTo("imported 1 version of 4 subjects; 3 already present\n");

            assertThat(ok(importing + proxy.url())).startsWith("imported 0 versions");
            assertThat(ok("schemas --list" + there)).isEqualTo(ok("schemas --list"));
            assertThat(ok("schemas --describe all-value" + there)).isEqualTo(ok("schemas --describe all-value"));
            assertThat(ok("consume -t orders --from-beginning -e" + there)).isEqualTo(ORDER + "\n");
            assertThat(ok("schemas --register new " + folder.resolve("other.avsc") + there))
                    .endsWith("id 5\n");
        }
    }

    @Test
    void anImportWithAConflictWritesNothing() {
        register("orders-value", "order.avsc");
        try (Splashdam target = Splashdam.inMemory(Map.of("schemas.listener", "127.0.0.1:0"))) {
            String there = " --schemas " + target.schemaRegistryUrl();
            ok("schemas --register early " + folder.resolve("other.avsc") + there);

            CommandRun refused =
                    broker.run("schemas --import " + broker.splashdam().schemaRegistryUrl() + there);

            assertThat(refused.exitCode()).isEqualTo(5);
            assertThat(refused.err()).contains("version 1 of shop.Money has the id 1");
            ok("schemas --register later " + folder.resolve("other.avsc") + there);
            assertThat(ok("schemas --list" + there).lines()).hasSize(3);
        }
    }

    @Test
    void aSecuredRegistryGetsTheLoginOfTheClient() throws IOException {
        Path data = folder.resolve("data");
        ok(CommandRun.of("secure", "--data", data.toString()));
        Splashdam secured =
                Splashdam.open(data, Map.of("journal.bytes", "8mb", "schemas.listener", FreePorts.nextAddress()));
        broker.close();
        broker = new TestBroker(secured, secured.listen(0));
        String client = " --command-config " + data.resolve("security/client.properties");

        assertThat(ok("schemas --register orders-value " + folder.resolve("other.avsc") + client))
                .startsWith("registered");

        Map<String, String> settings = PropertiesFile.read(data.resolve("security/client.properties"), "");
        var tls = new Properties();
        settings.forEach((key, value) -> tls.put(key.startsWith("ssl.") ? "schema.registry." + key : key, value));
        tls.put("schema.registry.url", secured.schemaRegistryUrl().replace("http:", "https:"));
        tls.put("basic.auth.credentials.source", "SASL_INHERIT");
        try (var out = Files.newBufferedWriter(folder.resolve("tls.properties"))) {
            tls.store(out, null);
        }
        assertThat(ok("schemas --list --command-config " + folder.resolve("tls.properties")))
                .contains("orders-value");
    }

    @Test
    void storesAreDecodedIfARegistryRuns() throws Exception {
        Path data = folder.resolve("data");
        Splashdam splashdam =
                Splashdam.open(data, Map.of("journal.bytes", "8mb", "schemas.listener", FreePorts.nextAddress()));
        broker.close();
        broker = new TestBroker(splashdam, splashdam.listen(0));
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("rows", Materialized.as("rows", Serdes.String(), SchemaSerdes.json(Row.class)));
        splashdam.client().createTopicIfAbsent("rows", 1, Map.of());
        try (var writer = TopicWriter.of(splashdam, "rows", Serdes.String(), SchemaSerdes.json(Row.class))) {
            writer.write("k", new Row("ada"), 0);
        }
        try (var app = new KafkaStreams(builder.build(), StreamsConfig.of("shop"), Embedded.on(splashdam))) {
            app.start();
            assertThat(app.awaitCaughtUp(Duration.ofSeconds(60))).isTrue();
        }

        assertThat(ok("stores --application-id shop").lines()).hasSize(2);
        assertThat(ok("stores --application-id shop rows")).isEqualTo("k\t{\"name\":\"ada\"}\n");
        broker.close();
        assertThat(CommandRun.of("stores", "--application-id", "shop", "--embedded", data.toString(), "rows")
                        .err())
                .contains("printed as bytes", "--schemas");
    }
}
