package io.splashdam.console.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.record.RecordHeader;
import io.splashdam.console.Api;
import io.splashdam.console.Browser;
import io.splashdam.console.messages.NewRecord;
import io.splashdam.schemas.client.RecordJson;
import io.splashdam.schemas.client.RegistryClient;
import io.splashdam.schemas.client.SchemaVersion;
import io.splashdam.schemas.client.WireFormat;
import io.splashdam.schemas.format.SchemaType;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

@Timeout(180)
class SchemasIT {
    private static final Map<SchemaType, String> ORDERS = Map.of(
            SchemaType.AVRO, """
            {"type": "record", "name": "Order", "fields": [{"name": "city", "type": "string"}, {"name": "cents", "type": "int"}]}""",
            SchemaType.PROTOBUF, "syntax = \"proto3\"; message Order { string city = 1; int32 cents = 2; }",
            SchemaType.JSON, "{\"type\": \"object\"}");
    private static final String RIGA = "{\"city\":\"Rīga\",\"cents\":250}";

    private final List<Splashdam> nodes = new ArrayList<>();
    private Splashdam node;
    private Api api;
    private RegistryClient registry;

    private void start(Map<String, String> settings) {
        node = Splashdam.inMemory(settings);
        nodes.add(node);
        node.client().createTopic("orders", 2, Map.of());
        api = new Api(node.console(0));
    }

    private void startWithRegistry(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("schemas.listener", "127.0.0.1:0");
        start(settings);
        String token = Broker.of(node).schemaRegistry().token();
        registry = new RegistryClient(
                Map.of(RegistryClient.URL, node.schemaRegistryUrl(), "bearer.auth.token", token), away -> true);
    }

    @AfterEach
    void stop() {
        nodes.forEach(Splashdam::close);
    }

    private int register(String subject, SchemaType type, String text, SchemaVersion.Reference... references) {
        return registry.version(subject, SchemaVersion.request(type, text, List.of(references)), true)
                .id();
    }

    private byte[] order(String subject, SchemaType type, String json) {
        register(subject, type, ORDERS.get(type));
        return new RecordJson(registry).fromJson(subject, null).apply(json);
    }

    private void append(String topic, int partition, byte[] key, byte[] value, String... headers) {
        node.client().createTopicIfAbsent(topic, 1, Map.of());
        List<RecordHeader> all = Stream.of(headers)
                .map(each -> each.split("=", 2))
                .map(each -> new RecordHeader(each[0], each[1].getBytes(UTF_8)))
                .toList();
        Broker.of(node)
                .client()
                .append(topic, partition, new NewRecord(Broker.of(node).clock().millis(), key, value, all).toBatch());
    }

    private static byte[] join(byte[] first, String hex) {
        byte[] second = HexFormat.of().parseHex(hex);
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }

    @Test
    void onlyAMessageWithTheSchemaOfATopicIsRepublishedToIt() {
        startWithRegistry(Map.of());
        append("other", 0, null, "text".getBytes(UTF_8));
        append("other", 0, null, order("other-value", SchemaType.PROTOBUF, RIGA));
        append("other", 0, null, order("orders-value", SchemaType.AVRO, RIGA));
        append("other", 0, "tombstone".getBytes(UTF_8), null);

        for (int offset = 0; offset < 4; offset++) {
            var response = api.post("topics/other/republish", Map.of("partition", 0, "offset", offset, "to", "orders"));
            if (offset < 2) {
                assertThat(response.error(409)).contains("orders-value");
            } else {
                assertThat(response.json().get("topic").asString()).isEqualTo("orders");
            }
        }
    }

    @Test
    void theBrowserFindsAWindowedKeyAndRefusesToRepublishItsText() {
        Browser.require();
        startWithRegistry(Map.of());
        append("orders", 0, null, order("orders-value", SchemaType.AVRO, RIGA));
        append("other", 0, join("ann".getBytes(UTF_8), "0000019cadfd8500"), "text".getBytes(UTF_8));
        append("other", 0, join("bob".getBytes(UTF_8), "0000019cadfd8500"), "text".getBytes(UTF_8));

        try (Browser browser = Browser.open(api.console(), "topics/other?partition=0&offset=0")) {
            String key = "ann@2026-03-02T09:59:58.976Z";
            browser.see(key, "aside");
            browser.click("Republish…").run("await page.fill('dialog input', 'orders')");
            browser.click("Republish").see("orders-value", "dialog [role=alert]");
            browser.run("await page.keyboard.press('Escape')");
            browser.run("await page.fill('#where', '" + key + "'); await page.press('#where', 'Enter')");
            browser.see("1 match in 2 messages");
        }
    }

