package io.splashdam.streams.engine.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.SnapshotState;
import io.splashdam.streams.engine.source.Snapshot;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SnapshotProgressIT {
    private static final long MINUTE_MS = 60_000;
    private static final Snapshot SNAPSHOT = new Snapshot(new Snapshot.Origin("revenue", "orders"), 7, true);

    private final Splashdam broker = Splashdam.inMemory();
    private final LogClient logClient = Embedded.on(broker).unwrap(LogClient.class);
    private final SnapshotProgress progress = new SnapshotProgress(logClient);

    @AfterEach
    void close() {
        logClient.close();
        broker.close();
    }

    @Test
    void snapshotIsAwaitedUntilItsEndIsRecorded() {
        record(new SnapshotState(7, 1, true));
        assertThat(isAwaitedAt(1)).isTrue();

        record(new SnapshotState(7, 2, false));
        assertThat(isAwaitedAt(2)).isFalse();
    }

    @Test
    void laterSnapshotShowsThatAnEarlierOneHasEnded() {
        record(new SnapshotState(8, 1, true));

        assertThat(isAwaitedAt(1)).isFalse();
    }

    @Test
    void snapshotIsAwaitedHoweverLongItMakesNoProgress() {
        record(new SnapshotState(7, 1, true));

        assertThat(isAwaitedAt(1)).isTrue();
        assertThat(isAwaitedAt(7)).isTrue();
        assertThat(isAwaitedAt(100_000)).isTrue();
    }

    @Test
    void snapshotEndsWhenThePositionOfItsSourceIsDeleted() {
        record(new SnapshotState(7, 1, true));
        assertThat(isAwaitedAt(1)).isTrue();

        CompactedTopic.write(
                logClient, "revenue", "revenue-splashdam-records", Map.of(SnapshotState.KEY_PREFIX + "orders", ""), 0);

        assertThat(isAwaitedAt(2)).isFalse();
    }

    @Test
    void snapshotOfAnotherClusterIsNotAwaited() {
        assertThat(isAwaitedAt(1)).isFalse();
    }

    private void record(SnapshotState state) {
        Map<String, String> entry = Map.of(SnapshotState.KEY_PREFIX + "orders", state.text());
        CompactedTopic.write(logClient, "revenue", "revenue-splashdam-records", entry, 0);
    }

    /** The first poll begins a read, and the second takes its result. */
    private boolean isAwaitedAt(long minute) {
        progress.poll(Set.of(SNAPSHOT), minute * MINUTE_MS);
        progress.poll(Set.of(SNAPSHOT), minute * MINUTE_MS);
        return progress.endedNumber(SNAPSHOT.origin()) < SNAPSHOT.number();
    }
}
