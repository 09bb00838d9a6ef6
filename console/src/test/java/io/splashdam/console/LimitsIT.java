package io.splashdam.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.cluster.security.QuotaEntity;
import io.splashdam.broker.quota.QuotaType;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.console.messages.Records;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Checks that the limits of the broker hold in the console. The users eve and alice have topics that begin with their names. */
@Timeout(300)
class LimitsIT {
    private static final Map<String, Object> LARGE = Map.of("value", Map.of("text", "x".repeat(500_000)));

    private Splashdam node;
    private Api eve;
    private Api alice;

    @BeforeEach
    void open() {
        node = Splashdam.inMemory(SecurityFixtures.brokerSettings());
        for (String user : List.of("eve", "alice")) {
            SecurityFixtures.addUser(Broker.of(node), user);
            SecurityFixtures.addAcls(Broker.of(node), "ALLOW " + user + " ALL TOPIC " + user + "*");
            node.client().createTopic(user, 1, Map.of());
        }
        Api api = new Api(node.console(0));
        eve = api.as("eve", SecurityFixtures.PASSWORD);
        alice = api.as("alice", SecurityFixtures.PASSWORD);
    }

    @AfterEach
    void close() {
        node.close();
    }

    private void limitEve(QuotaType type, double value) {
        SecurityFixtures.setQuota(Broker.of(node), new QuotaEntity("eve", null, null), type, value);
    }

    @Test
    void producingAndReplayingObeyTheQuota() {
        limitEve(QuotaType.PRODUCE, 1_000);
        eve.post("topics/eve/produce", LARGE).json();

        Api.Response refused = eve.post("topics/eve/produce", LARGE);

        assertThat(refused.error(429)).contains("producer_byte_rate of eve");
        assertThat(refused.head()).containsPattern("(?i)retry-after: \\d{3}");
        eve.post("topics/eve/republish", Map.of("partition", 0, "offset", 0, "to", "eve"))
                .error(429);
        addLetters("eve-dead", 1);
        eve.post("errors/eve-dead/replay", selection(awaitLetters(eve, "eve-dead")))
                .error(429);
        assertThat(Broker.of(node).client().highWatermark("eve", 0)).isOne();
        alice.post("topics/alice/produce", LARGE).json();

        limitEve(QuotaType.PRODUCE, 1e9);
        eve.post("topics/eve/produce", LARGE).json();
    }

    @Test
    void readingObeysTheQuota() {
        eve.post("topics/eve/produce", LARGE).json();
        limitEve(QuotaType.FETCH, 1_000);

        eve.post("topics/eve/search", "{}").json();

        assertThat(eve.post("topics/eve/search", "{}").error(429)).contains("consumer_byte_rate");
        eve.get("topics/eve/message?offset=0").error(429);
        eve.get("topics/eve").json();
        alice.post("topics/alice/search", "{}").json();
    }

    @Test
    void creatingTopicsAndProcessorTimeObeyTheirQuotas() {
        limitEve(QuotaType.MUTATION, 0.001);
        eve.post("topics", Map.of("name", "eve-1")).json();
        assertThat(eve.post("topics", Map.of("name", "eve-2")).error(429)).contains("controller_mutation_rate");

        limitEve(QuotaType.REQUEST, 1e-6);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> eve.get("topics").body().contains("request_percentage"));
    }

    @Test
    void controlCharactersInHeadersDoNotMakeAHugePage() {
        String text = "\u0001".repeat(4_500);
        Records.append(
                node,
                "eve",
                0,
                "k",
                "v",
                Collections.nCopies(100, text + "=" + text).toArray(String[]::new));

        Api.Response page = eve.get("topics/eve/message?offset=0");

        assertThat(page.json().at("/message/headers")).hasSize(100);
        assertThat(page.body().length()).isLessThan(1 << 20);
    }

    @Test
    void theDeadLettersOfOneUserDoNotHideThoseOfAnother() {
        for (int i = 0; i < 200; i++) {
            addLetters("alice-" + (100 + i), 1 + (50_000 >> Math.min(i, 20)));
        }
        addLetters("eve-dead", 1);

        assertThat(eve.post("errors/eve-dead/dismiss", selection(awaitLetters(eve, "eve-dead")))
                        .json()
                        .get("count")
                        .asInt())
                .isOne();
    }

    /** Only the last letter has headers, which suffices for the topic to be found. */
    private void addLetters(String topic, int count) {
        node.client().createTopic(topic, 1, Map.of());
        if (count > 1) {
            var batch = new BatchBuilder(1 << 20);
            batch.begin(ByteBuffer.allocate(1 << 20));
            IntStream.range(1, count)
                    .forEach(any -> batch.append(Broker.of(node).clock().millis(), null, new byte[0]));
            Broker.of(node).client().append(topic, 0, batch.build());
        }
        String prefix = "__connect.errors.";
        Records.append(node, topic, 0, "k", "v", prefix + "topic=eve", prefix + "partition=0", prefix + "offset=0");
    }

    private static JsonNode awaitLetters(Api user, String topic) {
        return await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .until(
                        () -> user.get("errors").json().at("/topics/0"),
                        found -> found.path("topic").asString().equals(topic)
                                && found.path("count").asInt() > 0);
    }

    private static Map<String, Object> selection(JsonNode topic) {
        return Map.of("topicId", topic.get("topicId"), "group", topic.at("/groups/0/id"), "ends", topic.get("ends"));
    }
}
