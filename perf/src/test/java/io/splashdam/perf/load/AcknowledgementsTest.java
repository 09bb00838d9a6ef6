package io.splashdam.perf.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class AcknowledgementsTest {
    private final Acknowledgements acknowledgements = new Acknowledgements(2, 0);

    @Test
    void gapOfOnePartitionIsNotHiddenByTheOther() throws LoadFailure {
        acknowledgements.onAcknowledged(0, 0, 0, 10);
        acknowledgements.onAcknowledged(1, 1, 0, 40);
        acknowledgements.onAcknowledged(2, 1, 1, 80);
        assertThat(acknowledgements.haveAllAnsweredSince(20)).isFalse();
        acknowledgements.onAcknowledged(3, 0, 1, 100);

        assertThat(acknowledgements.haveAllAnsweredSince(20)).isTrue();
        assertThat(acknowledgements.longestGapNs()).isEqualTo(90);
        acknowledgements.onRead(0, 0, 0);
        acknowledgements.onRead(3, 0, 1);
        acknowledgements.onRead(1, 1, 0);
        acknowledgements.onRead(2, 1, 1);
        acknowledgements.requireAllRead();
    }

    @Test
    void missingRecordIsFound() {
        acknowledgements.onAcknowledged(0, 0, 0, 1);

        assertThatThrownBy(acknowledgements::requireAllRead).hasMessageStartingWith("1 of 1 acknowledged");
    }

    @Test
    void recordThatANewLeaderHasOverwrittenIsFound() {
        acknowledgements.onAcknowledged(0, 0, 0, 1);
        acknowledgements.onAcknowledged(1, 0, 0, 2);
        acknowledgements.onRead(1, 0, 0);

        assertThatThrownBy(acknowledgements::requireAllRead).hasMessageStartingWith("1 of 2 acknowledged");
    }

    @Test
    void duplicateIsFound() {
        acknowledgements.onAcknowledged(0, 0, 1, 1);
        acknowledgements.onRead(0, 0, 0);
        acknowledgements.onRead(0, 0, 1);

        assertThatThrownBy(acknowledgements::requireAllRead).hasMessageContaining("1 records of the log");
    }
}
