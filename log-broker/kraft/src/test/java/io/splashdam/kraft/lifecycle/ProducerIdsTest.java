package io.splashdam.kraft.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

class ProducerIdsTest {
    private final Deque<CompletableFuture<ApiMessage>> requests = new ArrayDeque<>();
    private final ProducerIds ids = new ProducerIds(() -> {
        requests.add(new CompletableFuture<>());
        return requests.getLast();
    });

    @Test
    void waitingCallersShareBlocks() {
        var waiting = List.of(ids.next(), ids.next(), ids.next());
        allocate(10);
        allocate(50);
        assertThat(waiting).extracting(id -> id.getNow(-1L)).containsExactlyInAnyOrder(10L, 11L, 50L);
        assertThat(requests).isEmpty();
    }

    @Test
    void nextCallerRetriesAfterAFailure() {
        var first = ids.next();
        requests.remove().completeExceptionally(new TimeoutException());
        var second = ids.next();
        allocate(10);
        assertThat(first).isCompletedExceptionally();
        assertThat(second).isCompletedWithValue(10L);
    }

    private void allocate(long start) {
        requests.remove()
                .complete(new AllocateProducerIdsResponseData()
                        .setProducerIdStart(start)
                        .setProducerIdLen(2));
    }
}
