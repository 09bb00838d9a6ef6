package io.splashdam.kraft.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.limit.Owner;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FairQueueTest {
    @Test
    void userWithAFullQueueDelaysTheOthersByOneRequest() {
        var queue = new FairQueue<String>(3);
        Owner eve = Owner.named("eve");
        List.of("eve 1", "eve 2", "eve 3").forEach(request -> queue.offer(eve, request));

        assertThat(queue.offer(eve, "eve 4")).isFalse();
        assertThat(queue.offer(Owner.NONE, "broker")).isTrue();

        assertThat(Stream.generate(queue::poll).limit(5)).containsExactly("eve 1", "broker", "eve 2", "eve 3", null);
    }
}
