package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.TimeLapse;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.state.Stores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that an application continues exactly after a quiet time or a stop, or says what has been lost. */
class QuietApplicationIT {
    private static final Duration MONTH = Duration.ofDays(30);

    @TempDir
    Path temp;

    private Rig open(Map<String, String> ofBroker) {
        return new Rig(temp, Splashdam.open(temp.resolve("data"), ofBroker)).withoutWait();
    }

    private static void count(StreamsBuilder builder) {
        builder.<String, String>stream("events")
                .groupByKey()
                .count(Materialized.as("counts"))
                .toStream()
                .mapValues((key, count) -> key + "=" + count)
                .to("out");
    }

    /** The key is {@code a} in partition 0, and {@code d} in partition 1. */
    private static void write(Rig rig, String key, int records) {
        try (var writer = TopicWriter.of(rig.splashdam, "events", Serdes.String(), Serdes.String())) {
            for (int i = 0; i < records; i++) {
                writer.write(key, "event", System.currentTimeMillis());
            }
        }
    }

    private static Collection<String> counts(Rig rig) {
        return TopicReader.latest(rig.splashdam, "out", Serdes.String(), Serdes.String())
                .values();
    }

    private static List<DroppedRecords> run(Rig rig, Mode mode) throws InterruptedException {
        KafkaStreams app = rig.start(mode, QuietApplicationIT::count);
        Rig.catchUp(app);
        app.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
        return app.droppedRecords();
    }

    @ParameterizedTest
    @EnumSource
    void countsContinueAfterAMonth(Mode mode) throws Exception {
        try (Rig rig = open(Map.of())) {
            rig.client.createTopic("events", 2, Map.of("retention.ms", "-1"));
            write(rig, "a", 10);
            write(rig, "d", 10);
            run(rig, mode);
        }

        TimeLapse.pass(temp.resolve("data"), MONTH);

        try (Rig rig = open(Map.of())) {
            write(rig, "a", 1);
            write(rig, "d", 1);
            assertThat(run(rig, mode)).isEmpty();
            assertThat(counts(rig)).containsExactlyInAnyOrder("a=11", "d=11");
        }
    }

    /** The window waits for all tasks that write its topic, and their offsets tell how far they have come. */
    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    @Tag("soak")
    void windowBehindAnOwnTopicOutlastsTheRetentionOfAQuietOffset(Mode mode) throws Exception {
        try (Rig rig = new Rig(
                        temp, Map.of("offsets.retention.minutes", "1", "offsets.retention.check.interval.ms", "20"))
                .withoutWait()) {
            rig.client.createTopic("events", 2, Map.of());
            rig.client.createTopic("own", 2, Map.of());
            rig.lines.writeByKey("events", "d", "event", 1);
            rig.lines.writeByKey("events", "a", "event", 2);
            Rig.catchUp(rig.start(mode, builder -> {
                builder.stream("events").selectKey((key, value) -> "all").to("own");
                countByDay(builder, "own");
            }));
            var offsets = rig.client.groupOffsets();
            offsets.commit("control", offsets.committed("app").join()).join();
            await().atMost(Duration.ofMinutes(3))
                    .during(Duration.ofSeconds(3))
                    .until(() -> offsets.committed("control").join().isEmpty());

            rig.lines.writeByKey("events", "a", "event", 3);

            Rig.eventually(() -> assertThat(counts(rig)).containsExactly("all=3"));
        }
    }

