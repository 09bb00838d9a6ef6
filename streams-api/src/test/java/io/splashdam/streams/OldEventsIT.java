package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.state.Stores;
import io.splashdam.streams.state.TimestampedWindowStore;
import io.splashdam.streams.state.ValueAndTimestamp;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The events are years older than the clock of the broker. */
class OldEventsIT {
    private static final long DAY_MS = 86_400_000;
    private static final long FIRST_MS = 17_000 * DAY_MS;
    private static final String CHANGELOG = "app-days-changelog";

    private final List<Long> counts = new CopyOnWriteArrayList<>();

    @TempDir
    Path temp;

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "STANDALONE"})
    void theChangelogKeepsOpenWindowsAndLosesExpiredOnes(Rig.Mode mode) throws InterruptedException {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.client.createTopic("events", 1, Map.of("retention.ms", "-1"));
            for (int day = 0; day < 10; day++) {
                rig.lines.writeByKey("events", "key", "", FIRST_MS + day * DAY_MS);
            }
            try (KafkaStreams app = rig.start(mode, this::countByDay, "repartition.purge.interval.ms", 0)) {
                Rig.catchUp(app);
                rig.lines.writeByKey("events", "other", "", FIRST_MS + 9 * DAY_MS);
                Rig.eventually(() ->
                        assertThat(rig.client.beginningOffset(CHANGELOG, 0)).isPositive());
            }
            rig.lines.writeByKey("events", "key", "", FIRST_MS + 9 * DAY_MS + 1);

            Rig.catchUp(rig.start(mode, this::countByDay));

            assertThat(counts).hasSize(11).endsWith(2L);
            assertThat(rig.client.cluster().topic(CHANGELOG).configs()).containsEntry("retention.ms", "-1");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"EMBEDDED", "STANDALONE"})
    void theMarkersOfCommitsDoNotKeepExpiredWindows(Rig.Mode mode) throws InterruptedException {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.client.createTopic("events", 1, Map.of("retention.ms", "-1"));
            try (KafkaStreams app = rig.start(mode, this::countByDay, "repartition.purge.interval.ms", 0)) {
                long[] ends = new long[6];
                for (int day = 0; day < ends.length; day++) {
                    rig.lines.writeByKey("events", "key", "", FIRST_MS + day * DAY_MS);
                    Rig.catchUp(app);
                    ends[day] = rig.client.endOffset(CHANGELOG, 0);
                }
                rig.lines.writeByKey("events", "other", "", FIRST_MS + 5 * DAY_MS);

                // The store keeps a day, and the changelog one more.
                Rig.eventually(() ->
                        assertThat(rig.client.beginningOffset(CHANGELOG, 0)).isBetween(ends[2] - 1, ends[2]));
            }
        }
    }

    @Test
    void windowsThatAreAheadOfTheirEventsExpireNothing() throws InterruptedException {
        try (Rig rig = new Rig(temp).withoutWait()) {
            rig.client.createTopic("events", 1, Map.of("retention.ms", "-1"));
            try (KafkaStreams app =
                    rig.start(Rig.Mode.EMBEDDED, this::scheduleInAWeek, "repartition.purge.interval.ms", 0)) {
                for (int i = 0; i < 3; i++) {
                    rig.lines.writeByKey("events", "key" + i, "", FIRST_MS);
                    Rig.catchUp(app);
                }
            }

            assertThat(rig.client.endOffset(CHANGELOG, 0)).isPositive();
            assertThat(rig.client.beginningOffset(CHANGELOG, 0)).isZero();
        }
    }

    private void scheduleInAWeek(StreamsBuilder builder) {
        var days = Stores.persistentTimestampedWindowStore("days", Duration.ofDays(1), Duration.ofDays(1), false);
        builder.addStateStore(Stores.timestampedWindowStoreBuilder(days, Serdes.String(), Serdes.String()));
        builder.<String, String>stream("events").process(Scheduler::new, "days");
    }

    private static final class Scheduler extends ContextualProcessor<String, String, Void, Void> {
        @Override
        public void process(Record<String, String> event) {
            TimestampedWindowStore<String, String> days = context().getStateStore("days");
            days.put(event.key(), ValueAndTimestamp.make("due", event.timestamp()), event.timestamp() + 7 * DAY_MS);
        }
    }

    private void countByDay(StreamsBuilder builder) {
        builder.<String, String>stream("events")
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofDays(1)))
                .count(Materialized.as("days"))
                .toStream()
                .filter((window, count) -> window.key().equals("key"))
                .foreach((window, count) -> counts.add(count));
    }
}
