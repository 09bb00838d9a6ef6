package io.splashdam.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ErrorCode;
import org.junit.jupiter.api.Test;

class StoppedControllerIT {
    /** The coordinators stop after the controller. An exception would leave a commit that needs their topic pending. */
    @Test
    void requestsFailThroughTheirFutures() {
        Broker broker;
        try (Splashdam splashdam = Splashdam.inMemory()) {
            broker = splashdam.broker();
        }

        assertThat(broker.topics().findOrCreateOffsets())
                .isCompletedWithValueMatching(outcome -> outcome.error() == ErrorCode.BROKER_NOT_AVAILABLE);
        assertThat(broker.controller().nextProducerId()).isCompletedExceptionally();
    }
}
