package io.splashdam.pipeline.internal.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.engine.log.SnapshotState;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class SourceSnapshotsTest {
    private final SourceSnapshots snapshots =
            new SourceSnapshots("revenue", "orders", InstantSource.fixed(Instant.ofEpochMilli(500)));

    @Test
    void firstRecordOfEachPartitionAndTransactionNamesTheSnapshot() {
        snapshots.begin();
        assertThat(add(0)).isTrue();
        assertThat(add(0)).isFalse();
        assertThat(add(1)).isTrue();
        assertThat(snapshots.onPolled(true)).isFalse();
        assertThat(snapshots.commit()).isEqualTo(new SnapshotState(500, 1, true));

        assertThat(add(0)).isTrue();
        assertThat(snapshots.onPolled(false)).isTrue();
        assertThat(snapshots.commit()).isEqualTo(new SnapshotState(500, 2, false));

        assertThat(add(0)).isFalse();
        assertThat(snapshots.commit()).isNull();
    }

    @Test
    void snapshotWithoutRecordsIsNotRecorded() {
        snapshots.begin();

        assertThat(snapshots.onPolled(false)).isFalse();
        assertThat(snapshots.commit()).isNull();
    }

    @Test
    void interruptedSnapshotEndsEvenIfNothingIsLeft() {
        snapshots.resume(new SnapshotState(900, 3, true));

        assertThat(snapshots.onPolled(false)).isTrue();
        assertThat(snapshots.commit()).isEqualTo(new SnapshotState(900, 4, false));
    }

    @Test
    void numbersAscendWhenTheClockIsSetBack() {
        snapshots.resume(new SnapshotState(900, 3, false));
        snapshots.begin();
        add(0);

        assertThat(snapshots.commit()).isEqualTo(new SnapshotState(901, 1, true));
    }

    /** Returns true if the record names a snapshot. */
    private boolean add(int partition) {
        boolean isNamed = snapshots.header(partition, true) != null;
        if (isNamed) {
            snapshots.onNamed(partition);
        }
        return isNamed;
    }
}
