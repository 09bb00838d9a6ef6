package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.state.QueryableStoreTypes;
import io.splashdam.streams.state.ReadOnlyWindowStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that an application stops if the retention of an internal topic has deleted records that it needs. */
class CappedRetentionIT {
    private static final long DAY_MS = 86_400_000;
    private static final long FIRST_MS = (System.currentTimeMillis() / DAY_MS - 10) * DAY_MS;
    private static final String CHANGELOG = "app-days-changelog";
    private static final String REPARTITION = "app-moved-repartition";

    private Rig rig;
    private EmitStrategy emit = EmitStrategy.onWindowUpdate();

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp).withoutWait();
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void aRecordOfADeletedWindowIsRefusedUntilTheLossIsAccepted(Mode mode) throws Exception {
        createCappedChangelog();
        count(mode, "a", 0);
        deleteAll(CHANGELOG);
        rig.lines.writeByKey("in", "a", "", FIRST_MS);

        for (String handler : List.of("fail", "continue")) {
            try (KafkaStreams app = startCounting(mode, "processing.exception.handler", handler)) {
                assertThat(Rig.failureOf(app))
                        .hasMessageContainingAll("offsets 0 to", CHANGELOG + "-0", "store days", "state.changes=warn");
            }
        }
        try (KafkaStreams app = startCounting(mode, "state.changes", "warn")) {
            Rig.catchUp(app);
        }
        count(mode, "b", 0);
        assertThat(rig.lines.values("out")).containsExactly("a 1", "a 1", "b 1");
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "MEMBER"})
    void anIdleStoreContinuesIfNoRecordBelongsToItsDeletedWindows(Mode mode) throws Exception {
        createCappedChangelog();
        count(mode, "a", 0);
        deleteAll(CHANGELOG);

        count(mode, "a", 5);
        count(mode, "a", 5);

        assertThat(rig.lines.values("out")).containsExactly("a 1", "a 1", "a 2");
    }

    @Test
    void aQueryOfADeletedWindowIsRefusedUntilItHasExpired() throws Exception {
        createCappedChangelog();
        count(Mode.EMBEDDED, "a", 0);
        deleteAll(CHANGELOG);

        try (KafkaStreams app = startCounting(Mode.EMBEDDED)) {
            Rig.catchUp(app);
            ReadOnlyWindowStore<String, Long> days =
                    app.store(StoreQueryParameters.fromNameAndType("days", QueryableStoreTypes.windowStore()));
            assertThatThrownBy(() -> days.fetch("a", FIRST_MS)).hasMessageContaining(CHANGELOG + "-0");
            assertThatThrownBy(() -> days.all().hasNext()).hasMessageContaining(CHANGELOG + "-0");

            rig.lines.writeByKey("in", "a", "", FIRST_MS + 5 * DAY_MS);
            Rig.catchUp(app);
            try (var all = days.all()) {
                assertThat(all).toIterable().hasSize(1);
            }
        }
    }

    @Test
    void aStandbyRefusesAQueryOfADeletedWindowToo(@TempDir Path other) throws Exception {
        createCappedChangelog();
        count(Mode.MEMBER, "a", 0);
        deleteAll(CHANGELOG);
        Object[] settings = {"num.standby.replicas", 1, "heartbeat.interval.ms", 50};
        KafkaStreams first = startCounting(Mode.MEMBER, settings);
        Rig.catchUp(first);
        KafkaStreams second = startCounting(Mode.MEMBER, with(settings, "state.dir", other.toString()));

        var days = StoreQueryParameters.fromNameAndType("days", QueryableStoreTypes.<String, Long>windowStore())
                .enableStaleStores();
        for (KafkaStreams app : List.of(first, second)) {
            Rig.eventually(() -> assertThatThrownBy(() -> app.store(days).fetch("a", FIRST_MS))
                    .hasMessageContaining(CHANGELOG + "-0"));
        }
    }

    @Test
    void aJoinStopsIfAPartnerMayHaveBeenDeletedThatWasAheadOfItsHeldTime() throws Exception {
        String changelog = "app-near-this-join-store-changelog";
        rig.client.createTopic(changelog, 1, Map.of("retention.ms", String.valueOf(30 * DAY_MS)));
        rig.create("others");
        try (KafkaStreams app = startJoining("late.records.wait.ms", 500)) {
            Rig.catchUp(app);
            rig.lines.writeByKey("in", "a", "old", FIRST_MS);
            rig.lines.writeByKey("in", "a", "ahead", FIRST_MS + 2 * DAY_MS);
            Rig.catchUp(app);
        }
        deleteAll(changelog);
        rig.lines.writeByKey("others", "a", "", FIRST_MS + 2 * DAY_MS + 60_000);

        try (KafkaStreams app = startJoining()) {
            assertThat(Rig.failureOf(app)).hasMessageContaining(changelog + "-0");
        }
    }

    @Test
    void aRestoreWithoutWindowsWhoseFinalResultsAreDueIsRefused() throws Exception {
        emit = EmitStrategy.onWindowClose();
        createCappedChangelog();
        count(Mode.EMBEDDED, "a", 0);
        deleteAll(CHANGELOG);

        try (KafkaStreams app = startCounting(Mode.EMBEDDED)) {
            assertThat(Rig.failureOf(app)).hasMessageContainingAll(CHANGELOG + "-0", "store days");
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {60_000, 5 * DAY_MS})
    void aJoinStopsOnlyIfAPartnerMayHaveBeenDeleted(long laterMs) throws Exception {
        String changelog = "app-near-this-join-store-changelog";
        rig.client.createTopic(changelog, 1, Map.of("retention.ms", String.valueOf(30 * DAY_MS)));
        rig.create("others");
        rig.lines.writeByKey("in", "a", "old", FIRST_MS);
        try (KafkaStreams app = startJoining()) {
            Rig.catchUp(app);
        }
        deleteAll(changelog);
        rig.lines.writeByKey("in", "a", "new", FIRST_MS + laterMs);
        rig.lines.writeByKey("others", "a", "", FIRST_MS + laterMs);

        try (KafkaStreams app = startJoining()) {
            if (laterMs < DAY_MS) {
                assertThat(Rig.failureOf(app)).hasMessageContaining(changelog + "-0");
            } else {
                Rig.catchUp(app);
                assertThat(rig.lines.values("out")).containsExactly("new");
            }
        }
    }

    @Test
    void expiredWindowsMayBeDeleted() throws Exception {
        createCappedChangelog();
        try (KafkaStreams app = startCounting(Mode.EMBEDDED)) {
            // The stream time of a commit counts after the next one.
            for (int day : new int[] {0, 5, 5, 5}) {
                rig.lines.writeByKey("in", "a", "", FIRST_MS + day * DAY_MS);
                Rig.catchUp(app);
            }
            Rig.eventually(
                    () -> assertThat(rig.client.beginningOffset(CHANGELOG, 0)).isPositive());
        }

        count(Mode.EMBEDDED, "a", 5);

        assertThat(rig.lines.values("out")).endsWith("a 3", "a 4");
    }

    @Test
    void theChangelogOfAJoinHasNoCapByDefault() throws Exception {
        rig.create("others");
        rig.lines.writeByKey("in", "a", "", FIRST_MS);
        try (KafkaStreams app = startJoining()) {
            Rig.catchUp(app);
        }

        String id = rig.client
                .cluster()
                .topic("app-near-this-join-store-changelog")
                .id()
                .toString();
        assertThat(rig.lines.headers("app-store-definitions").keySet())
                .isNotEmpty()
                .doesNotContain(id + " 0");
    }

    @Test
    void unreadRecordsOfARepartitionTopicAreNotPassedOver() throws Exception {
        rig.lines.writeKeys("in", 3);
        try (KafkaStreams app = startMoving()) {
            Rig.catchUp(app);
        }
        rig.client
                .groupOffsets()
                .commit("app", Map.of(new TopicPartition(REPARTITION, 0), 0L))
                .join();
        deleteAll(REPARTITION);

        try (KafkaStreams app = startMoving()) {
            assertThat(Rig.failureOf(app)).hasMessageContainingAll(REPARTITION + "-0", "have not been processed");
        }
        try (KafkaStreams app = startMoving("state.changes", "warn")) {
            Rig.catchUp(app);
            assertThat(app.droppedRecords()).extracting(DroppedRecords::cause).contains(DroppedRecords.Cause.DELETED);
        }
    }

    private void createCappedChangelog() {
        rig.client.createTopic(
                CHANGELOG, 1, Map.of("cleanup.policy", "compact,delete", "retention.ms", String.valueOf(30 * DAY_MS)));
    }

    private void deleteAll(String topic) {
        rig.client.deleteRecordsBefore(topic, 0, rig.client.endOffset(topic, 0)).join();
    }

    private void count(Mode mode, String key, int day) throws InterruptedException {
        rig.lines.writeByKey("in", key, "", FIRST_MS + day * DAY_MS);
        try (KafkaStreams app = startCounting(mode)) {
            Rig.catchUp(app);
        }
    }

    /** The store is in memory, so each start restores it. */
    private KafkaStreams startCounting(Mode mode, Object... more) {
        return rig.start(
                mode,
                builder -> builder.stream("in")
                        .groupByKey()
                        .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofDays(1), Duration.ofHours(1)))
                        .emitStrategy(emit)
                        .count(Materialized.as("days"))
                        .toStream()
                        .map((window, count) -> KeyValue.pair(window.key(), window.key() + " " + count))
                        .to("out"),
                with(more, "repartition.purge.interval.ms", 0));
    }

    private KafkaStreams startJoining(Object... more) {
        return rig.start(
                Mode.EMBEDDED,
                builder -> builder.<String, String>stream("in")
                        .join(
                                builder.<String, String>stream("others"),
                                (left, _) -> left,
                                JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofHours(1)),
                                StreamJoined.as("near"))
                        .to("out"),
                more);
    }

    private KafkaStreams startMoving(Object... more) {
        return rig.start(
                Mode.MEMBER,
                builder -> builder.stream("in")
                        .repartition(Repartitioned.as("moved"))
                        .to("out"),
                more);
    }

    private static Object[] with(Object[] some, Object... others) {
        return Stream.concat(Stream.of(some), Stream.of(others)).toArray();
    }
}
