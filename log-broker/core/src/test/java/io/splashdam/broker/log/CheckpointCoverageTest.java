package io.splashdam.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CheckpointCoverageTest {
    @Test
    void journalEntriesAreReleasedOnlyWhenAllBatchesAreOnTheDisk() {
        CheckpointCoverage checkpointCoverage = new CheckpointCoverage();
        assertThat(checkpointCoverage.firstUncovered()).isEqualTo(Long.MAX_VALUE);
        checkpointCoverage.noteEntry(5, 50);
        checkpointCoverage.noteEntry(7, 70);
        assertThat(checkpointCoverage.firstUncovered()).isEqualTo(5);
        assertThat(checkpointCoverage.firstUncoveredAfter(6)).isEqualTo(7);
        checkpointCoverage.covered(6, 60, 0);
        assertThat(checkpointCoverage.firstUncovered()).isEqualTo(7);
        checkpointCoverage.covered(7, 70, 0);
        assertThat(checkpointCoverage.firstUncovered()).isEqualTo(Long.MAX_VALUE);
        assertThat(checkpointCoverage.isFollowedBy(70)).isTrue();
        assertThat(checkpointCoverage.isFollowedBy(71)).isFalse();
    }
}
