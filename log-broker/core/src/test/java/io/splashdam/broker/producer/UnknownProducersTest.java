package io.splashdam.broker.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UnknownProducersTest {
    private final UnknownProducers producers =
            new UnknownProducers(Budget.unlimited().newLedger());

    private List<Boolean> accepted(Integer... sequences) {
        return Stream.of(sequences)
                .map(sequence -> producers.check(1, sequence, Owner.NONE) == SequenceCheck.IN_SEQUENCE)
                .toList();
    }

    @Test
    void laterBatchesWaitForTheRetryOfTheFirst() {
        assertThat(accepted(5, 9, 0)).containsExactly(false, false, true);
    }

    @Test
    void aDelayedCopyOfAnOldBatchDoesNotBlockTheProducer() {
        assertThat(accepted(30, 40, 45, 40, 45, 40)).containsExactly(false, false, false, false, false, true);
    }

    @Test
    void anExpiredProducerContinuesWithItsOldestBatch() {
        assertThat(accepted(45, 40, 45, 40)).containsExactly(false, false, false, true);
    }
}
