package io.splashdam.connect.internal.http.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.console.Page;
import io.splashdam.pipeline.connector.SourceRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RequestQueueTest {
    private static final long FOREVER_MS = 3_600_000;

    private static CompletableFuture<Page> add(RequestQueue queue, int bytes) {
        var response = new CompletableFuture<Page>();
        queue.add(new PendingRequest(List.of(SourceRecord.of(null, new byte[bytes])), null, response::complete));
        return response;
    }

    @Test
    void requestsHoldTheirMemoryUntilTheyAreAnswered() {
        var queue = new RequestQueue("in", FOREVER_MS, 2 << 20);
        var first = add(queue, 3 << 20);
        var second = add(queue, 3 << 20);
        List<PendingRequest> taken = queue.take(1 << 20);

        assertThat(taken).hasSize(1);
        assertThat(add(queue, 3 << 20).join().status()).isEqualTo(429);

        queue.respond(taken.get(0), Responses.written(1));

        assertThat(first.join().status()).isEqualTo(200);
        assertThat(add(queue, 3 << 20)).isNotDone();
        assertThat(second).isNotDone();
    }

    @Test
    void aRequestThatHasTimedOutIsNeverWritten() {
        var queue = new RequestQueue("in", 1, 2 << 20);

        Page response = add(queue, 10).join();

        assertThat(response.status()).isEqualTo(503);
        assertThat(response.body()).contains("Nothing was written: source in has not been ready for 1 ms");
        assertThat(queue.take(Long.MAX_VALUE)).isEmpty();
    }

    @Test
    void aStopRefusesTheWaitingRequestsAndWaitsForTheCommit() {
        var queue = new RequestQueue("in", FOREVER_MS, 2 << 20);
        var committed = add(queue, 10);
        PendingRequest taken = queue.take(Long.MAX_VALUE).get(0);
        var waiting = add(queue, 10);

        var stop = CompletableFuture.runAsync(queue::stop);

        assertThat(waiting.join().status()).isEqualTo(503);
        assertThat(add(queue, 10).join().status()).isEqualTo(503);
        assertThat(stop).isNotDone();
        queue.respond(taken, Responses.written(1));
        stop.join();
        assertThat(committed.join().status()).isEqualTo(200);
    }
}