    /** Kafka Streams has created the changelog. The store is in memory, so each start restores it. */
    @ParameterizedTest
    @CsvSource({"true, k=2", "false, k=1"})
    void windowOfOldEventsSurvivesWithTheRecommendedRetention(boolean isFollowed, String count) throws Exception {
        String changelog = "app-days-changelog";
        try (Rig rig = open(Map.of());
                LogCapture log = new LogCapture()) {
            rig.client.createTopic(changelog, 1, Map.of("cleanup.policy", "compact,delete", "retention.ms", "2d"));
            rig.lines.writeByKey("in", "k", "event", 1);
            Rig.catchUp(
                    rig.start(Mode.EMBEDDED, builder -> countByDay(builder, "in"), "repartition.purge.interval.ms", 0));
            Rig.eventually(() -> assertThat(log.text()).contains(changelog, "Set retention.ms=-1"));
            if (isFollowed) {
                Broker.of(rig.splashdam)
                        .topics()
                        .replaceConfigs(
                                changelog, Map.of("cleanup.policy", "compact,delete", "retention.ms", "-1"), false)
                        .join();
            }
        }
        TimeLapse.pass(temp.resolve("data"), MONTH);

        try (Rig rig = open(Map.of())) {
            rig.lines.writeByKey("in", "k", "event", 2);
            Rig.catchUp(rig.start(Mode.EMBEDDED, builder -> countByDay(builder, "in")));
            assertThat(counts(rig)).containsExactly(count);
        }
    }

