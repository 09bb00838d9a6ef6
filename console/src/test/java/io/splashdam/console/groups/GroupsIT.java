package io.splashdam.console.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.console.Api;
import io.splashdam.console.Browser;
import io.splashdam.console.messages.Records;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

@Timeout(180)
class GroupsIT {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final long MINUTE_MS = 60_000;

    private final Splashdam splashdam = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"));
    private final String bootstrap = splashdam.listen(0);
    private final Api api = new Api(splashdam.console(0));

    /** Writes a batch of records that are 150, 90, 30 and 10 minutes old, a commit marker, an aborted record and its marker. */
    @BeforeEach
    void produce() {
        splashdam.client().createTopic("orders", 1, Map.of());
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrap, "transactional.id", "shop", "linger.ms", 10_000),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int minutes : List.of(150, 90, 30, 10)) {
                var _ = producer.send(new ProducerRecord<>(
                        "orders", 0, System.currentTimeMillis() - minutes * MINUTE_MS, "key", "value"));
            }
            producer.commitTransaction();
            producer.beginTransaction();
            var _ = producer.send(new ProducerRecord<>("orders", "aborted"));
            producer.flush();
            producer.abortTransaction();
        }
        await().until(() -> splashdam.client().endOffset("orders", 0) == 7);
        commit("billing", 4);
    }

    @AfterEach
    void stop() {
        splashdam.close();
    }

    private void commit(String group, long offset) {
        Broker.of(splashdam)
                .client()
                .groupOffsets()
                .commit(group, Map.of(ORDERS, offset))
                .join();
    }

    private long committed(String group) {
        return Broker.of(splashdam)
                .client()
                .groupOffsets()
                .committed(group)
                .join()
                .get(ORDERS);
    }

    @Test
    void showsAShareGroupWithItsMembersAndLag() throws Exception {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrap,
                "group.id",
                "workers",
                "client.id",
                "clerk",
                "share.acknowledgement.mode",
                "explicit");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
                var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            admin.alterShareGroupOffsets("workers", Map.of(new org.apache.kafka.common.TopicPartition("orders", 0), 0L))
                    .all()
                    .get();
            worker.subscribe(List.of("orders"));
            // The worker keeps the lock of the first record, and completes all others.
            for (boolean hasLast = false; !hasLast; worker.commitSync()) {
                for (var order : worker.poll(Duration.ofMillis(100))) {
                    worker.acknowledge(order, order.offset() == 0 ? AcknowledgeType.RENEW : AcknowledgeType.ACCEPT);
                    hasLast |= order.value().equals("aborted");
                }
            }

            await().untilAsserted(() -> {
                JsonNode details = api.get("groups/workers").json();
                assertThat(details.at("/group/type").asString()).isEqualTo("share");
                assertThat(details.at("/group/lag").asLong()).isBetween(1L, 2L);
                assertThat(details.at("/partitions/rows/0/members").asInt()).isEqualTo(1);
                assertThat(details.at("/members/0/clientId").asString()).isEqualTo("clerk");
            });
            try (Browser browser = Browser.open(api.console(), "")) {
                browser.click("Groups")
                        .click("workers")
                        .see("Start offset")
                        .see("Exhausted")
                        .checkAccessibility();
                browser.go("topics/orders?partition=0&offset=1").see("may be open", "aside");
            }
        }
    }

    @Test
    void lagLeavesOutMarkersAndAbortedRecords() {
        commit("reports", 1);

        await().untilAsserted(() -> {
            JsonNode rows = api.get("groups?sort=-lag").json().get("rows");
            assertThat(rows.findValuesAsString("id")).containsExactly("reports", "billing");
            assertThat(rows.findValuesAsString("lag")).containsExactly("3", "0");
            assertThat(rows.at("/0/lagMs").asLong()).isBetween(90 * MINUTE_MS, 100 * MINUTE_MS);
            assertThat(rows.at("/1/lagMs").asLong()).isZero();
        });
    }

    @Test
    void lagAndResetIncludeThePartitionsWithoutACommit() throws Exception {
        splashdam.client().createTopic("clicks", 3, Map.of());
        for (int i = 0; i < 12; i++) {
            Records.append(splashdam, "clicks", i % 3, "key", "value");
        }
        Broker.of(splashdam).client().deleteRecordsBefore("clicks", 2, 2).join();
        var offsets = Broker.of(splashdam).client().groupOffsets();
        offsets.commit("late", Map.of(new TopicPartition("clicks", 0), 1L)).join();

        await().untilAsserted(() -> {
            JsonNode details = api.get("groups/late").json();
            assertThat(details.at("/group/lag").asLong()).isEqualTo(3 + 4 + 2);
            assertThat(details.at("/group/deleted").asLong()).isZero();
        });
        assertThat(api.get("topics/clicks/message?partition=2&offset=3")
                        .json()
                        .at("/groups/0/behind")
                        .asLong())
                .isEqualTo(2);
        assertThat(api.send("GET /metrics", "").body())
                .containsPattern("kafka_consumergroup_lag.*\"late\".*partition=\"2\".* 2\n");
        try (Browser browser = Browser.open(api.console(), "groups/late")) {
            browser.see("none", "tbody")
                    .click("Reset offsets…")
                    .run("await page.locator('dialog select').selectOption('latest')");
            browser.see("skip 9").see("no offset in 2 partitions").click("Reset offsets");
            await().untilAsserted(() ->
                    assertThat(offsets.committed("late").join().values()).containsExactly(4L, 4L, 4L));
        }
    }

    @Test
    void aGroupMayBeNamedLikeAParentDirectory() {
        commit("..", 4);
        try (Browser browser = Browser.open(api.console(), "groups")) {
            browser.click("..").see("Committed offset");
        }
    }

    @Test
    void resetsAGroupByOneHourInThreeClicks() {
        String group = "a/b ?<i>#%";
        commit(group, 4);
        try (Browser browser = Browser.open(api.console(), "")) {
            browser.click("Groups")
                    .click("Reset " + group)
                    .see("will read 2 offsets again")
                    .checkAccessibility()
                    .click("Reset offsets");
            browser.see("30 min", "tbody")
                    .checkAccessibility()
                    .click(group)
                    .see("Committed offset")
                    .checkAccessibility();
        }
        assertThat(committed(group)).isEqualTo(2);
        assertThat(committed("billing")).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void showsTheMembersAndDoesNotResetTheirOffsets(String protocol) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrap,
                "group.id",
                "billing",
                "client.id",
                "clerk",
                "group.protocol",
                protocol,
                "enable.auto.commit",
                false,
                "fetch.max.wait.ms",
                20);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            await().pollInSameThread()
                    .until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());

            assertThat(api.get("groups/billing")
                            .json()
                            .at("/partitions/rows/0/clientId")
                            .asString())
                    .isEqualTo("clerk");
            assertThat(api.post("groups/billing/reset", moves(4, 0)).error(409)).contains("stop its consumers");
        }
        assertThat(committed("billing")).isEqualTo(4);
    }

    @Test
    void refusesAnOutdatedOrImpossiblePlan() {
        assertThat(api.post("groups/billing/reset", moves(3, 0)).error(409)).contains("plan the reset again");
        assertThat(api.post("groups/billing/reset", moves(4, 8)).error(409)).contains("has 0 to 7");
        assertThat(api.post("groups/biling/reset", moves(4, 0)).error(404)).contains("no group biling");
        assertThat(api.post("groups/billing/reset-plan", Map.of("to", "time")).error(400))
                .contains("requires timeMs");
        assertThat(committed("billing")).isEqualTo(4);
    }

    @Test
    void aGroupThatIsLeftOutDoesNotAffectOthers() {
        commit("x".repeat(504), 0);
        api.post("groups/billing/reset", moves(4, 0)).json();
        assertThat(committed("billing")).isZero();
        assertThat(api.get("status").body()).contains("has left out 1");
        assertThat(api.get("transactions").body()).contains("\"isComplete\":true");
    }

    @Test
    void aGroupThatIsLeftOutStillShowsThatItsApplicationRuns() {
        String id = "x".repeat(500);
        commit(id, 4);
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "group.id", id + "-running");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            await().pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(20));
                return !consumer.assignment().isEmpty();
            });

            assertThat(api.post("groups/" + id + "/reset", moves(4, 0)).error(409))
                    .contains("stop its consumers");
        }
    }

    @Test
    void showsTheOffsetsThatWereDeletedBeforeTheyWereRead() {
        commit("late", 0);
        Broker.of(splashdam).client().deleteRecordsBefore("orders", 0, 3).join();
        assertThat(api.get("groups").json().findValuesAsString("deleted")).containsExactly("0", "3");
    }

    @Test
    void anAssignmentCountsOnlyPartitionsThatExistAndEachOnce() {
        var claimed = IntStream.range(0, 30_000)
                .mapToObj(i -> new org.apache.kafka.common.TopicPartition(i < 99 ? "orders" : "other", i % 2))
                .toList();
        ByteBuffer assignment = ConsumerProtocol.serializeAssignment(new ConsumerPartitionAssignor.Assignment(claimed));
        assertThat(Members.partitions(Broker.of(splashdam).image(), assignment, new HashSet<>()))
                .containsExactly("orders-0");
    }

    private static OffsetReset.Moves moves(long from, long to) {
        return new OffsetReset.Moves(List.of(new OffsetReset.Move("orders", 0, from, to)));
    }
}
