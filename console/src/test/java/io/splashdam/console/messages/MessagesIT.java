package io.splashdam.console.messages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.process.Soak;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.console.Api;
import io.splashdam.console.Browser;
import io.splashdam.console.http.Json;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class MessagesIT {
    private static final String SEARCH = "topics/orders/search";
    private static final String PRODUCE = "topics/orders/produce";
    private static final String MARKUP = "<img src=x onerror=alert(1)>";

    @TempDir
    Path directory;

    private Splashdam node;
    private Api api;

    @BeforeEach
    void open() {
        node = Splashdam.open(directory, Records.WITH_ACLS);
        node.client().createTopic("orders", 3, Map.of("durability", "os", "max.message.bytes", "2000"));
        api = new Api(node.console(0));
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void aKeyIsFoundAndItsMessageIsShownExactly() {
        findAmong(30_000);
    }

    @Test
    @Tag("soak")
    void aKeyIsFoundAmongMillionsOfMessages() {
        findAmong(Soak.size(10_000_000));
    }

    @Test
    void anEditedCopyKeepsItsPartitionAndItsLineBreaks() {
        // Kafka's partitioner would choose partition 2 for this key.
        Records.append(node, "orders", 0, "k", "one\r\ntwo\nthree\r\n");
        try (Browser browser = Browser.open(api.console(), "topics/orders?partition=0&offset=0")) {
            browser.click("Edit a copy…").run("await page.locator('dialog textarea').nth(1).focus()");
            browser.run("await page.keyboard.press('Control+End'); await page.keyboard.type('four\\nfive')");
            browser.click("Produce").see("offset 1", "aside");
        }
        assertThat(Records.read(node, "orders", 0).getLast()).isEqualTo("k=one\r\ntwo\nthree\r\nfour\r\nfive[]");
    }

    @Test
    void theLinkOfAPartitionAndTheOptionsKeepWhatWasChosen() {
        Records.append(node, "orders", 0, "a", "oak");
        Records.append(node, "orders", 1, "b", "oak");
        Records.append(node, "orders", 1, "c", "elm");
        try (Browser browser = Browser.open(api.console(), "topics/orders/partitions")) {
            browser.click("1").see("2 messages");
            browser.run("await page.fill('#where', 'oak'); await page.getByLabel('Time range').selectOption('other')");
            browser.run("await page.locator('dialog input').first().fill('2020-01-01T00:00')");
            browser.click("Apply").see("1 match in 2 messages");
        }
    }

    @Test
    void escapeClosesADialogAfterAnError() {
        Records.append(node, "orders", 0, "k", "v");
        try (Browser browser = Browser.open(api.console(), "topics/orders?partition=0&offset=0")) {
            browser.click("Republish…").run("await page.fill('dialog input', 'missing')");
            // A browser takes the focus from the button while that is disabled.
            browser.click("Republish")
                    .see("missing", "dialog [role=alert]")
                    .run("await page.evaluate(() => document.activeElement.blur())");
            browser.run(
                    "await page.keyboard.press('Escape'); await page.locator('dialog').waitFor({ state: 'detached' })");
            browser.see("offset 0", "aside");
        }
    }

    private void findAmong(int count) {
        Browser.require();
        Records.append(
                node, "orders", 1, MARKUP, "{\"id\":9007199254740993,\"note\":\"" + MARKUP + "\"}", "<b>=" + MARKUP);
        fill(count);
        try (Browser browser = Browser.open(api.console(), "topics/orders")) {
            search(browser, "key = '" + MARKUP + "'")
                    .see(String.format(Locale.ROOT, "1 match in %,d messages", count + 1));
            browser.see("9007199254740993", "tbody").run("await page.click('tbody a')");
            browser.see("9007199254740993", "aside")
                    .see(MARKUP, "aside h2")
                    .see(MARKUP, "aside pre")
                    .see(MARKUP, "aside dl");
            browser.checkAccessibility().run("assert.equal(await page.locator('main img').count(), 0)");
        }
    }

    private void fill(int count) {
        var batch = new BatchBuilder();
        for (int id = 0; id < count; id += 1_000) {
            batch.begin(ByteBuffer.allocate(64 << 10));
            for (int each = id; each < id + 1_000; each++) {
                batch.append(
                        Broker.of(node).clock().millis(),
                        ("o-" + each).getBytes(UTF_8),
                        ("{\"id\":" + each + "}").getBytes(UTF_8));
            }
            Broker.of(node).client().append("orders", id % 3, batch.build());
        }
    }

    private static Browser search(Browser browser, String filter) {
        browser.run("await page.fill('#where', " + Json.write(filter) + "); await page.press('#where', 'Enter')");
        return browser;
    }

    @Test
    void everyMatchIsReachableAndTheTailShowsWhatIsProduced() {
        fill(1_000);
        try (Browser browser = Browser.open(api.console(), "topics/orders")) {
            search(browser, "id < 150").see("At position 1");
            search(browser, "value.id < 150").see("150 matches in 1,000 messages");
            browser.click("Older").see("101–150").see("o-0").click("Newer").see("o-149");

            browser.click("Live tail")
                    .click("Produce…")
                    .run("await page.locator('textarea').last().fill('{\"id\": -7}')");
            browser.click("Produce").see("-7", "aside").see("-7", "tbody").run("await page.mouse.move(0, 0)");
            fill(1_000);
            browser.see("o-149", "tbody").see("up to 50 skipped");
        }
    }

    @Test
    void theRowsOfABlockAreSearchedAndShown() {
        // Two rows: a=x and b=y.
        var batch = new BatchBuilder();
        batch.begin(ByteBuffer.allocate(128));
        batch.append(Broker.of(node).clock().millis(), null, "splashdam-rows\1\2\2a\2x\0\2\2b\2y\0".getBytes(UTF_8));
        Broker.of(node).client().append("orders", 0, batch.build());
        try (Browser browser = Browser.open(api.console(), "topics/orders")) {
            search(browser, "key = b and value = y").see("1 match").run("await page.click('tbody a')");
            browser.see("1970-01-01T00:00:00.002Z", "aside");
            search(browser, "key = b and value = x").see("0 matches");
        }
    }

    @Test
    void theTimeRangeAppliesToTheRowsOfABlock() {
        node.client().createTopic("app-repartition", 1, Map.of());
        // The rows have the times 1 and 2.
        var batch = new BatchBuilder();
        batch.begin(ByteBuffer.allocate(128));
        batch.append(0, null, "splashdam-rows\1\2\2a\2x\0\2\2b\2y\0".getBytes(UTF_8));
        Broker.of(node).client().append("app-repartition", 0, batch.build());

        assertThat(List.of("{\"fromMs\":2}", "{\"fromMs\":3}", "{\"toMs\":0}"))
                .map(range -> api.post(SEARCH.replace("orders", "app-repartition"), range)
                        .json()
                        .at("/progress/matches")
                        .asInt())
                .containsExactly(1, 0, 0);
    }

    @Test
    void uncommittedMessagesAreCountedAndShownOnRequest() {
        Map<String, Object> settings = Map.of("bootstrap.servers", node.listen(0), "transactional.id", "shop");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            for (Runnable end : List.<Runnable>of(
                    producer::abortTransaction, producer::commitTransaction, producer::abortTransaction, () -> {})) {
                producer.beginTransaction();
                var _ = producer.send(new ProducerRecord<>("orders", 0, "k", "v"));
                producer.flush();
                end.run();
            }
            Records.append(node, "orders", 0, "k", "v");

            JsonNode found = api.post(SEARCH, "{\"partitions\":[0]}").json();
            assertThat(found.findValuesAsString("transaction")).containsExactly("NONE", "COMMITTED");
            assertThat(found.at("/progress/uncommitted").asInt()).isEqualTo(3);
            assertThat(api.post(SEARCH, "{\"partitions\":[0],\"uncommitted\":true}")
                            .json()
                            .findValuesAsString("transaction"))
                    .containsExactly("NONE", "OPEN", "ABORTED", "COMMITTED", "ABORTED");
        }
    }

    @Test
    void aTombstoneGetsThePartitionOfKafkasProducerAndIsRepublishedWithItsBytes() throws Exception {
        int partition;
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", node.listen(0)), new StringSerializer(), new StringSerializer())) {
            partition = producer.send(new ProducerRecord<>("orders", "Rīga", "v"))
                    .get()
                    .partition();
        }

        api.post(PRODUCE, """
                {"key": {"text": "Rīga"}, "headers": [{"name": "h", "value": {"format": "hex", "text": "ff00fe"}}]}""").json();
        api.post("topics/orders/republish", Map.of("partition", partition, "offset", 1, "to", "orders"))
                .json();

        assertThat(Records.read(node, "orders", partition)).containsExactly("Rīga=v[]", "Rīga=null[h]", "Rīga=null[h]");
        assertThat(api.get("topics/orders/message?offset=2&partition=" + partition)
                        .body())
                .contains("ff00fe");
    }

    @Test
    void badInputIsRefusedAndChangesNothing() {
        String id = Broker.of(node).image().topic("orders").id().toString();
        Stream.of(
                        "'where':'('",
                        "'limit':101",
                        "'partitions':[3]",
                        "'partitions':[null]",
                        "'cursor':'x'",
                        "'after':'x'",
                        "'keyFormat':'avro'",
                        "'cursor':'" + id + ".0.0.5.0.0'",
                        "'columns':['a b']",
                        "'fromMs':2,'toMs':1",
                        "'positions':[{'partition':9,'offset':0}]")
                .forEach(field ->
                        api.post(SEARCH, "{" + field.replace('\'', '"') + "}").error(400));
        Stream.of(
                        "",
                        "'value':{}",
                        "'value':{'format':'json','text':'{'}",
                        "'value':{'format':'int','text':'1.5'}",
                        "'key':{'text':''},'partition':3",
                        "'value':{'text':'" + "x".repeat(2_000) + "'}")
                .forEach(field ->
                        api.post(PRODUCE, "{" + field.replace('\'', '"') + "}").error(400));
        Broker.of(node)
                .client()
                .groupOffsets()
                .commit("g", Map.of(new TopicPartition("orders", 0), 0L))
                .join();
        assertThat(api.post("topics/__consumer_offsets/produce", Map.of("key", Map.of("text", "k")))
                        .error(400))
                .contains("internal");
        api.get("topics/orders/message?offset=0").error(404);
        api.post("topics/missing/search", "{}").error(404);

        assertThat(IntStream.range(0, 3))
                .allMatch(partition -> Broker.of(node).client().highWatermark("orders", partition) == 0);
    }

    @Test
    void readingAndWritingRequireTheirPermissions() {
        node.client().createTopic("inbox", 1, Map.of());
        Records.append(node, "orders", 0, "k", "v");
        Records.allow(node, AclOperation.READ, "orders");
        Records.allow(node, AclOperation.WRITE, "inbox");

        api.post("topics/orders/republish", Map.of("partition", 0, "offset", 0, "to", "inbox"))
                .json();

        api.post(PRODUCE, Map.of("key", Map.of("text", "k"))).error(401);
        api.post("topics/orders/republish", Map.of("partition", 0, "offset", 0, "to", "orders"))
                .error(401);
        api.post("topics/inbox/republish", Map.of("partition", 0, "offset", 0, "to", "inbox"))
                .error(401);
        api.post("topics/inbox/search", "{}").error(401);
        api.get("topics/inbox/message?offset=0").error(401);
    }
}