    /** Each version gets its own segment. The second start has an empty state directory, and restores the store. */
    @ParameterizedTest
    @CsvSource({"true, price 1", "false, price null"})
    void oldVersionSurvivesWithTheRecommendedCompactionLag(boolean isFollowed, String price) throws Exception {
        String changelog = "app-prices-changelog";
        String lag = "min.compaction.lag.ms";
        var settings = new HashMap<>(Map.of("cleanup.policy", "compact", "segment.ms", "1", lag, "3d"));
        try (Rig rig = open(Map.of("log.cleaner.backoff.ms", "1h"));
                LogCapture log = new LogCapture()) {
            rig.client.createTopic(changelog, 1, settings);
            rig.client.createTopic("prices", 1, Map.of());
            rig.client.createTopic("orders", 1, Map.of());
            KafkaStreams app = rig.start(Mode.EMBEDDED, QuietApplicationIT::price, "repartition.purge.interval.ms", 0);
            for (int version = 1; version <= 3; version++) {
                rig.lines.writeByKey("prices", "k", String.valueOf(version), version * 10L);
                Rig.catchUp(app);
                Rig.eventually(() -> assertThat(log.text()).contains(changelog, "Set " + lag + "=" + Long.MAX_VALUE));
                if (isFollowed && version == 1) {
                    settings.put(lag, String.valueOf(Long.MAX_VALUE));
                    var topics = Broker.of(rig.splashdam).topics();
                    topics.replaceConfigs(changelog, settings, false).join();
                }
            }
        }
        TimeLapse.pass(temp.resolve("data"), MONTH);

        try (Rig rig = open(Map.of())) {
            rig.lines.writeByKey("orders", "k", "order", 15);
            String empty = temp.resolve("empty").toString();
            Rig.catchUp(rig.start(Mode.EMBEDDED, QuietApplicationIT::price, "state.dir", empty));
            assertThat(counts(rig)).containsExactly(price);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED"})
    void oldVersionsAreNotCompactedUntilAllTasksHaveRecentOnes(Mode mode) throws Exception {
        try (Rig rig = open(Map.of("log.cleaner.backoff.ms", "1h", "log.roll.ms", "1"));
                LogCapture log = new LogCapture()) {
            rig.client.createTopic("prices", 2, Map.of());
            rig.client.createTopic("orders", 2, Map.of());
            rig.client.createTopic("clicks", 2, Map.of());
            KafkaStreams app = rig.start(mode, QuietApplicationIT::priceAndClicks);
            rig.lines.writeByKey("prices", "d", "other partition", 10);
            for (int version = 1; version <= 3; version++) {
                rig.lines.writeByKey("prices", "a", String.valueOf(version), version * 10L);
                Rig.catchUp(app);
            }
            assertThat(log.text()).doesNotContain("will remove records");
        }
        TimeLapse.pass(temp.resolve("data"), MONTH);

        try (Rig rig = open(Map.of())) {
            rig.lines.writeByKey("orders", "a", "order", 15);
            // Another sub-topology is ahead in the partition whose prices are old.
            rig.lines.writeByKey("clicks", "d", "click", System.currentTimeMillis());
            for (String key : List.of("a", "d")) {
                rig.lines.writeByKey("prices", key, "recent", System.currentTimeMillis());
                String empty = temp.resolve(key).toString();
                try (KafkaStreams app = rig.start(
                        mode,
                        QuietApplicationIT::priceAndClicks,
                        "state.dir",
                        empty,
                        "repartition.purge.interval.ms",
                        0)) {
                    Rig.catchUp(app);
                    rig.lines.writeByKey("prices", key, "next", System.currentTimeMillis());
                    Rig.catchUp(app);
                }
                assertThat(counts(rig)).containsExactly("price 1");
                assertThat(Broker.of(rig.splashdam)
                                .topics()
                                .settingsOf(rig.client.cluster().topic("app-prices-changelog")))
                        .containsEntry("min.compaction.lag.ms", key.equals("a") ? "9223372036854775806" : "172800000");
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"STANDALONE"})
    @Tag("soak")
    void oldVersionsAreNotCompactedUntilAllTasksHaveRecentOnesOverTcp(Mode mode) throws Exception {
        oldVersionsAreNotCompactedUntilAllTasksHaveRecentOnes(mode);
    }

    /** The only partition of the input is recent, and says nothing about the tasks behind the exchange. */
    @Test
    void oldVersionsBehindAnExchangeAreNotCompacted() throws Exception {
        try (Rig rig = open(Map.of())) {
            rig.client.createTopic("prices", 1, Map.of());
            var store = Stores.persistentVersionedKeyValueStore("prices", Duration.ofDays(1));
            KafkaStreams app = rig.start(
                    Mode.EMBEDDED,
                    builder -> builder.<String, String>stream("prices")
                            .repartition(Repartitioned.numberOfPartitions(2))
                            .toTable(Materialized.<String, String>as(store)),
                    "repartition.purge.interval.ms",
                    0);
            rig.lines.writeByKey("prices", "d", "old", 10);
            Rig.catchUp(app);
            for (String key : List.of("a", "d")) {
                for (int commit = 0; commit < 4; commit++) {
                    rig.lines.writeByKey("prices", key, "recent", System.currentTimeMillis());
                    Rig.catchUp(app);
                }
                assertThat(Broker.of(rig.splashdam)
                                .topics()
                                .settingsOf(rig.client.cluster().topic("app-prices-changelog")))
                        .containsEntry("min.compaction.lag.ms", key.equals("a") ? "9223372036854775806" : "172800000");
            }
        }
    }

    private static void priceAndClicks(StreamsBuilder builder) {
        price(builder);
        builder.stream("clicks").foreach((key, click) -> {});
    }

    private static void price(StreamsBuilder builder) {
        var store = Stores.persistentVersionedKeyValueStore("prices", Duration.ofDays(1));
        var prices = builder.table("prices", Materialized.<String, String>as(store));
        builder.<String, String>stream("orders")
                .leftJoin(prices, (order, price) -> "price " + price)
                .to("out");
    }

    private static void countByDay(StreamsBuilder builder, String topic) {
        builder.<String, String>stream(topic)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1)))
                .count(Materialized.as("days"))
                .toStream((window, count) -> window.key())
                .mapValues((key, count) -> key + "=" + count)
                .to("out", Produced.with(Serdes.String(), Serdes.String()));
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void inputThatExpiresUnreadIsCountedAlsoInAPartitionThatWasEmpty(Mode mode) throws Exception {
        try (Rig rig = open(Map.of())) {
            rig.client.createTopic("events", 2, Map.of());
            write(rig, "a", 10);
            run(rig, mode);
            write(rig, "a", 3);
            write(rig, "d", 4);
        }

        TimeLapse.pass(temp.resolve("data"), MONTH);

        try (Rig rig = open(Map.of())) {
            assertThat(run(rig, mode))
                    .singleElement()
                    .asString()
                    .contains("were deleted before they were read: 7 so far", "topic events");
            assertThat(run(rig, mode)).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED"})
    void lostOffsetIsRefusedUntilItIsSet(Mode mode) throws Exception {
        try (Rig rig = new Rig(temp).withoutWait();
                Admin admin = Admin.create(Map.of("bootstrap.servers", rig.bootstrap()))) {
            rig.client.createTopic("events", 2, Map.of());
            write(rig, "a", 10);
            write(rig, "d", 10);
            run(rig, mode);
            var lost = new TopicPartition("events", 1);
            admin.deleteConsumerGroupOffsets("app", Set.of(lost)).all().get();
            write(rig, "d", 1);

            try (KafkaStreams app = rig.start(mode, QuietApplicationIT::count)) {
                assertThat(Rig.failureOf(app))
                        .hasMessageContainingAll("no committed offset for events-1", "--reset-offsets");
            }

            // A member that has failed stays in its group until its session ends.
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .untilAsserted(() -> admin.alterConsumerGroupOffsets("app", Map.of(lost, new OffsetAndMetadata(10)))
                            .all()
                            .get());
            run(rig, mode);
            assertThat(counts(rig)).containsExactlyInAnyOrder("a=10", "d=11");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MEMBER"})
    @Tag("soak")
    void lostOffsetIsRefusedUntilItIsSetOverTcp(Mode mode) throws Exception {
        lostOffsetIsRefusedUntilItIsSet(mode);
    }

    @ParameterizedTest
    @EnumSource
    void runningApplicationOutlastsItsProducerIdAndTransactionalId(Mode mode) throws Exception {
        try (Rig rig = open(Map.of(
                        "producer.id.expiration.ms",
                        "500",
                        "log.retention.check.interval.ms",
                        "20",
                        "transactional.id.expiration.ms",
                        "1000",
                        "transaction.remove.expired.transaction.cleanup.interval.ms",
                        "20"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", rig.bootstrap()))) {
            rig.client.createTopic("events", 2, Map.of());
            write(rig, "a", 10);
            KafkaStreams app = rig.start(mode, QuietApplicationIT::count);
            Rig.catchUp(app);
            var out = new TopicPartition("out", 0);
            Rig.eventually(() -> {
                assertThat(admin.describeProducers(Set.of(out))
                                .partitionResult(out)
                                .get()
                                .activeProducers())
                        .isEmpty();
                assertThat(admin.listTransactions().all().get()).hasSize(mode == Mode.EMBEDDED ? 1 : 0);
            });

            write(rig, "a", 1);

            Rig.catchUp(app);
            assertThat(counts(rig)).containsExactly("a=11");
        }
    }

    @Test
    void runningApplicationRenewsTheOffsetOfAQuietPartition() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait();
                Admin admin = Admin.create(Map.of("bootstrap.servers", rig.bootstrap()))) {
            rig.lines.writeKeys("in", 10);
            Rig.catchUp(rig.start(Mode.STANDALONE, Rig::copy));

            admin.deleteConsumerGroupOffsets("app", Set.of(new TopicPartition("in", 0)))
                    .all()
                    .get();

            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(
                                    rig.client.groupOffsets().committed("app").join())
                            .containsValue(10L));
        }
    }

    @Test
    void patternDoesNotMatchTheRecordedPartitionsOfOthers() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.create("intake-splashdam-records");
            rig.lines.writeKeys("in", 10);
            try (KafkaStreams other = rig.start(Mode.EMBEDDED, Rig::copy, "application.id", "invoices")) {
                Rig.catchUp(other);
            }

            Rig.catchUp(rig.start(
                    Mode.EMBEDDED,
                    builder -> builder.stream(Pattern.compile("in.*")).to("out")));

            assertThat(rig.client.groupOffsets().committed("app").join()).hasSize(1);
        }
    }

    @Test
    void storesOfATaskThatHasMovedAreDeleted() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.client.createTopic("events", 2, Map.of());
            write(rig, "a", 10);
            write(rig, "d", 10);
            KafkaStreams first = rig.start(
                    Mode.MEMBER,
                    QuietApplicationIT::count,
                    "default.dsl.store",
                    "rocksDB",
                    "state.cleanup.delay.ms",
                    100,
                    "num.standby.replicas",
                    0,
                    "heartbeat.interval.ms",
                    100);
            Rig.catchUp(first);
            List<Path> tasks = List.of(temp.resolve("app/0_0"), temp.resolve("app/0_1"));
            assertThat(tasks).allMatch(Files::exists);

            KafkaStreams second = rig.start(
                    Mode.MEMBER,
                    QuietApplicationIT::count,
                    "state.dir",
                    temp.resolve("second").toString(),
                    "num.standby.replicas",
                    0,
                    "heartbeat.interval.ms",
                    100);

            Rig.eventually(() -> assertThat(tasks).filteredOn(Files::exists).hasSize(1));
            second.close(CloseOptions.groupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
            write(rig, "a", 1);
            write(rig, "d", 1);
            Rig.eventually(() -> assertThat(counts(rig)).containsExactlyInAnyOrder("a=11", "d=11"));
        }
    }

    @Test
    void shortRunsPurgeTheirRepartitionTopics() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.lines.writeKeys("in", 10);
            for (int run = 0; run < 2; run++) {
                try (KafkaStreams app = rig.start(
                        Mode.EMBEDDED,
                        builder -> builder.stream("in")
                                .repartition(Repartitioned.as("keys"))
                                .to("out"),
                        "exchange",
                        "topic")) {
                    Rig.catchUp(app);
                }
            }
            Rig.eventually(() -> assertThat(rig.client.beginningOffset("app-keys-repartition", 0))
                    .isGreaterThanOrEqualTo(10));
        }
    }

    @Test
    @Tag("soak")
    void quietApplicationClosesDuringAnOutage() throws Exception {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.lines.writeKeys("in", 10);
            KafkaStreams app = rig.start(Mode.MEMBER, Rig::copy);
            Rig.catchUp(app);
            assertThat(app.await(KafkaStreams.State.ERROR, Duration.ofSeconds(5)))
                    .isFalse();

            rig.splashdam.close();

            // A renewal of the offsets becomes due in this time.
            assertThat(app.await(KafkaStreams.State.ERROR, Duration.ofSeconds(20)))
                    .isFalse();
            app.close();
            assertThat(app.failure()).isNull();
        }
    }

    @Test
    void applicationWithoutStoresNeedsNoPermissionForInternalTopics() throws Exception {
        try (Rig rig = new Rig(temp, SecurityFixtures.brokerSettings()).withoutWait()) {
            SecurityFixtures.addUser(Broker.of(rig.splashdam), "alice");
            SecurityFixtures.addAcls(
                    Broker.of(rig.splashdam),
                    "ALLOW alice READ TOPIC in",
                    "ALLOW alice WRITE TOPIC out",
                    "ALLOW alice READ GROUP app",
                    "ALLOW alice WRITE TRANSACTIONAL_ID app-*");
            Properties settings = rig.settings();
            settings.putAll(SecurityFixtures.clientSettings(rig.bootstrap(), "alice"));
            StreamsBuilder builder = new StreamsBuilder();
            Rig.copy(builder);

            KafkaStreams app = rig.start(Mode.MEMBER, builder.build(), settings);

            for (int commit = 0; commit < 2; commit++) {
                rig.lines.writeKeys("in", 10);
                Rig.catchUp(app);
            }
        }
    }
}
