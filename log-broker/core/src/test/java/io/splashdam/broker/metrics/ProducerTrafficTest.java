package io.splashdam.broker.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.metrics.ProducerTraffic.Writer;
import org.junit.jupiter.api.Test;

class ProducerTrafficTest {
    private static final Owner EVE = Owner.named("User:eve");

    private final ProducerTraffic traffic = new ProducerTraffic();

    @Test
    void oneUserLeavesRoomForTheProducersOfOthersAndGetsItsOwnBackWhenItIsIdle() {
        for (int i = 0; i < 2_000; i++) {
            traffic.onReceived(EVE, "eve-" + i, "orders", 1);
        }
        traffic.onReceived(Owner.named("User:alice"), "billing", "orders", 3);

        assertThat(traffic.read()).hasSize(751).containsEntry(new Writer("billing", "orders"), 3L);
        traffic.read();
        traffic.onReceived(EVE, "later", "orders", 1);
        assertThat(traffic.read()).containsOnlyKeys(new Writer("later", "orders"));
    }
}
