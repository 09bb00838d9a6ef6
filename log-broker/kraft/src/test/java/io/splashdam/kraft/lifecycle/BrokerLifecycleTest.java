package io.splashdam.kraft.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.junit.jupiter.api.Test;

class BrokerLifecycleTest {
    private final BrokerLifecycle lifecycle = new BrokerLifecycle(1, 7, 500);

    @Test
    void brokerStaysFencedUntilItCanServe() {
        assertThat(lifecycle.heartbeat(9).wantFence()).isTrue();
        lifecycle.unfence();
        assertThat(lifecycle.heartbeat(9).wantFence()).isFalse();
        assertThat(lifecycle.onResponse(new BrokerHeartbeatResponseData().setIsFenced(true)))
                .isEqualTo(BrokerLifecycle.SHORT_INTERVAL_MS);
        assertThat(lifecycle.onResponse(new BrokerHeartbeatResponseData().setIsFenced(false)))
                .isEqualTo(500);
    }

    @Test
    void shutdownWaitsForTheControllerAndCannotBeUndone() {
        lifecycle.unfence();
        lifecycle.shutDown();
        lifecycle.unfence();
        lifecycle.onResponse(new BrokerHeartbeatResponseData());
        assertThat(lifecycle.heartbeat(9).wantShutDown()).isTrue();
        lifecycle.onResponse(new BrokerHeartbeatResponseData().setShouldShutDown(true));
        assertThat(lifecycle.hasEnded()).isTrue();
    }

    @Test
    void brokerThatNeverServedStopsAtOnce() {
        lifecycle.shutDown();
        assertThat(lifecycle.hasEnded()).isTrue();
    }
}