    /** An overloaded machine may exceed the time that the console waits for its registry, which it reports as a gap. */
    private JsonNode search(String topic, String where) {
        return await().atMost(Duration.ofSeconds(60))
                .pollDelay(Duration.ZERO)
                .until(
                        () -> api.post("topics/" + topic + "/search", Map.of("where", where))
                                .json(),
                        found -> found.at("/progress/gaps").isEmpty()
                                && found.at("/progress/cursor").isNull());
    }

    private List<String> texts(String topic, String where, String part) {
        return search(topic, where)
                .get("messages")
                .valueStream()
                .map(each -> each.at("/" + part + "/text").asString())
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void keysAndValuesAreSearchedAndShownAsJson(SchemaType type) {
        startWithRegistry(Map.of());
        byte[] riga = order("orders-value", type, RIGA);
        byte[] oslo = order("orders-value", type, "{\"city\":\"Oslo\",\"cents\":7}");
        append("orders", 0, oslo, riga, "trace=4bf9");
        append("orders", 1, riga, oslo);
        append("orders", 1, riga, null);

        for (String where :
                List.of("value.cents > 100", "value contains 250", "key.city = Oslo and header.trace = 4bf9")) {
            assertThat(texts("orders", where, "value")).as(where).containsExactly(RIGA);
        }
        assertThat(search("orders", "value.cents = 250").at("/messages/0/cells"))
                .hasToString("[\"250\",\"Rīga\"]");
        assertThat(texts("orders", "value = null", "key")).containsExactly(RIGA);
        assertThat(api.get("topics/orders/message?offset=0")
                        .json()
                        .at("/message/value/schema")
                        .asInt())
                .isOne();
        assertThat(api.get("topics/orders/message?offset=0&valueFormat=hex")
                        .json()
                        .at("/message/value/text")
                        .asString())
                .isEqualTo(HexFormat.of().formatHex(riga));
    }

    @ParameterizedTest
    @EnumSource
    void keysWithWindowsAreDecoded(SchemaType type) {
        startWithRegistry(Map.of());
        byte[] key = order("shop-Order-key", type, RIGA);
        for (String window : List.of("%016x", "%016x00000003", "0000000000000009%016x")) {
            append("shop-changelog", 0, join(key, window.formatted(5)), null);
        }

        String start = "{\"key\":" + RIGA + ",\"start\":5";
        assertThat(texts("shop-changelog", "key.key.cents = 250", "key"))
                .containsExactly(start + ",\"end\":9}", start + "}", start + "}");
    }

    @Test
    void theRowsOfABlockAreDecoded() {
        startWithRegistry(Map.of());
        byte[] value = order("shop-Order-value", SchemaType.AVRO, RIGA);
        byte[] block = join("splashdam-rows\1\2\2a".getBytes(UTF_8), "%02x".formatted(2 * value.length));
        append("shop-repartition", 0, null, join(block, HexFormat.of().formatHex(value) + "00"));

        assertThat(texts("shop-repartition", "value.cents = 250", "value"))
                .singleElement()
                .asString()
                .contains(RIGA);
    }

    @Test
    void eightBytesAreANumberUnlessTheirTopicUsesSchemas() {
        startWithRegistry(Map.of());
        int id = register("orders-value", SchemaType.AVRO, "\"string\"");
        byte[] eight = WireFormat.of(id, "\4ab".getBytes(UTF_8));
        append("orders", 0, null, eight);
        append("counts", 0, join(eight, "0000000000000005"), eight);
        append("changelog", 0, null, WireFormat.of(id, "\6abc".getBytes(UTF_8)));
        append("changelog", 0, null, eight);

        assertThat(texts("orders", "ab", "value")).containsExactly("\"ab\"");
        assertThat(texts("changelog", "ab", "value")).containsExactly("\"ab\"", "\"abc\"");
        JsonNode number = search("counts", "value = " + 0x0104_6162L).at("/messages/0");
        assertThat(number.findValuesAsString("format")).containsExactly("hex", "long");
        assertThat(number.findValuesAsString("schema")).containsExactly("0", "0");
        for (String hint : List.of("valueFormat=json", "origin=orders")) {
            assertThat(api.get("topics/counts/message?offset=0&" + hint)
                            .json()
                            .at("/message/value/text")
                            .asString())
                    .isEqualTo("\"ab\"");
        }
    }

    @Test
    void whatCannotBeDecodedShowsItsBytesAndTheReason() {
        startWithRegistry(Map.of());
        int nulls = register("orders-value", SchemaType.AVRO, "{\"type\": \"array\", \"items\": \"null\"}");
        append("orders", 0, null, WireFormat.of(99, "text".getBytes(UTF_8)));
        append("orders", 0, null, WireFormat.of(nulls, HexFormat.of().parseHex("feffffff0700")));
        append("orders", 0, null, WireFormat.of(nulls, HexFormat.of().parseHex("80e01200")));

        JsonNode found = search("orders", "not nothing").get("messages");

        assertThat(found.at("/2/value/problem").asString()).contains("99 not found");
        assertThat(found.at("/2/value/text").asString()).isEqualTo("000000006374657874");
        assertThat(found.at("/1/value/problem").asString()).contains("too much JSON");
        assertThat(found.at("/0/value/text").asString()).startsWith("[null,").hasSize(200);
        assertThat(api.get("topics/orders/message?offset=2")
                        .json()
                        .at("/message/value/text")
                        .asString())
                .hasSize(256 << 10);
    }

    @Test
    void aSearchReportsWhatASilentRegistryHasHidden() throws IOException {
        try (var silent = new ServerSocket(0)) {
            start(Map.of("console.schema.registry.url", "http://127.0.0.1:" + silent.getLocalPort()));
            append("orders", 0, null, "plain".getBytes(UTF_8));
            for (int id = 1; id <= 10; id++) {
                append("orders", 0, null, WireFormat.of(id, new byte[9]));
            }

            JsonNode found =
                    api.post("topics/orders/search", Map.of("where", "plain")).json();

            assertThat(found.get("messages")).hasSize(1);
            assertThat(found.at("/progress/gaps"))
                    .singleElement()
                    .satisfies(gap -> assertThat(gap.toString()).contains("\"from\":1,\"to\":11", "registry"));
        }
        assertThat(api.get("topics/orders/message?offset=10")
                        .json()
                        .at("/message/value/problem")
                        .asString())
                .contains("does not respond");
        api.get("schemas").error(503);
    }

    @Test
    void anotherRegistryGetsItsLoginWhichStaysSecret() {
        startWithRegistry(SecurityFixtures.brokerSettings());
        SecurityFixtures.addUser(Broker.of(node), "root");
        byte[] riga = order("orders-value", SchemaType.AVRO, RIGA);
        start(Map.of(
                "console.schema.registry.url",
                node.schemaRegistryUrl(),
                "console.schema.registry.basic.auth.user.info",
                "root:" + SecurityFixtures.PASSWORD));
        append("orders", 0, null, riga);

        assertThat(texts("orders", "250", "value")).containsExactly(RIGA);
        assertThat(Broker.of(node).config().describe().toString()).doesNotContain("root:");
    }

    @Test
    void aUserSeesOnlyTheSubjectsThatTheRegistryWouldShow() {
        startWithRegistry(SecurityFixtures.brokerSettings());
        SecurityFixtures.addUser(Broker.of(node), "alice");
        SecurityFixtures.addAcls(Broker.of(node), "ALLOW alice READ TOPIC orders");
        api = api.as("alice", SecurityFixtures.PASSWORD);
        append("orders", 0, null, order("secret-value", SchemaType.AVRO, RIGA));
        register("orders-key", SchemaType.AVRO, "\"string\"");
        register("common/names", SchemaType.AVRO, "\"string\"");

        assertThat(texts("orders", "250", "value")).containsExactly(RIGA);
        assertThat(api.get("schemas").json().findValuesAsString("name")).containsExactly("common/names", "orders-key");
        assertThat(api.get("schemas?topic=orders").json().findValuesAsString("name"))
                .containsExactly("orders-key");
        api.get("schemas/common%2Fnames").json();
        api.get("schemas/secret-value").error(403);
        api.get("schemas/absent-value").error(403);
        api.get("schemas/orders-key?version=2").error(404);
        api.get("schema-ids/1").error(404);
        assertThat(api.get("schema-ids/2?subject=orders-key")
                        .json()
                        .get("subject")
                        .asString())
                .isEqualTo("orders-key");
    }

    @Test
    void textIsNotWrittenToATopicWithASubject() {
        startWithRegistry(Map.of());
        byte[] riga = order("orders-value", SchemaType.AVRO, RIGA);
        append("orders", 0, null, "{".getBytes(UTF_8));
        appendDeadLetter("{".getBytes(UTF_8));
        Map<String, String> json = Map.of("format", "json", "text", RIGA);
        Map<String, String> hex = Map.of("format", "hex", "text", HexFormat.of().formatHex(riga));
        JsonNode letters = await().atMost(Duration.ofSeconds(60))
                .until(
                        () -> api.get("errors").json().at("/topics/0"),
                        topic -> topic.path("count").asInt() == 1);
        Map<String, Object> replay = Map.of(
                "topicId",
                letters.get("topicId"),
                "group",
                letters.at("/groups/0/id"),
                "letter",
                Map.of("partition", 0, "offset", 0),
                "value",
                json);

        assertThat(api.post("topics/orders/produce", Map.of("value", json)).error(409))
                .contains("orders-value");
        assertThat(api.post("errors/dead/replay", replay).error(409)).contains("orders-value");
        api.post("topics/orders/produce", Map.of("key", Map.of("text", "k"), "value", hex))
                .json();

        assertThat(texts("orders", "cents", "value")).containsExactly(RIGA);
    }

    private void appendDeadLetter(byte[] value) {
        append(
                "dead",
                0,
                null,
                value,
                "__streams.errors.exception=java.lang.ArithmeticException",
                "__streams.errors.message=too cheap",
                "__streams.errors.topic=orders",
                "__streams.errors.partition=0",
                "__streams.errors.offset=0");
    }

    @Test
    void aMessageLeadsToItsSchemaAndItsDifferences() {
        Browser.require();
        startWithRegistry(Map.of());
        byte[] riga = order("orders-value", SchemaType.AVRO, RIGA);
        append("orders", 0, WireFormat.of(99, new byte[4]), riga);
        appendDeadLetter(riga);
        register("shop/Size", SchemaType.AVRO, "{\"type\": \"enum\", \"name\": \"Size\", \"symbols\": [\"S\"]}");
        register(
                "orders-value",
                SchemaType.AVRO,
                ORDERS.get(SchemaType.AVRO)
                        .replace("\"int\"}", "\"long\"}, {\"name\": \"size\", \"type\": \"Size\", \"default\": \"S\"}"),
                new SchemaVersion.Reference("Size", "shop/Size", 1));
        search("orders", "250");

        try (Browser browser = Browser.open(api.console(), "errors")) {
            browser.see("too cheap").run("await page.click('.failure > a')");
            browser.see("Rīga", "aside pre")
                    .see("orders-value, version 1", "aside")
                    .click("Replay this one…");
            browser.see("Each record is appended").run("assert.equal(await page.locator('textarea').count(), 0)");
            browser.click("Cancel").go("topics/orders?partition=0&offset=0");
            browser.see("Rīga", "aside pre").see("Schema 99 not found", "aside").checkAccessibility();
            browser.run("assert(await page.getByText('Edit a copy…').isDisabled())");
            browser.click("orders-value, version 1").see("BACKWARD").see("\"int\"", "pre");
            browser.run(
                    "await page.getByLabel('Version').selectOption('2'); await page.getByLabel('Compare with').selectOption('1')");
            browser.see("\"int\"", "del")
                    .see("\"long\"", "ins")
                    .see("\"size\"", "ins")
                    .checkAccessibility();
            browser.run("assert.equal(await page.locator('del').count(), 1)");
            browser.click("shop/Size, version 1").see("symbols");
            browser.go("topics/orders").see("Rīga").click("Schemas").see("orders-value", "tbody");
            browser.go("schemas").see("shop/Size", "tbody").checkAccessibility();
        }
    }
}
