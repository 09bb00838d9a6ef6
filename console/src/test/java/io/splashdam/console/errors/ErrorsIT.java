package io.splashdam.console.errors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.NodeBuilder;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.console.Api;
import io.splashdam.console.Browser;
import io.splashdam.console.messages.Records;
import io.splashdam.console.read.BrokerTopics;
import io.splashdam.console.read.Readers;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.Retry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class ErrorsIT {
    private static final String REPLAY = "errors/dead/replay";

    @TempDir
    Path directory;

    private Splashdam node;
    private Api api;
    private String exchange = "local";

    @BeforeEach
    void open() {
        use(Splashdam.open(directory.resolve("single"), Records.WITH_ACLS));
    }

    private void use(Splashdam opened) {
        node = opened;
        List.of("orders", "dead", "paid").forEach(topic -> node.client().createTopicIfAbsent(topic, 2, Map.of()));
        api = new Api(node.console(0));
    }

    @AfterEach
    void close() {
        node.close();
    }

    private KafkaStreams start(Function<KStream<String, String>, KStream<String, String>> steps) {
        var builder = new StreamsBuilder();
        steps.apply(builder.stream("orders")).to("paid");
        StreamsConfig config = StreamsConfig.of("checkout")
                .with("state.dir", directory.resolve("state"))
                .with("default.key.serde", Serdes.StringSerde.class)
                .with("default.value.serde", Serdes.StringSerde.class)
                .with("exchange", exchange)
                .with("processing.exception.handler", "continue")
                .with("errors.dead.letter.queue.topic.name", "dead");
        var application = new KafkaStreams(builder.build(), config, Embedded.on(node));
        application.start();
        return application;
    }

    /** Writes an order, and its dead letter as Kafka Connect does. */
    private void fail(String key) {
        letter(key, Records.append(node, "orders", 1, key, "v", "trace=1"));
    }

    private void letter(String key, long offset) {
        Records.append(
                node,
                "dead",
                0,
                key,
                "v",
                "trace=1",
                "__connect.errors.topic=orders",
                "__connect.errors.partition=1",
                "__connect.errors.offset=" + offset,
                "__connect.errors.exception.message=Row " + UUID.randomUUID() + " of '" + key + "' is invalid");
    }

    /** Waits until this many letters are open, and selects the first group. */
    static Map<String, Object> select(Api from, int count) {
        JsonNode topic = await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .until(
                        () -> from.get("errors").json().at("/topics/0"),
                        each -> each.path("count").asInt(-1) == count);
        return new HashMap<>(
                Map.of("topicId", topic.get("topicId"), "group", topic.at("/groups/0/id"), "ends", topic.get("ends")));
    }

    private List<String> all(String topic) {
        return Stream.of(0, 1)
                .flatMap(partition -> Records.read(node, topic, partition).stream())
                .toList();
    }

    private void awaitRecords(String topic, int count) {
        await().atMost(Duration.ofMinutes(1)).until(() -> all(topic).size() >= count);
    }

    @Test
    void theDeadLettersOfAnApplicationAreReplayedInTheBrowser() {
        Browser.require();
        var divisor = new AtomicInteger();
        List.of("1", "2", "three").forEach(value -> Records.append(node, "orders", 1, "k", value, "trace=1"));
        try (KafkaStreams application =
                start(orders -> orders.mapValues(value -> "" + Integer.parseInt(value) / divisor.get()))) {
            awaitRecords("dead", 3);
            divisor.set(1);
            try (Browser browser = Browser.open(api.console(), "errors")) {
                browser.run("await page.getByText('NumberFormatException').click()");
                browser.see("Integer.parseInt", "aside").checkAccessibility();
                // The findings follow with the next snapshot.
                await().untilAsserted(() ->
                        assertThat(api.get("overview").body()).contains("3 records failed with 2 different errors"));

                browser.click("Edit and replay…").see("checkout", "dialog").run("await page.fill('textarea', '3')");
                browser.click("Replay").see("2 open dead letters");
                browser.click("Replay…").run("await page.dblclick('dialog .main')");
                browser.see("Replayed 2 dead letters to checkout").see("no open dead letters");
            }
            awaitRecords("paid", 3);
        }
        assertThat(Records.read(node, "orders", 1)).hasSize(3);
        assertThat(all("paid")).containsExactly("k=3[trace, _sd]", "k=1[trace, _sd]", "k=2[trace, _sd]");
    }

    @Test
    void aLetterShowsTheLineOfItsFileInTheBrowser() {
        Browser.require();
        Records.append(
                node,
                "dead",
                0,
                "k",
                "v",
                "__streams.errors.topic=orders",
                "__streams.errors.partition=1",
                "__streams.errors.offset=0",
                "__streams.errors.message=at /units: lots is no number",
                "__streams.errors.place=orders.csv line 17");
        select(api, 1);

        try (Browser browser = Browser.open(api.console(), "errors")) {
            browser.run("await page.getByText('Rejected').click()");
            browser.see("orders.csv line 17", "aside").see("at /units: lots", "aside");
        }
    }

    @Test
    void aSingleLetterShowsItsHttpStatusInTheBrowser() {
        Browser.require();
        Records.append(
                node,
                "dead",
                0,
                "k",
                "v",
                "__connect.errors.exception.message=https://shop.example answered 422 no stock");
        select(api, 1);

        try (Browser browser = Browser.open(api.console(), "errors")) {
            browser.see("answered 422");
        }
    }

    @Test
    void aRecordThatAnOperatorHasChangedIsNotAppendedToItsTopic() {
        Records.append(node, "orders", 1, "a", "original");
        letter("a", 0);

        assertThat(api.post(REPLAY, select(api, 1)).json().get("refused").toString())
                .contains("does not hold the original");
        assertThat(all("orders")).hasSize(1);
    }

    @Test
    void theLettersOfARetryEnterItsStepInTheBrowser() {
        Browser.require();
        var calls = new AtomicInteger();
        Records.append(node, "orders", 1, "k", "1");
        try (KafkaStreams application = start(orders -> orders.mapValues(value -> value + calls.incrementAndGet())
                .retry(Retry.after(Duration.ZERO).withDeadLetters("dead"), Held.as("charge"))
                .mapValues(value -> parse(calls.incrementAndGet() <= 3 ? "" : value)))) {
            select(api, 1);
            try (Browser browser = Browser.open(api.console(), "errors")) {
                browser.click("Replay…").see("enters the retry checkout-charge", "dialog");
                browser.click("Replay").see("Replayed 1 dead letter to checkout-charge");
            }
            awaitRecords("paid", 1);
        }
        assertThat(all("paid")).containsExactly("k=11[splashdam.retry.origin, _sd]");
        assertThat(all("orders")).hasSize(1);
    }

    @Test
    void aServiceThatIsDownIsNamedBeforeThereAreDeadLetters() {
        Browser.require();
        for (int i = 0; i < 100; i++) {
            Records.append(node, "orders", 1, "k", "v");
        }
        try (KafkaStreams application = start(orders -> orders.retry(Retry.after(Duration.ofHours(1)))
                .mapAsync(
                        (key, value, call) -> CompletableFuture.<String>failedFuture(
                                new UncheckedIOException(new ConnectException())),
                        Async.unordered().withRetries(1),
                        Named.as("charge")))) {
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(
                            () -> assertThat(api.get("overview").body())
                                    .contains(
                                            "The last failure was java.io.UncheckedIOException from java.net.ConnectException"));
            assertThat(api.get("streams/checkout/stores/KSTREAM-RETRY-0000000001-store")
                            .error(400))
                    .contains("wait to be forwarded");
            try (Browser browser = Browser.open(api.console(), "streams/checkout?step=node:KSTREAM-RETRY-0000000001")) {
                browser.see("In flight").see("ConnectException");
            }
        }
    }

    @Test
    void aLetterThatHasFailedAgainElsewhereDoesNotReturnToItsRetry() {
        long offset = Records.append(node, "orders", 1, "a", "v");
        Records.append(
                node,
                "dead",
                0,
                "a",
                "v",
                "splashdam.retry.step=other-charge-store/0/id",
                "__streams.errors.topic=orders",
                "__streams.errors.partition=1",
                "__streams.errors.offset=" + offset);

        api.post(REPLAY, select(api, 1)).json();
        assertThat(all("orders")).hasSize(2);
    }

    @Test
    void aLetterOfAnUnknownStepStaysOpen() {
        Records.append(
                node,
                "dead",
                0,
                "a",
                "v",
                "__streams.errors.topic=orders",
                "splashdam.retry.step=other-charge-store/0/id");

        assertThat(api.post(REPLAY, select(api, 1)).error(409)).contains("other-charge-store");
        assertThat(node.client().partitionCount("other-charge-store-replay")).isNotPositive();
    }

    @Test
    void anUpdateOfATableIsNotReplayed() {
        failAfter(orders -> orders.selectKey((key, value) -> value)
                .groupByKey()
                .reduce((a, b) -> b)
                .toStream()
                .mapValues(ErrorsIT::parse));

        assertThat(api.post(REPLAY, select(api, 1)).error(409)).contains("update of a table", "Recalculate instead");
    }

    @Test
    void theFunctionOfAJoinOfStreamsIsNotReplayed() {
        failAfter(orders -> orders.join(
                orders.filter((key, value) -> true),
                (left, right) -> parse(left),
                JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMinutes(1))));

        assertThat(api.post(REPLAY, select(api, 1)).error(409)).contains("keeps its records", "Recalculate instead");
    }

    @Test
    void onlyTheFailedResultOfAFlatMapIsReplayed() throws InterruptedException {
        var divisor = new AtomicInteger();
        Records.append(node, "orders", 1, "k", "1 2 3");
        try (KafkaStreams application = start(orders -> orders.flatMapValues(value -> List.of(value.split(" ")))
                .mapValues(value -> value.equals("2") ? "" + 2 / divisor.get() : value))) {
            Map<String, Object> selection = select(api, 1);
            divisor.set(1);
            api.post(REPLAY, selection).json();
            assertThat(application.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        }
        assertThat(values("paid")).containsExactly("1", "3", "2");
    }

    @Test
    void aRecordThatIsTooLargeForItsLetterIsStillSkipped() throws InterruptedException {
        Records.append(node, "orders", 1, "k", "v");

        catchUp(orders -> orders.flatMapValues(value -> List.of(value.repeat(9 << 20), "1"))
                .mapValues(value -> "" + 1 / (value.equals("1") ? 1 : 0)));

        assertThat(values("paid")).containsExactly("1");
        assertThat(api.post(REPLAY, select(api, 1)).error(409)).contains("too large");
    }

    @Test
    @Tag("soak")
    void aLetterReturnsToItsTopicIfItsStepCanNoLongerBeFound() throws InterruptedException {
        Function<KStream<String, String>, KStream<String, String>> split =
                orders -> orders.flatMapValues(value -> List.of(value, "1"));
        failAfter(split.andThen(parts -> parts.mapValues(ErrorsIT::parse)));
        api.post(REPLAY, select(api, 1)).json();

        catchUp(split.andThen(parts -> parts.filter((key, value) -> true).mapValues(value -> value)));
        assertThat(values("paid")).containsExactly("1");
        await().untilAsserted(() -> assertThat(api.get("errors").body()).contains("have changed"));

        api.post(REPLAY, select(api, 1)).json();
        catchUp(split.andThen(parts -> parts.mapValues(value -> value)));
        assertThat(values("paid")).containsExactly("1", "v");
    }

    @Test
    void aRecordWithoutAnyEffectAlsoPassesAStepThatTheCorrectionHasAdded() throws InterruptedException {
        failAfter(orders -> orders.repartition(Repartitioned.as("moved")).mapValues(ErrorsIT::parse));
        api.post(REPLAY, select(api, 1)).json();

        catchUp(orders -> orders.repartition(Repartitioned.as("moved"))
                .mapValues(value -> value.replace("v", "5"))
                .mapValues(ErrorsIT::parse));

        assertThat(values("paid")).containsExactly("5");
    }

    @Test
    void theNameOfTheInputRecordLeavesTheIdsOfADeduplicationAlone() throws InterruptedException {
        exchange = "packed";
        List.of("1", "1", "2").forEach(value -> Records.append(node, "orders", 1, "k", value));

        catchUp(orders -> orders.deduplicate((key, value) -> value, Duration.ofHours(1)));

        assertThat(all("dead")).isEmpty();
        assertThat(values("paid")).containsExactlyInAnyOrder("1", "2");
        assertThat(all("paid")).allMatch(record -> record.matches("k=\\d\\[(_sd)?]"));
    }

    private void catchUp(Function<KStream<String, String>, KStream<String, String>> steps) throws InterruptedException {
        try (KafkaStreams application = start(steps)) {
            assertThat(application.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
        }
    }

    private List<String> values(String topic) {
        return all(topic).stream()
                .map(record -> record.replaceAll("^k=|\\[.*", ""))
                .toList();
    }

    @Test
    void aRowOfABlockIsReplayedAlsoASecondTime() {
        exchange = "packed";
        var failures = new AtomicInteger(2);
        List.of("1", "2", "3").forEach(value -> Records.append(node, "orders", 1, "k", value, "trace=1"));
        try (KafkaStreams application = start(orders -> orders.repartition()
                .mapValues(value -> parse(value.equals("2") && failures.getAndDecrement() > 0 ? "" : value)))) {
            for (int letters = 1; letters <= 2; letters++) {
                awaitRecords("dead", letters);
                assertThat(api.post(REPLAY, select(api, 1)).body()).contains("\"written\":1");
            }
            awaitRecords("paid", 3);
        }
        assertThat(all("paid")).containsExactly("k=1[trace]", "k=3[trace]", "k=2[trace]");
    }

    private static String parse(String value) {
        return Integer.valueOf(value).toString();
    }

    private void failAfter(Function<KStream<String, String>, KStream<String, String>> steps) {
        Records.append(node, "orders", 1, "k", "v");
        try (KafkaStreams application = start(steps)) {
            awaitRecords("dead", 1);
        }
    }

    @Test
    void eachOriginalIsReplayedOnceDespiteRepetitionsAndARestart() {
        fail("a");
        fail("b");
        letter("a", 0);
        Map<String, Object> seen = select(api, 3);
        fail("late");

        replayAtOnce(seen, api, api);
        node.close();
        open();
        select(api, 1);

        assertThat(api.post(REPLAY, seen).json().get("count").asInt()).isZero();
        assertThat(all("orders"))
                .containsExactly("a=v[trace]", "b=v[trace]", "late=v[trace]", "a=v[trace]", "b=v[trace]");
    }

    private static void replayAtOnce(Map<String, Object> selection, Api first, Api second) {
        var other = CompletableFuture.supplyAsync(() -> second.post(REPLAY, selection));
        assertThat(List.of(first.post(REPLAY, selection), other.join()))
                .allMatch(each -> each.status() == 200 || each.status() == 503);
    }

    @Test
    void aDismissalDoesNotApplyToANewTopicWithTheSameName() {
        fail("a");
        Map<String, Object> old = select(api, 1);
        api.post("errors/dead/dismiss", old).json();
        select(api, 0);

        node.client().deleteTopic("dead");
        node.client().createTopic("dead", 2, Map.of());
        fail("b");

        select(api, 1);
        api.post(REPLAY, old).error(409);
        assertThat(all("orders")).hasSize(2);
    }

    @Test
    void aReplayThatAPowerFailureCouldLoseIsRefused() {
        node.client().deleteTopic("orders");
        node.client().createTopic("orders", 2, Map.of("durability", "os"));
        fail("a");

        assertThat(api.post(REPLAY, select(api, 1)).error(409)).contains("set durability=fsync");
        assertThat(all("orders")).hasSize(1);

        api.post("topics/orders/settings", Map.of("name", "durability", "value", "fsync"))
                .json();
        assertThat(api.post(REPLAY, select(api, 1)).json().get("written").asInt())
                .isOne();
    }

    @Test
    void aLetterWithoutItsOriginalRequiresConsent() {
        fail("a");
        Broker.of(node).client().deleteRecordsBefore("orders", 1, 1).join();
        Map<String, Object> selection = select(api, 1);

        assertThat(api.post(REPLAY, selection).json().get("unverified").asInt()).isOne();
        selection.put("unverified", true);
        api.post(REPLAY, selection).json();

        assertThat(all("orders")).containsExactly("a=v[trace]");
    }

    @Test
    void aLetterOfAnAbortedRecordIsNotReplayed() {
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", node.listen(0), "transactional.id", "shop"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>("orders", 1, "a", "v"));
            producer.flush();
            producer.abortTransaction();
        }
        letter("a", 0);
        assertThat(api.post(REPLAY, select(api, 1)).json().get("refused").toString())
                .contains("aborted");
        assertThat(all("orders")).isEmpty();
    }

    @Test
    void aLargeGroupComesFirst() {
        Records.append(node, "dead", 0, "k", "v");
        for (int i = 0; i < 10; i++) {
            fail("k");
        }
        select(api, 11);
        assertThat(api.get("errors").json().at("/topics/0/groups").findValuesAsString("count"))
                .containsExactly("10", "1");
    }

    @Test
    void theFirstReplayOfAStepRequiresThePermissionToCreateItsTopic() {
        node.client().createTopic("shop-charge-store-changelog", 1, Map.of());
        Records.append(
                node,
                "dead",
                0,
                "a",
                "v",
                "__streams.errors.topic=orders",
                "splashdam.retry.step=shop-charge-store/0/id");
        Map<String, Object> selection = select(api, 1);
        var onlyDescribe = new Acl(
                ResourceType.CLUSTER,
                ResourceType.CLUSTER_NAME,
                false,
                "User:ANONYMOUS",
                "*",
                AclOperation.DESCRIBE,
                true);
        Broker.of(node).securityChanges().createAcls(List.of(onlyDescribe)).join();
        Records.allow(node, AclOperation.READ, "shop-charge-store-replay");
        Records.allow(node, AclOperation.WRITE, "shop-charge-store-replay");

        assertThat(api.post(REPLAY, selection).error(401)).contains("CREATE on the topic shop-charge-store-replay");
        assertThat(node.client().partitionCount("shop-charge-store-replay")).isNotPositive();
        Records.allow(node, AclOperation.CREATE, "shop-charge-store-replay");
        api.post(REPLAY, selection).json();
    }

    @Test
    void aLedgerOfANewerFormatIsNeitherUsedNorChanged() {
        fail("a");
        Map<String, Object> selection = select(api, 1);
        node.client().createTopic(Ledger.TOPIC, 1, Map.of());
        Records.append(node, Ledger.TOPIC, 0, "@format", "2");

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(api.get("errors").body()).contains("format version 2"));
        assertThat(api.post(REPLAY, selection).error(503)).contains("format version 2", "reads up to 1");

        assertThat(node.client().endOffset(Ledger.TOPIC, 0)).isEqualTo(1);
        assertThat(all("orders")).hasSize(1);
    }

    @Test
    void theLedgerForgetsTopicsThatTheNodeDoesNotKnowUntilItLearnsOfANewOne() {
        fail("a");
        api.post("errors/dead/dismiss", select(api, 1)).json();
        UUID dead = Broker.of(node).image().topic("dead").id();
        var letter = new Position(0, 0);
        var readers = new Readers(new BrokerTopics(Broker.of(node)));
        var ledger = new Ledger(new BrokerLetters(Broker.of(node), readers), readers);
        ledger.catchUp();
        ledger.forgetUnknownTopics();
        assertThat(ledger.isHandled(dead, letter)).isTrue();

        Broker.of(node).topics().delete("dead").join();
        ledger.forgetUnknownTopics();
        ledger.catchUp();
        assertThat(ledger.isHandled(dead, letter)).isFalse();
        ledger.onNewTopic();
        ledger.catchUp();
        assertThat(ledger.isHandled(dead, letter)).isTrue();
    }

    @Test
    void theTopicInAHeaderRequiresItsOwnPermission() {
        fail("a");
        Map<String, Object> selection = select(api, 1);

        Records.allow(node, AclOperation.READ, "orders");
        assertThat(api.post(REPLAY, selection).error(401)).contains("WRITE on the topic orders");
        Records.allow(node, AclOperation.DESCRIBE, "dead");
        assertThat(api.post(REPLAY, selection).error(401)).contains("READ on the topic dead");
        assertThat(api.get("errors").body() + api.get("overview").body()).doesNotContain("is invalid");
        Records.allow(node, AclOperation.READ, "dead");
        api.post("errors/dead/dismiss", selection).error(401);
        selection.put("value", Map.of("text", "for a whole group"));
        api.post(REPLAY, selection).error(400);

        assertThat(all("orders")).hasSize(1);
    }

    @Test
    @Tag("soak")
    void twoNodesReplayEachLetterOnceAndSearchAllPartitions() throws IOException {
        node.close();
        use(member(1).quorum("1@" + FreePorts.nextAddress()).open());
        try (Splashdam second = member(2).join(node.listen(0)).open()) {
            var other = new Api(second.console(0));
            for (int round = 1; round <= 10; round++) {
                fail("k" + round);
                select(other, 1);
                Map<String, Object> selection = select(api, 1);
                replayAtOnce(selection, api, other);
                other.post(REPLAY, selection).json();
                select(api, 0);
                select(other, 0);
                awaitRecords("orders", 2 * round);
                assertThat(all("orders")).hasSize(2 * round);
            }
            assertThat(other.post("topics/orders/search", Map.of("partitions", List.of(1), "where", "key = k3"))
                            .json()
                            .findValuesAsString("transaction"))
                    .containsExactly("COMMITTED", "NONE");

            node.close();
            assertThat(other.post("topics/orders/search", "{}").json().at("/progress/gaps"))
                    .hasSize(2);
        }
    }

    private NodeBuilder member(int id) throws IOException {
        return Splashdam.node(directory.resolve("node-" + id)).id(id).listen(FreePorts.nextAddress());
    }
}
