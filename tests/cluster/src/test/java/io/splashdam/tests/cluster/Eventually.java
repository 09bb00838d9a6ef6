package io.splashdam.tests.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaFuture;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** Waits for conditions of a cluster. The limit is generous, because the nodes may share few cores. */
final class Eventually {
    static final Duration LIMIT = Duration.ofSeconds(Long.getLong("cluster.wait.seconds", 120));

    private Eventually() {}

    /** Repeats the assertion until it holds. Requests that fail are repeated too; other exceptions end the wait. */
    static void holds(String what, ThrowingRunnable assertion) {
        Awaitility.await(what)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .atMost(LIMIT)
                .untilAsserted(() -> {
                    try {
                        assertion.run();
                    } catch (IOException | ExecutionException e) {
                        throw new AssertionError(e);
                    }
                });
    }

    /** Repeats a request until it succeeds, and returns its result. */
    static <T> T get(String what, Supplier<KafkaFuture<T>> request) {
        AtomicReference<T> result = new AtomicReference<>();
        holds(what, () -> result.set(request.get().get()));
        return result.get();
    }
}
